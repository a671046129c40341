package io.jofka.tests.product;

import io.jofka.tests.harness.Background;
import io.jofka.tests.product.actions.Action;
import io.jofka.tests.product.actions.Actions;
import io.jofka.tests.product.clients.BackgroundLoad;
import io.jofka.tests.product.clients.MovingApplication;
import io.jofka.tests.product.clients.NumberedProducers;
import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.clients.TypedProducers;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.model.Violation;
import io.jofka.tests.product.plan.Plan;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.Transcript;
import io.jofka.tests.product.site.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Carries out a plan on a new site. Afterwards it heals all faults, and lets every client finish its work. */
public final class PlanRun {
    private final Plan plan;
    private final Transcript transcript;
    private int begun;
    private String position = "at the start";

    private PlanRun(Plan plan, Transcript transcript) {
        this.transcript = transcript;
        this.plan = plan;
    }

    /** Returns empty if the product has kept all rules. */
    public static Optional<Failure> run(Plan plan, Duration deadline, Transcript transcript) {
        return new PlanRun(plan, transcript).run(deadline);
    }

    private Optional<Failure> run(Duration deadline) {
        Step cluster = plan.cluster();
        try (ErrorLog errors = new ErrorLog();
                World world = new World(Stream.of("first", "second")
                        .limit(cluster.number("sites"))
                        .map(name -> new Site(
                                name, cluster.number("nodes"), cluster.text("durability"), deadline, transcript))
                        .toList())) {
            Background.forEach(world.sites(), Site::start);
            if (cluster.is("load", "yes")) {
                world.client(BackgroundLoad.class, "", () -> new BackgroundLoad(world));
            }
            for (Step step : plan.steps()) {
                begun++;
                take(world, step, "at the last line");
            }
            finish(world);
            errors.check();
            return Optional.empty();
        } catch (RuntimeException | AssertionError e) {
            return Optional.of(failure(e));
        }
    }

    private void take(World world, Step step, String where) {
        position = where + ", '" + step + "'";
        transcript.add(step.toString());
        Action action = Actions.named(step.verb());
        if (step.is(Action.COMPARE, "yes")) {
            UserViews.checkUnchanged(world, step.verb(), () -> action.run(world, step));
        } else {
            action.run(world, step);
        }
    }

    private void finish(World world) {
        List<String> lines = new ArrayList<>(
                List.of("heal", "end-transaction id=t1 by=commit", "end-transaction id=t2 by=abort", "await-cleanup"));
        for (TopicFacts topic : world.model().topics()) {
            Stream.of("read", "read via=kafka", "read-last", "read-replicas")
                    .forEach(check -> lines.add(check + " topic=" + topic.name()));
        }
        world.model()
                .queues()
                .keySet()
                .forEach(queue -> lines.addAll(List.of("work queue=" + queue, "look-up-jobs queue=" + queue)));
        lines.add("schedule do=check");
        lines.add("catch-up");
        lines.forEach(line -> take(world, Actions.step(line), "in the final checks"));
        position = "in the final checks";
        world.clients(TypedProducers.class).forEach(TypedProducers::check);
        for (RestMember member : world.clients(RestMember.class)) {
            if (!member.topics().isEmpty()) {
                // a new member shows what was committed
                member.leave();
                member.catchUp();
            }
        }
        world.clients(MovingApplication.class).forEach(MovingApplication::check);
        world.clients(NumberedProducers.class).forEach(NumberedProducers::check);
        world.clients(BackgroundLoad.class).forEach(BackgroundLoad::finish);
        world.sites().forEach(Site::settle);
    }

    private Failure failure(Throwable thrown) {
        Throwable cause = Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .filter(Violation.class::isInstance)
                .findFirst()
                .orElse(thrown);
        Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).forEach(each -> {
            transcript.add(each.toString());
            Stream.of(each.getStackTrace()).limit(12).forEach(frame -> transcript.add("    at " + frame));
        });
        return new Failure(
                plan.withSteps(plan.steps().subList(0, begun)),
                cause instanceof Violation violation
                        ? violation.rule().name()
                        : cause.getClass().getName(),
                "It fails " + position + ". " + (cause instanceof Violation ? cause.getMessage() : cause.toString()),
                transcript);
    }
}
