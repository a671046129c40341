package io.jofka.tests.product.actions;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.product.clients.PlainTopics;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.CopiedQueues;
import io.jofka.tests.product.standby.FormerSite;
import io.jofka.tests.product.standby.SiteLink;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The active site is killed or cut off, with open transactions, and the clients start at the other one. The link has caught up once,
 * and then is paused, races with the last records, commits and jobs, or has just seen that the topic {@code a} was made again.
 */
final class FailOver extends LinkAction {
    private static final String REMADE = "a";

    FailOver() {
        super(
                3,
                Parameter.optional("by", "kill", "cut"),
                Parameter.optional("behind", "no", "paused", "racing", "remade"));
    }

    @Override
    void run(World world, Step step, SiteLink link) {
        stopJobsAndMembers(world, link);
        link.catchUp();
        CopiedQueues queues = CopiedQueues.await(world, link);
        Runnable lossOfCommits = world.model().group("early").lossOfLaterCommits();
        boolean isRemade =
                step.is("behind", "remade") && world.model().topic(REMADE).isPresent();
        if (isRemade) {
            Actions.run(world, "delete-topic recreate=yes topic=" + REMADE);
            Actions.run(world, "produce topic=" + REMADE);
            link.awaitState(REMADE, "source-gone");
            world.model().deleteTopic(REMADE);
        } else if (step.is("behind", "paused") || step.is("behind", "racing")) {
            link.pause(step.is("behind", "paused"));
            workUntilTheLastMoment(world);
        }
        Site lost = world.site();
        for (int node : lost.members()) {
            if (step.is("by", "kill")) {
                lost.kill(node);
            } else {
                lost.cluster().links().cutClients(node);
                lost.addNetworkFault(node, lost.cluster().links()::healWithNewConnections);
            }
        }
        boolean mayLackRights = link.mayHoldBack();
        JsonNode promotion = link.promote(Map.of("acceptLoss", true));
        link.pause(false);
        if (isRemade || step.is("by", "cut")) {
            lost.heal();
        }
        if (isRemade) {
            checkNamed(link, promotion);
            PlainTopics.delete(link.target(), REMADE);
        }
        lossOfCommits.run();
        FormerSite.leave(world, link, true, mayLackRights);
        queues.loseLaterOutcomes();
        checkQueues(world, link);
    }

    /** The copy has the records of the deleted topic, and none of its successor. */
    private static void checkNamed(SiteLink link, JsonNode promotion) {
        Rule.COPIED.check(
                SiteLink.topic(promotion, REMADE).hasNonNull("detail")
                        || promotion
                                .path("findings")
                                .findValuesAsText("subject")
                                .contains(REMADE),
                () -> "the failover does not say that " + REMADE + " was made again: " + promotion);
        link.target()
                .eventually(
                        Rule.COPIED,
                        () -> "the status does not say that " + REMADE + " was made again: " + link.status(),
                        () -> Stream.of("detail", "sourceOnly")
                                .anyMatch(SiteLink.topic(link.status(), REMADE)::hasNonNull));
    }
}
