package io.jofka.tests.product.clients;

import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.model.TransactionFacts;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Topics outside of the model's list, which keep their records for ever and belong to one client. */
public final class PlainTopics {
    private PlainTopics() {}

    public static TopicFacts create(World world, String name, int partitions) {
        Map<String, Object> body =
                Map.of("name", name, "partitions", partitions, "configs", Map.of("retention.ms", -1));
        world.api().change(Request.post("/topics", body)).expectOnce(true, "topic-already-exists");
        return new TopicFacts(name, partitions, new TopicFacts.Cleanup(true, -1, false, false), world.calendar());
    }

    public static void delete(Site site, String name) {
        Response response = site.api().change(Request.delete("/topics/" + name));
        response.expect(response.isOk(), "unknown-topic-or-partition");
    }

    static Batch batch(World world, TopicFacts topic, int partition) {
        String id = "r" + world.nextId();
        var record = new RecordFacts(id, id, "plain " + id, world.calendar().millis(), TransactionFacts.none());
        topic.send(record);
        return new Batch(topic.name(), Optional.of(topic), partition, List.of(record));
    }

    static Request request(Batch batch) {
        return Request.post(
                "/topics/" + batch.topicName() + "/partitions/" + batch.partition() + "/records",
                Map.of("records", batch.json()));
    }

    /** Posts records until one is acknowledged, or breaks the rule if the topic takes none. */
    public static void post(World world, TopicFacts topic, int partition, Rule rule) {
        world.site().repeatUntil(() -> topic.name() + " acknowledges no record", () -> {
            Batch batch = batch(world, topic, partition);
            Response response = world.api().sendOnce(request(batch));
            batch.note(response, 0);
            rule.check(response.isTransient() || batch.records().getFirst().offset() >= 0, response::toString);
            return !response.isTransient();
        });
    }
}
