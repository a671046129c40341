package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.Consumer;
import io.jofka.sdk.ConsumerConfig;
import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.Serde;
import io.jofka.sdk.TopicPartition;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestCluster;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The members of a {@link WordsAndOrders} application, its input, and a reader that checks its results. */
final class WordsAndOrdersRun implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofMinutes(3);
    private static final int PARTITIONS = 3;
    private static final int WORDS = 20;
    private static final int CUSTOMERS = 10;
    /** Results that have to come before the next fault. */
    private static final int PROGRESS = 300;

    private final TestCluster cluster;
    private final JofkaClient client;
    private final boolean exactlyOnce;
    private final String name;
    private final Consumer<String, byte[]> reader;
    private final Background writing = new Background();
    private final Background reading = new Background();
    private final Path scratch = Folders.temporary("streams-failover");
    private final Deque<ExampleProcess> members = new ArrayDeque<>();
    private final List<ExampleProcess> started = new ArrayList<>();

    private final Map<String, List<Long>> numbers = new TreeMap<>();
    private final Map<String, Integer> named = new TreeMap<>();
    private long sent;
    private long results;
    private long resultNanos;
    private long longestPauseNanos;
    private final Map<String, Long> pausesMs = new TreeMap<>();

    WordsAndOrdersRun(TestCluster cluster, JofkaClient client, boolean exactlyOnce) {
        this.cluster = cluster;
        this.client = client;
        this.exactlyOnce = exactlyOnce;
        this.name = exactlyOnce ? "exactly-once" : "at-least-once";
        this.reader = client.consumer(new ConsumerConfig().maxRecords(10_000), Serde.text(), Serde.bytes());
    }

    /** Creates the topics, and starts two members and the load. */
    void start() {
        for (String topic : List.of("lines", "orders", "customers", "numbers", "named-orders")) {
            cluster.createTopic(topic(topic), PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
            cluster.awaitInSync(topic(topic), 3);
        }
        reader.assign(IntStream.range(0, 2 * PARTITIONS)
                .mapToObj(i -> new TopicPartition(topic(i % 2 == 0 ? "numbers" : "named-orders"), i / 2))
                .toList());
        try (Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            for (int i = 0; i < CUSTOMERS; i++) {
                producer.send(topic("customers"), "c" + i, "name" + i).join();
            }
        }
        addMember();
        addMember();
        reading.start("reader of " + name, () -> {
            while (reading.running()) {
                note(reader.poll(Duration.ofMillis(100)));
            }
        });
        writing.start("writer of " + name, this::write);
        awaitMore("the start");
    }

    private String topic(String suffix) {
        return name + "-" + suffix;
    }

    /** Each round sends every word and one order of every customer. */
    private void write() {
        ProducerConfig patient = new ProducerConfig().deliveryTimeout(Duration.ofMinutes(10));
        List<CompletableFuture<?>> open = new ArrayList<>();
        try (Producer<String, String> producer = client.producer(patient, Serde.text(), Serde.text())) {
            for (; writing.running(); sent++) {
                for (int word = 0; word < WORDS; word += 2) {
                    open.add(producer.send(topic("lines"), "w" + word + " w" + (word + 1)));
                }
                for (int customer = 0; customer < CUSTOMERS; customer++) {
                    open.add(producer.send(topic("orders"), "c" + customer + " " + sent));
                }
                open.removeIf(one -> one.state() == Future.State.SUCCESS);
                LockSupport.parkNanos(100_000_000);
            }
            producer.flush();
        }
        open.forEach(CompletableFuture::join);
    }

    private synchronized long results() {
        return results;
    }

    private synchronized void note(List<ConsumerRecord<String, byte[]>> records) {
        for (ConsumerRecord<String, byte[]> record : records) {
            ByteBuffer value = ByteBuffer.wrap(record.value());
            if (record.topic().equals(topic("numbers"))) {
                numbers.computeIfAbsent(String.valueOf(record.key()), any -> new ArrayList<>())
                        .add(Serde.int64().fromBytes(value));
            } else {
                named.merge(Serde.text().fromBytes(value), 1, Integer::sum);
            }
        }
        long now = System.nanoTime();
        if (!records.isEmpty()) {
            longestPauseNanos = Math.max(longestPauseNanos, resultNanos == 0 ? 0 : now - resultNanos);
            resultNanos = now;
        }
        results += records.size();
    }

    void awaitMore(String after) {
        long before = results();
        reading.await(
                DEADLINE,
                () -> "results after " + after + "; " + members.getLast().printed(),
                () -> results() >= before + PROGRESS);
        synchronized (this) {
            pausesMs.merge(after, longestPauseNanos / 1_000_000, Math::max);
            longestPauseNanos = 0;
        }
    }

    void addMember() {
        String nodes = cluster.rest().stream().map(URI::toString).collect(Collectors.joining(","));
        // a folder may have files of an earlier member, of which others have taken over the tasks
        Path folder = scratch.resolve("member" + started.size() % 3);
        ExampleProcess member = new ExampleProcess(
                WordsAndOrders.class.getName(), folder, List.of(nodes, Boolean.toString(exactlyOnce), name));
        started.add(member);
        members.addLast(member);
    }

    void killOldestMember() throws InterruptedException {
        members.removeFirst().kill();
    }

    void stopOldestMember() throws InterruptedException {
        assertThat(members.removeFirst().stop(), is(143));
    }

    void awaitInSync() {
        List.of(topic("lines"), topic("numbers"), name + ".state").forEach(topic -> cluster.awaitInSync(topic, 3));
    }

    private synchronized boolean isComplete() {
        return numbers.size() == WORDS
                && numbers.values().stream().allMatch(all -> all.contains(sent))
                && named.size() == sent * CUSTOMERS;
    }

    /** Ends the load, and checks that no result is missing or wrong. */
    void finish() {
        writing.finish();
        reading.await(DEADLINE, () -> "all results; " + members.getLast().printed(), this::isComplete);
        // repeated results may come last
        reading.await(
                DEADLINE,
                () -> "the end of all results",
                () -> reader.assignment().stream().allMatch(partition -> reader.lag(partition) == 0));
        reading.finish();
        check();
    }

    private void check() {
        long repeated = results - sent * (WORDS + CUSTOMERS);
        System.out.println(name + ": " + results + " results, of which " + repeated
                + " repeated; longest pauses in ms after " + pausesMs);
        List<Long> each = LongStream.rangeClosed(1, sent).boxed().toList();
        numbers.forEach((word, all) -> assertThat(
                word, exactlyOnce ? all : all.stream().sorted().distinct().toList(), is(each)));
        for (String order : named.keySet()) {
            String customer = order.substring(1, order.indexOf(' '));
            assertThat(order, order.endsWith(" name" + customer), is(true));
        }
        if (exactlyOnce) {
            assertThat("each result is there once", repeated, is(0L));
        }
    }

    @Override
    public String toString() {
        return name;
    }

    @Override
    public void close() {
        try (reader;
                reading;
                writing) {
            Background.forEach(started, ExampleProcess::kill);
            Folders.delete(scratch);
        }
    }
}
