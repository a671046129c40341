package io.jofka.sdk.produce;

import io.jofka.api.batch.Partitioner;
import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.http.PartitionLeaders;
import io.jofka.sdk.http.TopicLeaders;
import io.jofka.sdk.json.Problems;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Queues records for all partitions that a producer writes to. Thread-safe. */
public final class RecordAccumulator {
    private final TopicLeaders topics;
    private final ProduceSettings settings;
    private final Sender sender;
    private final BufferSpace space;
    private final Map<String, TopicSenders> topicSenders = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    public RecordAccumulator(
            Nodes nodes, TopicLeaders topics, ProduceSettings settings, ClientMetrics metrics, BatchEncoder encoder) {
        this.topics = topics;
        this.settings = settings;
        this.sender = new Sender(nodes, topics, settings, metrics, encoder);
        this.space = new BufferSpace(settings.bufferBytes());
    }

    /** The partitions of one topic. Records without a key go to {@code current}. */
    private static final class TopicSenders {
        private volatile PartitionSender[] all = {};
        private volatile int current = -1;
    }

    /** Bytes of the buffer in use. */
    public long usedBytes() {
        return space.usedBytes();
    }

    /**
     * Queues a record. Its callback is called with the result.
     *
     * @param partition -1 to let the key or the producer decide
     * @throws io.jofka.sdk.error.JofkaException if the record is rejected, because the topic does not exist or the
     *     buffer is full
     */
    public void append(String topic, int partition, PendingRecord record) {
        if (isClosed) {
            throw new IllegalStateException("The producer is closed.");
        }
        PartitionLeaders leaders =
                partition < 0 && record.key() != null ? topics.recent(topic) : topics.withPartition(topic, partition);
        TopicSenders senders = senders(leaders, partition);
        space.reserve(record.heldBytes(), settings.maxBlock().toNanos());
        try {
            senders.all[partition >= 0 ? partition : choose(record.key(), senders, leaders)].append(record);
        } catch (RuntimeException rejected) {
            space.release(record.heldBytes());
            throw rejected;
        }
    }

    private static int choose(byte @Nullable [] key, TopicSenders senders, PartitionLeaders leaders) {
        return key == null ? stickyPartition(senders, leaders) : Partitioner.forKey(key, leaders.partitions());
    }

    private TopicSenders senders(PartitionLeaders leaders, int partition) {
        String topic = leaders.topic();
        TopicSenders known = topicSenders.get(topic);
        TopicSenders senders = known == null ? topicSenders.computeIfAbsent(topic, name -> new TopicSenders()) : known;
        if (senders.all.length < leaders.partitions()) {
            grow(senders, leaders);
        }
        if (partition >= leaders.partitions()) {
            throw new ProblemException(Problems.of(
                    Fault.INVALID_PARTITION,
                    "Topic '" + topic + "' has " + leaders.partitions() + " partitions; partition " + partition
                            + " does not exist."));
        }
        return senders;
    }

    private void grow(TopicSenders senders, PartitionLeaders leaders) {
        synchronized (senders) {
            PartitionSender[] before = senders.all;
            PartitionSender[] after = Arrays.copyOf(before, Math.max(before.length, leaders.partitions()));
            for (int i = before.length; i < after.length; i++) {
                after[i] = new PartitionSender(leaders.topic(), i, settings, sender, space);
            }
            senders.all = after;
        }
    }

    /** Records without a key join the current batch. Once it is sent, the next partition takes its turn. */
    private static int stickyPartition(TopicSenders senders, PartitionLeaders leaders) {
        int partitions = leaders.partitions();
        int current = senders.current;
        if (current < 0 || current >= partitions || !senders.all[current].isOpen()) {
            int next = current < 0 ? ThreadLocalRandom.current().nextInt(partitions) : current + 1;
            // skip partitions without a leader, unless all are
            int most = partitions;
            while (--most > 0 && leaders.of(next % partitions) == PartitionLeaders.NONE) {
                next++;
            }
            current = next % partitions;
            senders.current = current;
        }
        return current;
    }

    /** Sends everything queued without delay. Returns whether the callbacks of all earlier records have run in time. */
    public boolean flush(Duration longest) throws InterruptedException {
        long end = Timeouts.endNanos(longest);
        List<PartitionSender> senders = all();
        long[] marks = new long[senders.size()];
        for (int i = 0; i < marks.length; i++) {
            marks[i] = senders.get(i).beginFlush();
        }
        try {
            boolean done = true;
            for (int i = 0; i < marks.length; i++) {
                done &= senders.get(i).awaitSettled(marks[i], end);
            }
            return done;
        } finally {
            senders.forEach(PartitionSender::endFlush);
        }
    }

    /** The number of records whose callbacks have not run. */
    public long pendingCount() {
        return all().stream().mapToLong(PartitionSender::pendingCount).sum();
    }

    /** Rejects new records, and fails those that are not sent yet. */
    public void close() {
        isClosed = true;
        all().forEach(PartitionSender::close);
    }

    private List<PartitionSender> all() {
        List<PartitionSender> all = new ArrayList<>();
        topicSenders.values().forEach(senders -> all.addAll(Arrays.asList(senders.all)));
        return all;
    }
}
