package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.KafkaClients;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.SeenRecord;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a whole topic, searches it for a key, or looks up the latest value of that key. */
final class Read extends Action {
    Read() {
        super(
                Kind.BASIC,
                10,
                Parameter.TOPIC,
                Parameter.optional("via", "rest", "kafka", "search", "newest", "latest"));
    }

    @Override
    public void run(World world, Step step) {
        Optional<TopicFacts> found = world.model().topic(step.text("topic"));
        if (found.isEmpty()) {
            world.api()
                    .send(Request.get("/topics/" + step.text("topic") + "/records"))
                    .expect(false, "unknown-topic-or-partition");
            return;
        }
        TopicFacts topic = found.orElseThrow();
        // by default, a search would wait for the transaction, which only a later step ends
        String isolation = topic.hasRunningTransaction() ? "&isolation=readCommitted" : "";
        switch (step.text("via")) {
            case "latest" -> checkLatest(world, topic);
            case "kafka" -> topic.checkComplete(withKafka(world, topic), _ -> true);
            case "search" ->
                topic.checkComplete(
                        RestReads.all(world, topic, "&keyEquals=k1" + isolation), record -> "k1".equals(record.key()));
            case "newest" -> topic.checkComplete(RestReads.all(world, topic, "&order=newest" + isolation), _ -> true);
            default -> topic.checkComplete(RestReads.all(world, topic, ""), _ -> true);
        }
    }

    private static void checkLatest(World world, TopicFacts topic) {
        RestReads.awaitEndedTransactions(world, topic);
        Response response = lookUp(world, topic);
        switch (response.problem()) {
            case "search-incomplete" -> {}
            case "unknown-key" -> topic.checkUnknown("k1");
            case "key-deleted" -> topic.checkDeleted("k1");
            default -> topic.checkLatest(topic.observeCurrent(RestReads.seen(response.orFail())));
        }
    }

    /** While a transaction runs, the node may say that it cannot tell. */
    private static Response lookUp(World world, TopicFacts topic) {
        Request request = Request.get("/topics/" + topic.name() + "/records/latest?key=k1");
        List<Response> responses = new ArrayList<>();
        world.site().repeatUntil(() -> String.valueOf(responses.getLast()), () -> {
            Response response = world.api().sendOnce(request);
            responses.add(response);
            return !response.isTransient()
                    || (topic.hasRunningTransaction() && response.problem().equals("search-incomplete"));
        });
        return responses.getLast();
    }

    private static List<RecordFacts> withKafka(World world, TopicFacts topic) {
        RestReads.awaitEndedTransactions(world, topic);
        List<SeenRecord> seen = KafkaClients.consume(world, Site.ADMIN, Map.of(), consumer -> {
            consumer.assign(KafkaClients.partitions(topic));
            return KafkaClients.pollToEnd(consumer, topic);
        });
        return seen.stream().map(topic::observeCurrent).toList();
    }
}
