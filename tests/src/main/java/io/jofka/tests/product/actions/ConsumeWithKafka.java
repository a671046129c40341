package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.KafkaClients;
import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.Certainty;
import io.jofka.tests.product.model.ReaderFacts;
import io.jofka.tests.product.model.SeenRecord;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;

/** Kafka's consumer replaces the REST member of the group {@code early}, reads to the end, commits and leaves. */
final class ConsumeWithKafka extends Action {
    private static final String GROUP = "early";

    ConsumeWithKafka() {
        super(Kind.OPTIONAL, 6, Parameter.TOPIC, Parameter.optional("protocol", "classic", "consumer"));
    }

    @Override
    public void run(World world, Step step) {
        world.model().topic(step.text("topic")).ifPresent(topic -> {
            RestMember.of(world, GROUP).leave();
            RestReads.awaitEndedTransactions(world, topic);
            // a fault could make it join again, and then it would rightly repeat records
            world.site().settle();
            Map<String, Object> config = Map.of("group.id", GROUP, "group.protocol", step.text("protocol"));
            List<SeenRecord> seen = KafkaClients.consume(world, Site.ADMIN, config, consumer -> {
                consumer.subscribe(List.of(topic.name()));
                List<SeenRecord> records = KafkaClients.pollToEnd(consumer, topic);
                consumer.commitSync();
                return records;
            });
            ReaderFacts group = world.model().group(GROUP);
            seen.forEach(record -> group.receive(topic, record, false));
            group.reachEnd(topic);
            group.commit(Certainty.CERTAIN);
            group.leave();
            world.site()
                    .repeatUntil(
                            () -> "the consumer stays in its group",
                            () -> world.api()
                                    .get("/groups/" + GROUP + "/members")
                                    .path("items")
                                    .isEmpty());
        });
    }
}
