package io.jofka.tests.product;

import io.jofka.tests.product.actions.Action;
import io.jofka.tests.product.actions.Actions;
import io.jofka.tests.product.plan.Plan;
import io.jofka.tests.product.plan.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Makes a plan from a seed. Each seed leaves out a random half of the actions, so that the others meet more often. */
public final class RandomPlans {
    private static final int STEPS = 150;

    private RandomPlans() {}

    public static Plan of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Step cluster = Step.random(Plan.CLUSTER, Plan.CLUSTER_PARAMETERS, random);
        boolean hasFaults = random.nextInt(3) > 0;
        List<Action> choices = new ArrayList<>();
        for (Action action : Actions.all()) {
            if (action.kind() == Action.Kind.BASIC
                    || (action.kind() == Action.Kind.FAULT
                            ? hasFaults && random.nextInt(3) > 0
                            : random.nextBoolean())) {
                choices.addAll(Collections.nCopies(action.weight(), action));
            }
        }
        List<Step> steps = new ArrayList<>();
        for (String topic : List.of("a", "b")) {
            steps.add(step(Actions.named("create-topic"), random).with("topic", topic));
        }
        while (steps.size() < STEPS) {
            steps.add(step(choices.get(random.nextInt(choices.size())), random));
        }
        return new Plan(cluster, steps);
    }

    private static Step step(Action action, RandomGenerator random) {
        return Step.random(action.verb(), action.parameters(), random);
    }
}
