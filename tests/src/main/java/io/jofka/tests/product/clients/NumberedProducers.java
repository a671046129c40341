package io.jofka.tests.product.clients;

import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/** Idempotent producers of the Kafka protocol, which write to one partition of a topic of their own at whichever site is active. */
public final class NumberedProducers {
    public static final String TOPIC = "numbered";

    private static final class Producer {
        final long id;
        final Site origin;
        int sequence;
        int changes;

        Producer(long id, Site origin) {
            this.id = id;
            this.origin = origin;
        }
    }

    private final World world;
    private final TopicFacts topic;
    private final List<Producer> producers = new ArrayList<>();
    private final Map<Long, Site> origins = new HashMap<>();

    private NumberedProducers(World world) {
        this.world = world;
        topic = PlainTopics.create(world, TOPIC, 1);
    }

    public static NumberedProducers of(World world) {
        return world.client(NumberedProducers.class, "", () -> new NumberedProducers(world));
    }

    /** The oldest producer goes on, wherever it has got its id, or a new one starts. */
    public void send(boolean isNew, int batches) {
        if (isNew || producers.isEmpty()) {
            long id = world.api()
                    .send(Request.post("/producers"))
                    .orFail()
                    .path("producerId")
                    .asLong();
            producers.add(new Producer(id, world.site()));
        }
        Producer producer = isNew ? producers.getLast() : producers.getFirst();
        int sent = 0;
        while (sent < batches && send(producer)) {
            sent++;
        }
        check();
        Site origin = origins.computeIfAbsent(producer.id, _ -> producer.origin);
        Rule.PRODUCER_IDS.check(origin.equals(producer.origin), () -> "both sites have given out " + producer.id);
    }

    /** A site may have forgotten a producer, or never have known it. The error then ends that producer. */
    private boolean send(Producer producer) {
        Errors error = KafkaRequests.produce(world, PlainTopics.batch(world, topic, 0), producer.id, producer.sequence);
        if (error != Errors.NONE) {
            Rule.ANSWER.check(
                    producer.sequence > 0 && producer.changes != world.model().changes(),
                    () -> "producer " + producer.id + " gets " + error);
            producers.remove(producer);
        }
        producer.sequence++;
        producer.changes = world.model().changes();
        return error == Errors.NONE;
    }

    public void check() {
        topic.checkComplete(RestReads.all(world, topic, ""), _ -> true);
    }
}
