package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.oneOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers of all kinds share a queue on three nodes while these are killed. */
@Tag("cluster")
class QueueFailoverIT {
    private static final String NAME = "jobs";
    private static final Duration RECOVERY = Duration.ofMinutes(2);

    /** A value is a number and its due time. */
    private final Set<String> produced = ConcurrentHashMap.newKeySet();

    private final Map<String, String> handledBy = new ConcurrentHashMap<>();
    private final Deliveries deliveries = new Deliveries();
    private final Set<String> faults = ConcurrentHashMap.newKeySet();

    private static TestCluster start() {
        return TestCluster.start(
                "queues",
                3,
                options -> Receiver.allowed(options.withLongSessions())
                        .withProperty("jofka.groups.partitions", "3")
                        .withProperty("jofka.queues.partitions", "3"));
    }

    private static TestQueue queue(TestCluster cluster, int node) {
        return new TestQueue(cluster.node(node).api(), NAME);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void locksAndCountsSurviveTheCoordinator(boolean killed) {
        try (TestCluster cluster = start()) {
            cluster.createTopic(NAME, 1, 3, Map.of());
            int coordinator = queue(cluster, 1)
                    .put(
                            "",
                            "{'topics':['jobs'],'configs':{'queue.backoff.ms':'','share.record.lock.duration.ms':600000}}")
                    .orFail()
                    .json()
                    .path("coordinator")
                    .asInt();
            TestQueue queue = queue(cluster, cluster.others(coordinator).getFirst());
            cluster.awaitInSync("__jofka.queues", 3);
            queue.produce(4);
            List<JsonNode> running = queue.receive(4);
            queue.acknowledge(running.subList(0, 1), "").orFail();
            if (killed) {
                cluster.process(coordinator).kill();
            } else {
                cluster.node(coordinator).stop();
            }
            assertThat("no running job is repeated", queue.receive(4, 0), empty());
            assertThat(queue.acknowledge(running.subList(1, 3), "").status(), is(200));
            assertThat(
                    queue.acknowledge(running.subList(3, 4), ",'action':'release'")
                            .status(),
                    is(200));
            List<JsonNode> again = queue.receive(4);
            assertThat(TestQueue.valuesOf(again), contains("3"));
            assertThat(again.getFirst().path("deliveryCount").asInt(), is(2));
        }
    }

    @Test
    void aLeaderThatStopsCostsAShareConsumerNoAttempt() {
        try (TestCluster cluster = start()) {
            cluster.createTopic(NAME, 1, 3, Map.of());
            int leader = cluster.leader(NAME, 0);
            TestQueue queue = queue(cluster, cluster.others(leader).getFirst());
            queue.put(
                            "",
                            "{'topics':['jobs'],'configs':{'share.delivery.count.limit':1,'share.record.lock.duration.ms':600000}}")
                    .orFail();
            cluster.awaitInSync("__jofka.queues", 3);
            queue.produce(1);
            try (KafkaShareConsumer<String, String> consumer = ShareConsumerIT.consumer(cluster.bootstrap(), NAME)) {
                ConsumerRecord<String, String> running =
                        ShareConsumerIT.poll(consumer).getFirst();
                cluster.node(leader).stop();
                // the client sends no acknowledgement to a new leader
                consumer.acknowledge(running, AcknowledgeType.ACCEPT);
                assertThat(ShareConsumerIT.poll(consumer).getFirst().deliveryCount(), is(Optional.of((short) 1)));
            }
        }
    }

    @Test
    void noRecordIsLostEarlyOrDeliveredAfterItsAccept() throws IOException {
        try (TestCluster cluster = start();
                Receiver receiver = new Receiver(this::workOverWebhook);
                Background work = new Background()) {
            cluster.createTopic(NAME, 3, 3, Map.of());
            queue(cluster, 1)
                    .put(
                            "",
                            "{'topics':['jobs'],'configs':{'queue.backoff.ms':50,'share.delivery.count.limit':1000,'share.record.lock.duration.ms':5000}}")
                    .orFail();
            queue(cluster, 1)
                    .put("/push", "{'url':'" + receiver.url() + "','concurrency':2,'timeoutMs':1000}")
                    .orFail();
            cluster.awaitInSync("__jofka.queues", 3);
            List<URI> nodes = cluster.rest();
            AtomicBoolean produces = new AtomicBoolean(true);
            work.start("producer", () -> produce(nodes, () -> work.running() && produces.get()));
            work.start("rest", () -> workOverRest(nodes, work));
            work.start("kafka", () -> workOverKafka(cluster.bootstrap(), work));
            long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.getLong("soak.seconds", 0));
            int kills = 0;
            for (; kills < 3 || System.nanoTime() - endNanos < 0; kills++) {
                int victim = 1 + kills % 3;
                awaitProgress(work);
                cluster.process(victim).kill();
                awaitProgress(work);
                cluster.start(victim);
                cluster.awaitInSync(NAME, 3);
                cluster.awaitInSync("__jofka.queues", 3);
            }
            produces.set(false);
            work.await(
                    RECOVERY,
                    () -> "the end of " + queue(cluster, 1).describe(),
                    () -> handledBy.keySet().containsAll(produced)
                            && queue(cluster, 1).describe().findValues("lag").stream()
                                    .allMatch(lag -> lag.asLong() == 0));
            work.finish();
            assertThat(faults, empty());
            assertThat(deliveries.afterAccept(), empty());
            assertThat(queue(cluster, 1).describe().path("dead").asInt(), is(0));
            assertThat(Set.copyOf(handledBy.values()), containsInAnyOrder("rest", "kafka", "webhook"));
            System.out.println(kills + " kills, " + produced.size() + " records");
        }
    }

    /** Every kind of worker goes on. */
    private void awaitProgress(Background work) {
        Set<String> before = Set.copyOf(handledBy.keySet());
        work.await(
                RECOVERY,
                () -> "progress of all workers",
                () -> handledBy.entrySet().stream()
                                .filter(one -> !before.contains(one.getKey()))
                                .collect(Collectors.groupingBy(Map.Entry::getValue, Collectors.counting()))
                                .values()
                                .stream()
                                .filter(count -> count >= 20)
                                .count()
                        == 3);
    }

    private void produce(List<URI> nodes, BooleanSupplier goesOn) {
        try (JofkaClient client =
                        JofkaClient.connect(nodes.stream().map(URI::toString).toArray(String[]::new));
                var producer = client.producer(Serde.text(), Serde.text())) {
            for (int i = 0; goesOn.getAsBoolean(); i++) {
                long dueMs = System.currentTimeMillis() + (i % 4 == 0 ? 2_000 : 0);
                String value = i + " " + dueMs;
                producer.send(new ProducerRecord<String, String>(NAME, "k" + i, value)
                                .deliverAt(Instant.ofEpochMilli(dueMs)))
                        .join();
                produced.add(value);
            }
        }
    }

    /** Returns whether the job succeeds. */
    private boolean handle(String value, String worker, int deliveryCount) {
        if (System.currentTimeMillis() < Long.parseLong(value.substring(value.indexOf(' ') + 1))) {
            faults.add(worker + " got " + value + " early");
        }
        boolean succeeds = ThreadLocalRandom.current().nextInt(10) > 0;
        deliveries.add(value, worker, deliveryCount, succeeds);
        if (succeeds) {
            handledBy.put(value, worker);
        }
        return succeeds;
    }

    private int workOverWebhook(Receiver.Post post) {
        int count = Integer.parseInt(Objects.requireNonNull(post.headers().get("jofka-delivery-count")));
        return handle(post.body(), "webhook", count) ? 200 : 500;
    }

    private void workOverRest(List<URI> nodes, Background work) {
        List<TestQueue> queues =
                nodes.stream().map(node -> new TestQueue(new Rest(node), NAME)).toList();
        for (int turn = 0; work.running(); turn++) {
            TestQueue queue = queues.get(turn % 3);
            try {
                int acceptsBefore = deliveries.accepts();
                Rest.Answer answer = queue.post("/receive", "{'maxRecords':3,'waitMs':500}");
                for (JsonNode record : answer.status() == 200 ? TestQueue.records(answer) : List.<JsonNode>of()) {
                    String value = record.path("value").asText();
                    if (deliveries.isAmongFirstAccepts(value, acceptsBefore)) {
                        faults.add("rest asked after the accept of " + value + " and got it");
                    }
                    boolean succeeds = handle(
                            value, "rest", record.required("deliveryCount").asInt());
                    Rest.Answer acknowledged =
                            queue.acknowledge(List.of(record), succeeds ? "" : ",'action':'release'");
                    if (succeeds && acknowledged.status() == 200) {
                        deliveries.accepted(value);
                    }
                }
                assertThat(answer.text(), answer.status(), oneOf(200, 503, 504));
            } catch (UncheckedIOException killed) {
                // the next node serves the next request
            }
        }
    }

    private void workOverKafka(String bootstrap, Background work) {
        // an accept names no delivery, so it may finish a later one that is still in the buffer of this consumer
        Set<String> maybeBuffered = new HashSet<>();
        try (KafkaShareConsumer<String, String> consumer = ShareConsumerIT.consumer(bootstrap, NAME)) {
            while (work.running()) {
                List<ConsumerRecord<String, String>> accepted = new ArrayList<>();
                ConsumerRecords<String, String> polled = consumer.poll(Duration.ofMillis(500));
                for (ConsumerRecord<String, String> record : polled) {
                    int count = record.deliveryCount().orElseThrow();
                    if (maybeBuffered.remove(record.value())) {
                        deliveries.allow(record.value(), count);
                    }
                    boolean succeeds = handle(record.value(), "kafka", count);
                    consumer.acknowledge(record, succeeds ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                    accepted.addAll(succeeds ? List.of(record) : List.of());
                }
                if (polled.count() < ShareConsumerIT.MAX_POLL_RECORDS) {
                    maybeBuffered.clear();
                }
                consumer.commitSync(RECOVERY)
                        .forEach((partition, error) -> accepted.stream()
                                .filter(record -> error.isEmpty() && record.partition() == partition.partition())
                                .forEach(record -> {
                                    deliveries.accepted(record.value());
                                    maybeBuffered.add(record.value());
                                }));
            }
        }
    }
}
