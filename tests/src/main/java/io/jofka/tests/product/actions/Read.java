package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.KafkaClients;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.SeenRecord;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a whole topic, or searches it for a key. */
final class Read extends Action {
    Read() {
        super(Kind.BASIC, 10, Parameter.TOPIC, Parameter.optional("via", "rest", "kafka", "search", "newest"));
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
        switch (step.text("via")) {
            case "kafka" -> topic.checkComplete(withKafka(world, topic), _ -> true);
            case "search" ->
                topic.checkComplete(RestReads.all(world, topic, "&keyEquals=k1"), record -> "k1".equals(record.key()));
            case "newest" -> topic.checkComplete(RestReads.all(world, topic, "&order=newest"), _ -> true);
            default -> topic.checkComplete(RestReads.all(world, topic, ""), _ -> true);
        }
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
