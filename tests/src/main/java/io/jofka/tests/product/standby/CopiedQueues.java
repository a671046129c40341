package io.jofka.tests.product.standby;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.product.clients.KafkaClients;
import io.jofka.tests.product.clients.NumberedProducers;
import io.jofka.tests.product.clients.RestJobWorker;
import io.jofka.tests.product.model.QueueFacts;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The queues of the active site, which a standby takes over with the states of their jobs. */
public final class CopiedQueues {
    private final World world;
    private final SiteLink link;

    /** The outcomes that the other site must know. */
    private final Map<QueueFacts, Map<RecordFacts, String>> copied = new HashMap<>();

    /** Waits until the link has stored the present state of all queues. */
    public static CopiedQueues await(World world, SiteLink link) {
        var queues = new CopiedQueues(world, link);
        if (link.isStandby()) {
            queues.awaitTwoRounds();
        }
        return queues;
    }

    private CopiedQueues(World world, SiteLink link) {
        this.world = world;
        this.link = link;
        world.model().queues().values().forEach(queue -> copied.put(queue, queue.outcomes()));
    }

    /** The dry run of a failover names the queues that the link has stored, so it shows when a new one has come and gone. */
    private void awaitTwoRounds() {
        String marker = "marker-" + world.nextId();
        KafkaClients.awaitMetadata(world);
        world.api()
                .change(Request.put("/queues/" + marker, Map.of("topics", List.of(NumberedProducers.TOPIC))))
                .orFail();
        awaitNamed(marker, true);
        delete(world.site(), marker);
        awaitNamed(marker, false);
    }

    private void awaitNamed(String queue, boolean isNamed) {
        link.target()
                .eventually(
                        Rule.COPIED,
                        () -> "the link does not follow the queue " + queue + ": " + link.planFailover(),
                        () -> isNamed
                                == link.planFailover()
                                        .path("findings")
                                        .valueStream()
                                        .filter(finding ->
                                                finding.path("code").asText().equals("queues-restored"))
                                        .anyMatch(finding -> finding.path("subject")
                                                .toString()
                                                .contains(queue)));
    }

    /** After a failover, a job that has ended since the last copy may be open again. */
    public void loseLaterOutcomes() {
        for (QueueFacts queue : world.model().queues().values()) {
            Map<RecordFacts, String> known = copied.getOrDefault(queue, Map.of());
            Map<RecordFacts, String> kept = new HashMap<>(queue.outcomes());
            kept.entrySet()
                    .removeIf(job -> !known.containsKey(job.getKey())
                            && !RestJobWorker.lookUp(world, queue, job.getKey())
                                    .path("state")
                                    .asText()
                                    .equals(job.getValue()));
            queue.reopenAllBut(kept);
        }
    }

    /** A queue that is left at the other site would keep its former topic beside the present one, and be paused. */
    public static void deleteNamesakes(World world) {
        topicsOfQueues(world.other()).forEach((name, topics) -> {
            QueueFacts queue = world.model().queues().get(name);
            if (queue != null && !topics.equals(List.of(queue.topicName()))) {
                delete(world.other(), name);
            }
        });
    }

    /**
     * Checks that the site which has taken over has the queues of the model. The operator deletes the others, which are left from
     * a rehearsal or from the time in which this site was active. A standby must have paused them.
     */
    public static void takeOver(World world, SiteLink link) {
        Map<String, List<String>> found = topicsOfQueues(world.site());
        for (QueueFacts queue : world.model().queues().values()) {
            List<String> topics = found.remove(queue.name());
            Rule.COPIED.check(
                    List.of(queue.topicName()).equals(topics),
                    () -> "the standby has " + queue.name() + " with the topics " + topics + " instead of "
                            + queue.topicName());
        }
        found.forEach((name, topics) -> {
            boolean hasJobs =
                    topics.stream().anyMatch(topic -> world.model().topic(topic).isPresent());
            Rule.REPEATED.check(
                    !link.isStandby()
                            || !hasJobs
                            || world.api().get("/queues/" + name).path("paused").asBoolean(),
                    () -> "the standby runs the deleted queue " + name);
            delete(world.site(), name);
        });
    }

    private static Map<String, List<String>> topicsOfQueues(Site site) {
        Map<String, List<String>> topics = new TreeMap<>();
        for (JsonNode queue : site.api().get("/queues").path("items")) {
            topics.put(
                    queue.path("name").asText(),
                    queue.path("topics").valueStream().map(JsonNode::asText).toList());
        }
        return topics;
    }

    private static void delete(Site site, String queue) {
        site.api().change(Request.delete("/queues/" + queue)).expectOnce(true, "unknown-queue");
    }
}
