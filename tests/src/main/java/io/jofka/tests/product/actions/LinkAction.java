package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.DailySchedule;
import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.model.QueueFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.SiteLink;
import java.util.List;
import java.util.Map;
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

    /**
     * Queues and their schedules are not copied, and would run their jobs again if their site became a copy.
     *
     * @return the deleted queues
     */
    static List<QueueFacts> stopJobsAndMembers(World world) {
        world.clients(RestMember.class).forEach(RestMember::leave);
        List<QueueFacts> queues = List.copyOf(world.model().queues().values());
        queues.forEach(queue -> Actions.run(world, "delete-queue queue=" + queue.name()));
        world.clients(DailySchedule.class).forEach(DailySchedule::delete);
        return queues;
    }

    /** A standby that has taken over rejects each of these queues with finished jobs, unless the request says where it starts. */
    static void checkNoJobRunsAgain(World world, SiteLink link, List<QueueFacts> queues) {
        for (QueueFacts queue : queues) {
            if (link.isStandby()
                    && !queue.outcomes().isEmpty()
                    && world.model().topic(queue.topicName()).isPresent()) {
                Response response = world.api()
                        .change(Request.put("/queues/" + queue.name(), Map.of("topics", List.of(queue.topicName()))));
                Rule.REPEATED.check(
                        !response.isOk(),
                        () -> "the standby would run the finished jobs of " + queue.name() + " again");
                response.expect(false, "policy-violation");
            }
        }
    }

    /** Gives the link some records and a commit that it has not copied yet. */
    static void workUntilTheLastMoment(World world) {
        Stream.of(
                        "produce topic=a keys=k7,k8,k9",
                        "produce topic=b keys=k8,k9",
                        "poll group=early topics=a",
                        "leave group=early",
                        "produce topic=a keys=k0")
                .forEach(line -> Actions.run(world, line));
    }
}
