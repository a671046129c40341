package io.jofka.streams.test;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a topology in memory, with the code that runs on a cluster. Not thread-safe.
 *
 * <pre>{@code
 * TopologyTest test = TopologyTest.of(topology);
 * test.send(LINES, null, "to be or not to be");
 * assertThat(test.rows("count"), hasEntry("to", 2L));
 * }</pre>
 *
 * <p>Time stands still unless the test moves it. {@link #always} runs a test in many orders.
 */
public final class TopologyTest {
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
    private static final int SEEDS = 200;
    private static final int MAX_PARTITIONS = 5;

    private final Topology topology;
    private SimulatedCluster cluster;
    private Instant now = BEGIN;
    private Instant eventTime = BEGIN;

    private TopologyTest(Topology topology, SimulatedCluster cluster) {
        this.topology = topology;
        this.cluster = cluster;
    }

    /** Begins a test with two partitions a topic. */
    public static TopologyTest of(Topology topology) {
        return new TopologyTest(topology, new SimulatedCluster(topology.plan(), 2, null));
    }

    /**
     * Runs the test 200 times: with 1 to 5 partitions, and tasks that take turns, commit and crash at random moments. Its
     * assertions must hold every time.
     */
    public static void always(Topology topology, Consumer<TopologyTest> story) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            always(topology, seed, story);
        }
    }

    /** Runs the test once, in the order of this seed. */
    public static void always(Topology topology, int seed, Consumer<TopologyTest> story) {
        SimulatedCluster cluster =
                new SimulatedCluster(topology.plan(), 1 + seed % MAX_PARTITIONS, new java.util.Random(seed));
        try {
            story.accept(new TopologyTest(topology, cluster));
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("With seed " + seed + ": " + e.getMessage(), e);
        }
    }

    /** Begins again with so many partitions a topic. */
    public TopologyTest partitions(int number) {
        cluster = new SimulatedCluster(topology.plan(), number, null);
        return this;
    }

    /**
     * With false, results are written at once, as with {@code StreamsConfig.exactlyOnce(false)}. A crash then repeats those
     * since the last commit: assert on {@link #rows} and {@link #latest} rather than on {@link #values}.
     */
    public TopologyTest exactlyOnce(boolean isOn) {
        cluster.exactlyOnce(isOn);
        return this;
    }

    /** Gives the following records this time. The clock continues to it, but never back. */
    public TopologyTest at(Instant time) {
        eventTime = time;
        if (time.isAfter(now)) {
            now = time;
            cluster.clock(now.toEpochMilli());
        }
        return this;
    }

    /** Lets time pass, as if later events came in every partition: windows close, and timers fire. */
    public TopologyTest advance(Duration time) {
        now = now.plus(time);
        eventTime = now;
        cluster.advance(now.toEpochMilli());
        return this;
    }

    /** Writes a record, as another program does. */
    public <K, V> TopologyTest send(Topic<K, V> topic, @Nullable K key, @Nullable V value) {
        return sendBytes(
                topic,
                key == null ? null : topic.keys().toBytes(key),
                value == null ? null : topic.values().toBytes(value));
    }

    /** Writes a record that the topic's types may not be able to read. */
    public TopologyTest sendBytes(Topic<?, ?> topic, byte @Nullable [] key, byte @Nullable [] value) {
        cluster.send(name(topic), key, value, eventTime.toEpochMilli());
        return this;
    }

    private String name(Topic<?, ?> topic) {
        return topic.name(topology.plan().application());
    }

    /** Lets all tasks commit, fail, and continue from what they had stored. */
    public TopologyTest crash() {
        cluster.runUntilIdle();
        cluster.crash();
        return this;
    }

    /**
     * Frees the memory of all records, for tests with millions of them. {@link #values}, {@link #latest} and {@link
     * #errors} return later ones only; states keep their rows.
     */
    public TopologyTest forgetRecords() {
        cluster.forget();
        return this;
    }

    /** Returns the values of a topic, in the order of their partitions and offsets. */
    public <V> List<V> values(Topic<?, V> topic) {
        List<V> values = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : cluster.read(name(topic))) {
            byte[] value = record.value();
            if (value != null) {
                values.add(topic.values().fromBytes(ByteBuffer.wrap(value)));
            }
        }
        return values;
    }

    /** Returns the newest value of each key of a topic, without those that were deleted. */
    public <K, V> Map<K, V> latest(Topic<K, V> topic) {
        Map<K, V> latest = new LinkedHashMap<>();
        for (ConsumerRecord<byte[], byte[]> record : cluster.read(name(topic))) {
            byte[] key = record.key();
            byte[] value = record.value();
            if (key != null) {
                K of = topic.keys().fromBytes(ByteBuffer.wrap(key));
                latest.remove(of);
                if (value != null) {
                    latest.put(of, topic.values().fromBytes(ByteBuffer.wrap(value)));
                }
            }
        }
        return latest;
    }

    /** Returns the rows of a state. {@code K} and {@code V} are the types that the topology gives it. */
    @SuppressWarnings("unchecked")
    public <K, V> Map<K, V> rows(String state) {
        return (Map<K, V>) cluster.rows(state);
    }

    /** Gives the records that a step could not handle to the topology again, like {@code jofka streams resend}. */
    public TopologyTest resend() {
        cluster.resend();
        return this;
    }

    /** Returns the records that a step could not handle, or that came too late, as they were read. */
    public List<ConsumerRecord<byte[], byte[]>> errors() {
        return cluster.read(topology.plan().errorTopic());
    }
}
