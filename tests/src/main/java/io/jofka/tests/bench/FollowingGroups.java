package io.jofka.tests.bench;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Measures a server while groups of one member each follow a topic that gets 100 records a second. */
record FollowingGroups(Figures figures, BenchTarget target, int seconds) {
    private static final int PER_SECOND = 100;
    private static final Duration DEADLINE = Duration.ofMinutes(3);

    void run(int groups, boolean overRest) {
        String topic = target.createTopic(1);
        int records = PER_SECOND * seconds;
        AtomicInteger joined = new AtomicInteger();
        List<CompletableFuture<Void>> readers = IntStream.range(0, groups)
                .mapToObj(i -> CompletableFuture.runAsync(
                                () -> {
                                    if (overRest) {
                                        readOverRest(topic, topic + "-" + i, poll -> follow(poll, records, joined));
                                    } else {
                                        readOverKafka(topic, topic + "-" + i, poll -> follow(poll, records, joined));
                                    }
                                },
                                Thread.ofPlatform().daemon()::start)
                        .orTimeout(DEADLINE.toSeconds() + seconds, TimeUnit.SECONDS))
                .toList();
        try (var producer =
                new KafkaProducer<>(target.client(), new ByteArraySerializer(), new ByteArraySerializer())) {
            var _ = producer.send(new ProducerRecord<>(topic, new byte[100]));
            Await.until(DEADLINE, "all groups have the first record", () -> joined.get() == groups);
            double cpuBefore = target.cpuSeconds();
            long start = System.nanoTime();
            for (int i = 0; i < records; i++) {
                OpenLoop.awaitInstant(start + TimeUnit.SECONDS.toNanos(i) / PER_SECOND);
                var _ = producer.send(new ProducerRecord<>(topic, new byte[100]));
            }
            readers.forEach(CompletableFuture::join);
            String config = "groups=" + groups + ",port=" + (overRest ? "rest" : "kafka");
            figures.add(
                    target.name(),
                    "follow_cpu",
                    config,
                    (target.cpuSeconds() - cpuBefore) / seconds * 100,
                    "% of a core");
            figures.add(target.name(), "follow_memory", config, target.residentMiB(), "MiB");
        }
        target.deleteTopic(topic);
    }

    /** @param poll returns the number of records that it got */
    private static void follow(IntSupplier poll, int records, AtomicInteger joined) {
        int read = 0;
        while (read == 0) {
            read = poll.getAsInt();
        }
        joined.incrementAndGet();
        while (read <= records) {
            read += poll.getAsInt();
        }
    }

    private void readOverKafka(String topic, String group, Consumer<IntSupplier> reader) {
        Map<String, Object> settings = target.client();
        settings.putAll(Map.of("group.id", group, "auto.offset.reset", "earliest"));
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic));
            reader.accept(() -> consumer.poll(Duration.ofSeconds(1)).count());
        }
    }

    private void readOverRest(String topic, String group, Consumer<IntSupplier> reader) {
        Rest api = new Rest(target.rest().orElseThrow());
        String member = "/groups/" + group + "/members/one";
        JsonNode[] last = {
            api.put(member, "{\"topics\":[\"" + topic + "\"],\"autoOffsetReset\":\"earliest\"}")
                    .orFail()
                    .json()
        };
        reader.accept(() -> {
            last[0] = api.post(member + "/poll", "{\"waitMs\":1000,\"cursor\":" + last[0].get("cursor") + "}")
                    .orFail()
                    .json();
            return last[0].path("records").size();
        });
        api.delete(member).orFail();
    }
}
