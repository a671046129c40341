package io.jofka.tests.product;

import io.jofka.tests.product.actions.Action;
import io.jofka.tests.product.actions.Actions;
import io.jofka.tests.product.plan.Plan;
import io.jofka.tests.product.plan.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** Makes a plan from a seed. Each seed leaves out a random half of the actions, so that the others meet more often. */
public final class RandomPlans {
    private static final int STEPS = 150;

    private RandomPlans() {}

    public static Plan of(long seed) {
        return of(seed, UnaryOperator.identity());
    }

    /** The same with one site or two, whichever the seed would choose. */
    public static Plan of(long seed, int sites) {
        return of(seed, cluster -> cluster.with("sites", Integer.toString(sites)));
    }

    private static Plan of(long seed, UnaryOperator<Step> change) {
        SplittableRandom random = new SplittableRandom(seed);
        Step cluster = change.apply(Step.random(Plan.CLUSTER, Plan.CLUSTER_PARAMETERS, random));
        boolean hasFaults = random.nextInt(3) > 0;
        List<Action> choices = new ArrayList<>();
        for (Action action : Actions.all()) {
            boolean isChosen = switch (action.kind()) {
                case BASIC -> true;
                case OPTIONAL, MAINTENANCE -> random.nextBoolean();
                case FAULT -> hasFaults && random.nextInt(3) > 0;
                case SITES -> cluster.is("sites", "2") && (action.verb().equals("link") || random.nextInt(4) > 0);
            };
            if (isChosen) {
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
