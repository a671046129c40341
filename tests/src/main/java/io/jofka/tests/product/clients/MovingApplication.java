package io.jofka.tests.product.clients;

import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.SeenRecord;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * A group that reads an input with two partitions and writes results, and can move to the other site before all other clients. Like
 * librdkafka, it commits only in partitions from which it has got records.
 */
public final class MovingApplication {
    public static final String GROUP = "application";
    public static final String INPUT = "input";
    public static final String RESULTS = "results";

    private final World world;
    private final TopicFacts input;
    private final TopicFacts results;
    private final Map<Integer, Long> committed = new TreeMap<>();
    private Site home;

    private MovingApplication(World world) {
        this.world = world;
        home = world.site();
        input = PlainTopics.create(world, INPUT, 2);
        results = PlainTopics.create(world, RESULTS, 1);
    }

    public static MovingApplication of(World world) {
        return world.client(MovingApplication.class, "", () -> new MovingApplication(world));
    }

    /** Whether it runs at another site than the producer of its input. */
    public boolean isAhead() {
        return !home.equals(world.site());
    }

    public void moveTo(Site site) {
        home = site;
    }

    public void feed(int partition) {
        PlainTopics.post(world, input, partition, Rule.ANSWER);
    }

    /** Joins its group, reads to the end, writes a result, commits and leaves. */
    public void run() {
        world.at(home, () -> {
            // a fault could make it join again
            home.settle();
            checkOffsets();
            Map<String, Object> config = Map.of("group.id", GROUP, "group.protocol", "consumer");
            List<SeenRecord> seen = KafkaClients.consume(world, Site.ADMIN, config, consumer -> {
                consumer.subscribe(List.of(INPUT));
                List<SeenRecord> records = KafkaClients.pollToEnd(consumer, input);
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                records.forEach(record -> offsets.put(
                        new TopicPartition(INPUT, record.partition()), new OffsetAndMetadata(record.offset() + 1)));
                consumer.commitSync(offsets);
                return records;
            });
            seen.forEach(this::receive);
            PlainTopics.post(world, results, 0, Rule.MOVED);
            home.repeatUntil(
                    () -> "the application stays in its group",
                    () -> home.api()
                            .get("/groups/" + GROUP + "/members")
                            .path("items")
                            .isEmpty());
        });
    }

    private void receive(SeenRecord seen) {
        RecordFacts record = input.observe(seen);
        long next = committed.getOrDefault(record.partition(), 0L);
        Rule.MOVED.check(record.offset() == next, () -> "it has got " + record + " instead of offset " + next);
        committed.put(record.partition(), record.offset() + 1);
    }

    private void checkOffsets() {
        Map<Integer, Long> stored = new TreeMap<>();
        home.api()
                .send(Request.get("/groups/" + GROUP + "/offsets"))
                .json()
                .path("items")
                .forEach(one -> stored.put(
                        one.path("partition").asInt(), one.path("offset").asLong()));
        committed.forEach((partition, offset) -> Rule.MOVED.check(
                offset.equals(stored.get(partition)),
                () -> "it has committed " + committed + ", but the " + home.name() + " site has " + stored));
    }

    public void check() {
        world.at(home, () -> {
            home.settle();
            checkOffsets();
            results.checkComplete(RestReads.all(world, results, ""), _ -> true);
        });
    }
}
