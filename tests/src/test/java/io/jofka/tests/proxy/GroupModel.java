package io.jofka.tests.proxy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.nullValue;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Rest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Random calls of producers and of the instances of one group, beside a Kafka consumer. A result names the offset of its own record, no
 * commit passes a record that nobody has received, and no instance returns a record twice or out of order.
 */
final class GroupModel implements AutoCloseable {
    static final int PARTITIONS = 6;
    private static final int MAX_INSTANCES = 3;

    private final ProxyClient proxy;
    private final String name;
    private final Random random;
    private final KafkaConsumer<String, String> kafka;
    private final List<String> instances = new ArrayList<>();
    private final Map<Place, String> produced = new HashMap<>();
    /** For each partition, the offset after the records that were received, which have no gaps. */
    private final long[] received = new long[PARTITIONS];
    /** The last offset, by instance and partition. */
    private final Map<String, Long> lastOffsets = new HashMap<>();

    private record Place(int partition, long offset) {}

    /** @param name of the topic and of the group */
    GroupModel(ProxyClient proxy, String bootstrap, String name, long seed) {
        this.proxy = proxy;
        this.name = name;
        this.random = new Random(seed);
        this.kafka = new KafkaConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        bootstrap,
                        "group.id",
                        name,
                        "group.protocol",
                        "consumer",
                        "auto.offset.reset",
                        "earliest",
                        "auto.commit.interval.ms",
                        50),
                new StringDeserializer(),
                new StringDeserializer());
        kafka.subscribe(List.of(name));
    }

    void step() {
        int choice = random.nextInt(100);
        if (instances.isEmpty() || (choice < 3 && instances.size() < MAX_INSTANCES)) {
            join();
        } else if (choice < 5) {
            proxy.delete(instances.remove(random.nextInt(instances.size()))).orFail();
        } else if (choice < 35) {
            produce();
        } else if (choice < 50) {
            pollKafka();
        } else {
            read(instances.get(random.nextInt(instances.size())), 1 + random.nextInt(400));
        }
        for (JsonNode offset :
                proxy.rest().get("/groups/" + name + "/offsets").orFail().json().path("items")) {
            assertThat(
                    "committed: " + offset,
                    offset.required("offset").asLong(),
                    lessThanOrEqualTo(received[offset.required("partition").asInt()]));
        }
    }

    /** The others keep reading, so that they release partitions. */
    private void join() {
        String instance = proxy.consumer(name, "json", "");
        CompletableFuture<Rest.Answer> joined = CompletableFuture.supplyAsync(
                () -> proxy.post(instance + "/subscription", "{'topics':['" + name + "']}"));
        while (!joined.isDone()) {
            var _ = readsTheRest();
        }
        joined.join().orFail();
        instances.add(instance);
    }

    private void produce() {
        List<Integer> values = IntStream.range(produced.size(), produced.size() + 1 + random.nextInt(8))
                .boxed()
                .toList();
        String records = values.stream()
                .map(value -> "{'key':" + value + ",'value':" + value + "}")
                .collect(Collectors.joining(","));
        JsonNode results = proxy.produce(name, "json", "{'records':[" + records + "]}")
                .orFail()
                .json()
                .path("offsets");
        for (int i = 0; i < values.size(); i++) {
            assertThat(produced.put(place(results.get(i)), values.get(i).toString()), nullValue());
        }
    }

    private static Place place(JsonNode record) {
        return new Place(
                record.required("partition").asInt(), record.required("offset").asLong());
    }

    private void read(String instance, int maxBytes) {
        for (JsonNode record : proxy.get(instance + "/records?timeout=0&max_bytes=" + maxBytes)
                .orFail()
                .json()) {
            Place place = place(record);
            String reader = instance + " " + place.partition();
            assertThat(reader, place.offset(), greaterThan(lastOffsets.getOrDefault(reader, -1L)));
            lastOffsets.put(reader, place.offset());
            receive(place, record.path("value").asText());
        }
    }

    private void pollKafka() {
        kafka.poll(Duration.ofMillis(5))
                .forEach(record -> receive(new Place(record.partition(), record.offset()), record.value()));
    }

    private void receive(Place place, String value) {
        assertThat(place.toString(), value, is(produced.get(place)));
        assertThat("no omission before " + place, place.offset(), lessThanOrEqualTo(received[place.partition()]));
        received[place.partition()] = Math.max(received[place.partition()], place.offset() + 1);
    }

    /** Lets all members read once. Returns whether all records have been received. */
    boolean readsTheRest() {
        instances.forEach(instance -> read(instance, 1 << 20));
        pollKafka();
        return LongStream.of(received).sum() == produced.size();
    }

    @Override
    public void close() {
        kafka.close();
    }
}
