package io.jofka.tests.product.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/** Makes a failing plan as short and plain as it can while it still fails. */
public final class Shrinker {
    private final Function<Plan, Optional<Plan>> fails;
    private final BooleanSupplier hasTime;
    private Plan best;

    private Shrinker(Plan plan, Function<Plan, Optional<Plan>> fails, BooleanSupplier hasTime) {
        this.best = plan;
        this.fails = fails;
        this.hasTime = hasTime;
    }

    /** @param fails runs a plan, and returns its lines up to the one that has failed */
    public static Plan shrink(Plan plan, Function<Plan, Optional<Plan>> fails, BooleanSupplier hasTime) {
        Shrinker shrinker = new Shrinker(plan, fails, hasTime);
        int before;
        do {
            before = shrinker.best.steps().size();
            shrinker.simplifyCluster();
            shrinker.resetEarlierSteps("compare");
            shrinker.removeBlocks(shrinker.best.steps().size() / 2, 8);
            shrinker.removeKinds();
            shrinker.removeBlocks(Math.min(4, shrinker.best.steps().size() / 4), 1);
            shrinker.removeBlocks(1, 1);
        } while (shrinker.best.steps().size() < before && shrinker.best.steps().size() > 8);
        shrinker.simplifyArguments();
        return shrinker.best;
    }

    private void attempt(Plan candidate) {
        if (!candidate.equals(best) && hasTime.getAsBoolean()) {
            best = fails.apply(candidate).orElse(best);
        }
    }

    private void simplifyCluster() {
        for (Parameter parameter : best.cluster().changed()) {
            attempt(new Plan(withDefault(best.cluster(), parameter), best.steps()));
        }
    }

    private static Step withDefault(Step step, Parameter parameter) {
        return step.with(parameter.name(), parameter.values().getFirst());
    }

    /** The last step is the one that fails, and may need its argument. */
    private void resetEarlierSteps(String name) {
        List<Step> steps = new ArrayList<>(best.steps());
        for (int i = 0; i < steps.size() - 1; i++) {
            for (Parameter parameter : steps.get(i).changed()) {
                if (parameter.name().equals(name)) {
                    steps.set(i, withDefault(steps.get(i), parameter));
                }
            }
        }
        attempt(best.withSteps(steps));
    }

    /** Removes all lines with one name of a topic, and then all with one verb. */
    private void removeKinds() {
        for (String topic : new TreeSet<>(Parameter.TOPIC.values()).reversed()) {
            removeAll(step -> step.is("topic", topic));
        }
        for (String verb : best.steps().stream().map(Step::verb).distinct().toList()) {
            removeAll(step -> step.verb().equals(verb));
        }
    }

    private void removeAll(Predicate<Step> unwanted) {
        attempt(best.withSteps(best.steps().stream().filter(unwanted.negate()).toList()));
    }

    private void removeBlocks(int largest, int smallest) {
        for (int size = largest; size >= smallest; size /= 2) {
            for (int end = best.steps().size();
                    end > 0;
                    end = Math.min(end - size, best.steps().size())) {
                List<Step> rest = new ArrayList<>(best.steps());
                rest.subList(Math.max(0, end - size), end).clear();
                attempt(best.withSteps(rest));
            }
        }
    }

    private void simplifyArguments() {
        for (int i = 0; i < best.steps().size(); i++) {
            for (Parameter parameter : best.steps().get(i).changed()) {
                if (!parameter.isAlwaysShown() && i < best.steps().size()) {
                    List<Step> steps = new ArrayList<>(best.steps());
                    steps.set(i, withDefault(steps.get(i), parameter));
                    attempt(best.withSteps(steps));
                }
            }
        }
    }
}
