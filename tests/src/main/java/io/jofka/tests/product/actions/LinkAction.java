package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.DailySchedule;
import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.CopiedQueues;
import io.jofka.tests.product.standby.SiteLink;
import java.util.List;
import java.util.stream.Stream;

/** An action of the operator of two sites. It does nothing unless the other site follows the active one. */
abstract class LinkAction extends Action {
    LinkAction(int weight, Parameter... parameters) {
        super(Kind.SITES, weight, parameters);
    }

    abstract void run(World world, Step step, SiteLink link);

    @Override
    public final void run(World world, Step step) {
        SiteLink.of(world).ifPresent(link -> run(world, step, link));
    }

    /** Only a standby gets the queues, and no link selects the topic of the schedule. */
    static void stopJobsAndMembers(World world, SiteLink link) {
        world.clients(RestMember.class).forEach(RestMember::leave);
        if (link.isStandby()) {
            CopiedQueues.deleteNamesakes(world);
        } else {
            List.copyOf(world.model().queues().keySet())
                    .forEach(queue -> Actions.run(world, "delete-queue queue=" + queue));
        }
        world.clients(DailySchedule.class).forEach(DailySchedule::delete);
    }

    /** Checks the queues and their jobs at the site that has taken over. */
    static void checkQueues(World world, SiteLink link) {
        CopiedQueues.takeOver(world, link);
        world.model().queues().keySet().forEach(queue -> Actions.run(world, "look-up-jobs queue=" + queue));
    }

    /** Gives the link some records, a commit and a finished job that it has not copied yet. */
    static void workUntilTheLastMoment(World world) {
        Stream.of(
                        "produce topic=a keys=k7,k8,k9",
                        "produce topic=b keys=k8,k9",
                        "poll group=early topics=a",
                        "leave group=early",
                        "work queue=q1 jobs=1",
                        "produce topic=a keys=k0")
                .forEach(line -> Actions.run(world, line));
    }
}
