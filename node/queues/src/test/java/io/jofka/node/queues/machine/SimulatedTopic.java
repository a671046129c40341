package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.PartitionScan;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.queues.proto.Scan;
import io.jofka.node.queues.proto.ScanPosition;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.Seek;
import io.jofka.node.queues.proto.Source;
import io.jofka.node.queues.proto.Span;
import io.jofka.node.queues.proto.Start;
import io.jofka.node.shard.Topics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.LongUnaryOperator;

/** The topic and the metadata of {@link QueueSim}: records with keys, due times and transactions, which can be deleted. */
final class SimulatedTopic {
    static final long QUEUE = 1;
    static final int PARTITIONS = 2;

    private static final UUID ID = new UUID(1, 2);

    /** @param id unlike its offset, never used again */
    record Entry(long id, long key, long dueMs, boolean aborted, int epoch) {}

    private final List<List<Entry>> logs = List.of(new ArrayList<>(), new ArrayList<>());
    private final long[] starts = new long[PARTITIONS];
    private final Set<Long> compacted = new HashSet<>();
    private int epoch;
    private long ids;

    /** Records at the end of each log whose transaction is open. */
    int unstable;

    QueueSettings settings;
    QueueSettings.Limits limits = new QueueSettings.Limits(0, 0, 1_000);
    /** Their expression is a period in milliseconds. */
    List<Schedule> schedules = List.of();

    PushTarget push = PushTarget.getDefaultInstance();

    SimulatedTopic(QueueSettings settings) {
        this.settings = settings;
    }

    static Partition partition(int number) {
        return Ids.toProto(ID, number);
    }

    QueueTopics view() {
        Topics.Topic topic = new Topics.Topic(ID, "jobs", PARTITIONS, false);
        Definition.Builder definition = Definition.newBuilder()
                .setId(QUEUE)
                .setRevision(1)
                .addAllSchedules(schedules)
                .addSources(Source.newBuilder().setTopic("jobs").setSince(1));
        QueueTopics.Defined defined = new QueueTopics.Defined(
                "work",
                (push.getUrl().isEmpty() ? definition : definition.setPush(push)).build(),
                new QueueSettings(
                        settings.readCommitted(),
                        settings.lockMs(),
                        settings.maxDeliveries(),
                        settings.maxLocks(),
                        settings.backoffMs(),
                        settings.honorsDueTimes(),
                        settings.keepsDead(),
                        settings.orderedByKey(),
                        settings.paused(),
                        settings.deadLetterTopic(),
                        settings.sessionMs(),
                        settings.holdDeadMs(),
                        settings.holdFinishedMs(),
                        limits),
                false);
        return new QueueTopics() {
            @Override
            public LongUnaryOperator dueTimes(String cron, String zone) {
                long period = Long.parseLong(cron);
                return after -> (after / period + 1) * period;
            }

            @Override
            public long timeRetentionMs(UUID topicId) {
                return 0;
            }

            @Override
            public long revision() {
                return 1;
            }

            @Override
            public Optional<Defined> queue(long id) {
                return Optional.of(defined);
            }

            @Override
            public Optional<Topics.Topic> named(String name) {
                return Optional.of(topic);
            }

            @Override
            public Optional<Topics.Topic> withId(UUID id) {
                return Optional.of(topic);
            }

            @Override
            public Collection<Topics.Topic> all() {
                return List.of(topic);
            }
        };
    }

    void append(int partition, long key, long dueMs, boolean aborted) {
        logs.get(partition).add(new Entry(++ids, key, dueMs, aborted, epoch));
    }

    int end(int partition) {
        return logs.get(partition).size();
    }

    long start(int partition) {
        return starts[partition];
    }

    Entry at(int partition, long offset) {
        return logs.get(partition).get((int) offset);
    }

    boolean isCompacted(Entry entry) {
        return compacted.contains(entry.id);
    }

    void compact(int partition, long offset) {
        compacted.add(at(partition, offset).id);
    }

    void deleteBefore(int partition, long offset) {
        starts[partition] = Math.max(starts[partition], offset);
    }

    Seek.To seekTo(int partition, long offset) {
        return Seek.To.newBuilder()
                .setPartition(partition(partition))
                .setStart(Start.newBuilder().setOffset(offset).setEpoch(offset > start(partition) ? epoch : -1))
                .build();
    }

    /** An unclean election. */
    void truncate(int partition, long end) {
        logs.get(partition).subList((int) end, end(partition)).clear();
        epoch++;
    }

    /** @param cuts decides where batches end */
    PartitionScan scan(Scan scan, ScanPosition position, SplittableRandom cuts) {
        int partition = position.getPartition().getPartition();
        long end = Math.max(start(partition), end(partition) - unstable);
        PartitionScan.Builder result = PartitionScan.newBuilder()
                .setPartition(position.getPartition())
                .setNumber(position.getNumber())
                .setLogStart(start(partition))
                .setEnd(end)
                .setNext(position.getOffset())
                .setLastEpoch(position.getLastEpoch());
        long epochEnd = logs.get(partition).stream()
                .filter(entry -> entry.epoch <= position.getLastEpoch())
                .count();
        if (position.getLastEpoch() >= 0 && epochEnd < position.getOffset()) {
            return result.setDiverged(true)
                    .setNext(epochEnd)
                    .setLastEpoch(epochEnd == 0 ? -1 : at(partition, epochEnd - 1).epoch)
                    .build();
        }
        Span.Builder span = null;
        for (long offset = position.getOffset();
                offset >= start(partition) && offset < end && result.getSpansCount() < position.getMaxSpans();
                offset++) {
            Entry entry = at(partition, offset);
            long key = scan.getKeys() ? entry.key : 0;
            result.setNext(offset + 1).setLastEpoch(entry.epoch);
            if (entry.aborted || isCompacted(entry)) {
                span = null;
            } else if (span != null
                    && key == 0
                    && span.getKeyHash() == 0
                    && span.getDueMs() == entry.dueMs
                    && span.getEpoch() == entry.epoch
                    && cuts.nextInt(5) > 0) {
                span.setCount(span.getCount() + 1);
            } else {
                span = result.addSpansBuilder()
                        .setFirst(offset)
                        .setCount(1)
                        .setEpoch(entry.epoch)
                        .setDueMs(entry.dueMs)
                        .setKeyHash(key)
                        .setBytes(100);
            }
        }
        return result.build();
    }
}
