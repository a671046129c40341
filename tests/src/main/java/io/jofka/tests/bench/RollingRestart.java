package io.jofka.tests.bench;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Measures the latency of a steady producer before and while the nodes of a cluster are restarted in turn. Time counts from when a record was due. */
record RollingRestart(Figures figures, BenchTarget target, Cluster cluster, int perSecond) {
    private static final int PARTITIONS = 12;
    private static final Duration DEADLINE = Duration.ofMinutes(3);

    void run(int steadySeconds) {
        String topic = target.createTopic(PARTITIONS);
        Map<String, Object> settings = target.client();
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            Runnable steady = () -> OpenLoop.awaitInstant(System.nanoTime() + TimeUnit.SECONDS.toNanos(steadySeconds));
            var _ = latenciesDuring(steady, producer, topic);
            report("steady", latenciesDuring(steady, producer, topic));
            report(
                    "rolling restart",
                    latenciesDuring(
                            () -> cluster.nodes().forEach(node -> restart(node, admin, topic)), producer, topic));
        }
        target.deleteTopic(topic);
    }

    private void restart(int node, Admin admin, String topic) {
        cluster.stop(node);
        cluster.startAll();
        Await.until(
                DEADLINE,
                "all replicas are in sync",
                () -> admin
                        .describeTopics(List.of(topic))
                        .allTopicNames()
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join()
                        .values()
                        .stream()
                        .flatMap(one -> one.partitions().stream())
                        .allMatch(partition ->
                                partition.isr().size() == partition.replicas().size()));
    }

    /** Sorted, in nanoseconds. Throws if a record fails. */
    private long[] latenciesDuring(Runnable action, KafkaProducer<byte[], byte[]> producer, String topic) {
        CompletableFuture<Void> running =
                CompletableFuture.runAsync(action, Thread.ofPlatform().daemon()::start);
        List<CompletableFuture<Long>> latencies = new ArrayList<>();
        long start = System.nanoTime();
        for (int i = 0; !running.isDone(); i++) {
            long due = start + TimeUnit.SECONDS.toNanos(i) / perSecond;
            OpenLoop.awaitInstant(due);
            CompletableFuture<Long> latency = new CompletableFuture<>();
            latencies.add(latency);
            var _ = producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, new byte[100]), (_, failure) -> {
                if (failure == null) {
                    latency.complete(System.nanoTime() - due);
                } else {
                    latency.completeExceptionally(failure);
                }
            });
        }
        running.join();
        return latencies.stream().mapToLong(CompletableFuture::join).sorted().toArray();
    }

    private void report(String phase, long[] sorted) {
        figures.add(target.name(), "ack_p50", phase, BenchTarget.quantile(sorted, 0.5) / 1e6, "ms");
        figures.add(target.name(), "ack_p99", phase, BenchTarget.quantile(sorted, 0.99) / 1e6, "ms");
        figures.add(target.name(), "duration", phase, (double) sorted.length / perSecond, "s");
    }
}
