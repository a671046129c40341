package io.jofka.tests.product.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.product.model.QueueFacts;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A REST worker, which ends each job in the step in which it has received it. */
public final class RestJobWorker {
    private RestJobWorker() {}

    /** @param action an action of an acknowledgement, or {@code abandon} to let the locks expire */
    public static void work(World world, QueueFacts queue, int maxRecords, String action) {
        String path = "/queues/" + queue.name();
        KafkaClients.awaitMetadata(world);
        JsonNode jobs = world.api()
                .send(Request.post(path + "/receive", Map.of("maxRecords", maxRecords, "waitMs", 100, "lockMs", 1_000)))
                .orFail()
                .path("records");
        List<RecordFacts> received = jobs.valueStream()
                .map(job -> queue.receive(
                        world.model().topicThatWasRead(job.path("topic").asText()), RestReads.seen(job)))
                .toList();
        if (received.isEmpty() || action.equals("abandon")) {
            return;
        }
        List<Map<String, String>> acks = jobs.valueStream()
                .map(job -> Map.of("receipt", job.path("receipt").asText(), "action", action))
                .toList();
        Response response = world.api().send(Request.post(path + "/acknowledge", Map.of("acks", acks)));
        JsonNode results = response.json().path("results");
        response.expect(results.findValues("problem").isEmpty(), "lock-lost");
        for (int i = 0; i < received.size(); i++) {
            if (action.equals("accept") && !results.path(i).has("problem")) {
                queue.end(received.get(i), "done");
            }
        }
    }

    public static JsonNode lookUp(World world, QueueFacts queue, RecordFacts job) {
        return world.api()
                .send(Request.get("/queues/%s/jobs/%s/%d/%d"
                        .formatted(queue.name(), queue.topicName(), job.partition(), job.offset())))
                .json();
    }

    /** Returns when all locks have ended. */
    public static void awaitIdle(World world, QueueFacts queue) {
        world.site()
                .repeatUntil(
                        () -> queue.name() + " keeps its locks",
                        () -> world.api()
                                        .get("/queues/" + queue.name())
                                        .path("locked")
                                        .asInt()
                                == 0);
    }

    /** Compares the open jobs with the model, if the queue calls its count exact. */
    public static void checkCount(World world, QueueFacts queue, TopicFacts topic) {
        JsonNode counts = world.api().get("/queues/" + queue.name());
        if (!counts.path("estimated").asBoolean()) {
            queue.checkOpenJobs(
                    topic,
                    Stream.of("ready", "locked", "delayed")
                            .mapToLong(state -> counts.path(state).asLong())
                            .sum());
        }
    }
}
