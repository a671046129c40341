package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.oneOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.tests.FailoverClient;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.jspecify.annotations.Nullable;

/** A share consumer, a REST worker and a webhook share a queue. No record is lost, early, or delivered after its accept. */
public final class QueueWorkersClient extends FailoverClient {
    private static final String NAME = "tasks";
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(20);
    private static final List<String> WORKERS = List.of("rest", "kafka", "webhook");

    /** The records of a step are more than the webhook and the REST worker take at once. */
    private static final int STEP = 8;

    /** They outlast the producer, which is the load. */
    private final Background workers = new Background();

    /** A value is a number and its due time. */
    private final Set<String> produced = ConcurrentHashMap.newKeySet();

    private final Map<String, String> handledBy = new ConcurrentHashMap<>();
    private final Deliveries deliveries = new Deliveries();
    private final Set<String> faults = ConcurrentHashMap.newKeySet();
    private @Nullable Receiver receiver;

    public QueueWorkersClient(TestCluster cluster) {
        super(cluster);
    }

    private TestQueue queue() {
        return new TestQueue(cluster.node(1).api(), NAME);
    }

    @Override
    public void start() throws IOException {
        receiver = new Receiver(this::workOverWebhook);
        createTopics(3, NAME);
        queue().put(
                        "",
                        "{'topics':['tasks'],'configs':{'queue.backoff.ms':50,'share.delivery.count.limit':1000,'share.record.lock.duration.ms':5000}}")
                .orFail();
        queue().put("/push", "{'url':'" + receiver.url() + "','concurrency':2,'timeoutMs':1000}")
                .orFail();
        work.start("producer", this::produce);
        workers.start("rest", this::workOverRest);
        workers.start("kafka", this::workOverKafka);
        awaitProgress();
    }

    @Override
    public Map<String, Integer> roles() {
        return Map.ofEntries(leader(NAME), coordinator("/queues/" + NAME));
    }

    /** Every kind of worker goes on. */
    @Override
    protected void awaitProgress() {
        Map<String, Long> before = WORKERS.stream().collect(Collectors.toMap(worker -> worker, this::handled));
        workers.await(
                DEADLINE,
                () -> "progress of all workers from " + before,
                () -> before.entrySet().stream().allMatch(one -> handled(one.getKey()) >= one.getValue() + 3));
    }

    private long handled(String worker) {
        return handledBy.values().stream().filter(worker::equals).count();
    }

    @Override
    public void check() {
        work.finish();
        workers.await(
                DEADLINE,
                () -> "the end of " + queue().describe(),
                () -> handledBy.keySet().containsAll(produced)
                        && queue().describe().findValues("lag").stream().allMatch(lag -> lag.asLong() == 0));
        workers.finish();
        assertThat(faults, empty());
        assertThat(deliveries.afterAccept(), empty());
        assertThat(queue().describe().path("dead").asInt(), is(0));
        assertThat(Set.copyOf(handledBy.values()), is(Set.copyOf(WORKERS)));
        System.out.println("queue: " + produced.size() + " records");
    }

    @Override
    public void close() {
        try (Receiver _ = receiver;
                workers) {
            super.close();
        }
    }

    private void produce() {
        try (JofkaClient client = JofkaClient.connect(
                        cluster.rest().stream().map(URI::toString).toArray(String[]::new));
                var producer = client.producer(Serde.text(), Serde.text())) {
            for (int first = 0; nextStep(); first += STEP) {
                List<CompletableFuture<Boolean>> sent = new ArrayList<>();
                for (int i = first; i < first + STEP; i++) {
                    long dueMs = System.currentTimeMillis() + (i % 4 == 0 ? 2_000 : 0);
                    String value = i + " " + dueMs;
                    sent.add(producer.send(new ProducerRecord<String, String>(NAME, "k" + i, value)
                                    .deliverAt(Instant.ofEpochMilli(dueMs)))
                            .thenApply(_ -> produced.add(value)));
                }
                sent.forEach(CompletableFuture::join);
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

    private void workOverRest() {
        List<TestQueue> queues = cluster.rest().stream()
                .map(node -> new TestQueue(new Rest(node), NAME))
                .toList();
        for (int turn = 0; workers.running(); turn++) {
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
                LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
            }
        }
    }

    private void workOverKafka() {
        // an accept names no delivery, so it may finish a later one that is still in the buffer of this consumer
        Set<String> maybeBuffered = new HashSet<>();
        try (KafkaShareConsumer<String, String> consumer = ShareConsumerIT.consumer(cluster.bootstrap(), NAME)) {
            while (workers.running()) {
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
                consumer.commitSync(DEADLINE)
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
