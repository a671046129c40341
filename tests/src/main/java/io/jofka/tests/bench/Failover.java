package io.jofka.tests.bench;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Cluster;
import io.jofka.tests.harness.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures kill -9 of a leader. Producers with acks=all send a record to every partition each 10 ms. The result is the
 * time from the kill to the first acknowledgement of a record sent after it, for the slowest partition that the killed
 * node led.
 */
final class Failover {
    private static final int PARTITIONS = 12;
    private static final long EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Duration STEADY = Duration.ofSeconds(1);
    private static final Duration RECOVERED = Duration.ofSeconds(90);

    private final Figures figures;
    private final BenchTarget target;
    private final Cluster cluster;
    private final String topic;

    Failover(Figures figures, BenchTarget target, Cluster cluster) {
        this.figures = figures;
        this.target = target;
        this.cluster = cluster;
        this.topic = target.createTopic(PARTITIONS);
    }

    /** Kills a node once, and starts it again. */
    void run(boolean ofController) {
        awaitWhole();
        int controller = cluster.controller();
        Map<Integer, Set<Integer>> led = partitions().stream()
                .collect(Collectors.groupingBy(
                        partition -> partition.leader().id(),
                        Collectors.mapping(TopicPartitionInfo::partition, Collectors.toSet())));
        Optional<Integer> victim = led.keySet().stream()
                .filter(node -> (node == controller) == ofController)
                .findFirst();
        if (victim.isEmpty()) {
            System.out.println("# no matching leader: controller " + controller + ", leaders " + led.keySet());
            return;
        }
        Set<Integer> watched = Objects.requireNonNull(led.get(victim.get()));
        String config = (ofController ? "leader and controller" : "leader") + " killed, client=";
        try (Load load = new Load(watched)) {
            Await.until(RECOVERED, "a steady load", load::steady);
            LockSupport.parkNanos(STEADY.toNanos());
            load.kcats.values().forEach(KcatLoad::mark);
            long killed = System.nanoTime();
            load.killedAt = killed;
            cluster.kill(victim.get());
            load.killed = true;
            Await.until(RECOVERED, "acknowledgements after the kill", load::recovered);
            figures.add(target.name(), "failover", config + "kafka", longest(load.kafka::get, watched, killed), "ms");
            if (cluster instanceof JofkaCluster) {
                figures.add(target.name(), "failover", config + "rest", longest(load.rest::get, watched, killed), "ms");
            }
            if (!load.kcats.isEmpty()) {
                figures.add(target.name(), "failover", config + "kcat", longest(load::kcat, watched, killed), "ms");
            }
        }
        cluster.startAll();
    }

    private static double longest(IntToLongFunction first, Set<Integer> watched, long killed) {
        return watched.stream()
                        .mapToLong(partition -> first.applyAsLong(partition) - killed)
                        .max()
                        .orElseThrow()
                / 1e6;
    }

    private List<TopicPartitionInfo> partitions() {
        List<TopicPartitionInfo> found = new ArrayList<>();
        target.admin(admin -> {
            TopicDescription described =
                    admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
            found.addAll(Objects.requireNonNull(described).partitions());
        });
        return found;
    }

    /** Waits until all replicas are in sync and the preferred leaders lead again. */
    private void awaitWhole() {
        Await.until(
                RECOVERED,
                "all in sync",
                () -> partitions().stream()
                        .allMatch(partition -> partition.isr().size() == target.replicas()));
        if (cluster instanceof JofkaCluster) {
            Await.until(
                    RECOVERED,
                    "preferred leaders",
                    () -> partitions().stream()
                            .allMatch(partition -> partition.leader().id()
                                    == partition.replicas().getFirst().id()));
        } else {
            target.admin(admin -> {
                try {
                    admin.electLeaders(org.apache.kafka.common.ElectionType.PREFERRED, null)
                            .all()
                            .get();
                } catch (ExecutionException e) {
                    // partitions whose preferred leader cannot lead keep the current one
                }
            });
        }
    }

    /** Producers that run until closed. Times are 0 until a record sent after the kill is acknowledged. */
    private final class Load implements AutoCloseable {
        private final AtomicLongArray kafka = new AtomicLongArray(PARTITIONS);
        private final AtomicLongArray rest = new AtomicLongArray(PARTITIONS);
        private final AtomicLongArray seen = new AtomicLongArray(2 * PARTITIONS);
        private final List<Thread> threads = new ArrayList<>();
        private final Set<Integer> watched;
        private final Map<Integer, KcatLoad> kcats = new HashMap<>();
        private final HttpClient http = HttpClient.newHttpClient();
        private volatile boolean ended;
        private volatile boolean killed;
        private volatile long killedAt;

        Load(Set<Integer> watched) {
            this.watched = watched;
            threads.add(Thread.ofPlatform().start(this::produceKafka));
            if (cluster instanceof JofkaCluster jofka) {
                for (int partition : watched) {
                    threads.add(Thread.ofVirtual().start(() -> produceRest(jofka, partition)));
                }
            }
            if (Commands.find("kcat").isPresent()) {
                startKcats();
            } else {
                System.out.println("# kcat is not installed: skipped");
            }
        }

        private void startKcats() {
            try {
                for (int partition : watched) {
                    kcats.put(partition, new KcatLoad(cluster.kafka(), topic, partition));
                }
            } catch (IOException e) {
                close();
                throw new UncheckedIOException(e);
            }
        }

        private long kcat(int partition) {
            return Objects.requireNonNull(kcats.get(partition)).deliveredAt();
        }

        private void acked(boolean overRest, int partition, long sent) {
            long now = System.nanoTime();
            seen.incrementAndGet(overRest ? PARTITIONS + partition : partition);
            if (killed && sent - killedAt > 0) {
                (overRest ? rest : kafka).compareAndSet(partition, 0, now);
            }
        }

        boolean steady() {
            return kcats.values().stream().allMatch(KcatLoad::steady)
                    && watched.stream()
                            .allMatch(partition -> seen.get(partition) > 10
                                    && (!(cluster instanceof JofkaCluster) || seen.get(PARTITIONS + partition) > 10));
        }

        boolean recovered() {
            return kcats.values().stream().allMatch(kcat -> kcat.deliveredAt() != 0)
                    && watched.stream()
                            .allMatch(partition -> kafka.get(partition) != 0
                                    && (!(cluster instanceof JofkaCluster) || rest.get(partition) != 0));
        }

        private void produceKafka() {
            Map<String, Object> settings = Map.of(
                    "bootstrap.servers", cluster.kafka(),
                    "acks", "all",
                    "linger.ms", "0",
                    "request.timeout.ms", "2000",
                    "delivery.timeout.ms", "60000",
                    "retry.backoff.ms", "20",
                    "reconnect.backoff.ms", "20",
                    "reconnect.backoff.max.ms", "200",
                    "max.block.ms", "60000");
            try (KafkaProducer<byte[], byte[]> producer =
                    new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
                for (long due = System.nanoTime(); !ended; due += EVERY_NANOS) {
                    for (int partition = 0; partition < PARTITIONS; partition++) {
                        int at = partition;
                        long sent = System.nanoTime();
                        var _ = producer.send(
                                new ProducerRecord<>(topic, partition, null, new byte[100]), (_, failure) -> {
                                    if (failure == null) {
                                        acked(false, at, sent);
                                    }
                                });
                    }
                    LockSupport.parkNanos(due + EVERY_NANOS - System.nanoTime());
                }
            }
        }

        /** Sends one request at a time, and rotates between the nodes, like a client that knows several addresses. */
        private void produceRest(JofkaCluster jofka, int partition) {
            for (int turn = 0; !ended; turn++) {
                List<URI> nodes = jofka.rest();
                HttpRequest request = HttpRequest.newBuilder(nodes.get(turn % nodes.size())
                                .resolve("/api/v1/topics/" + topic + "/partitions/" + partition + "/records"))
                        .header("Content-Type", "application/json")
                        .timeout(Duration.ofSeconds(5))
                        .POST(HttpRequest.BodyPublishers.ofString("{\"records\":[{\"value\":\"v\"}]}"))
                        .build();
                long sent = System.nanoTime();
                try {
                    HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
                    if (answer.statusCode() == 200) {
                        acked(true, partition, sent);
                    }
                } catch (IOException e) {
                    // the node is down: try the next one
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return;
                }
                LockSupport.parkNanos(EVERY_NANOS);
            }
        }

        @Override
        public void close() {
            ended = true;
            for (Thread thread : threads) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            kcats.values().forEach(KcatLoad::close);
            http.close();
        }
    }
}
