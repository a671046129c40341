package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.both;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.JobCommand;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.Position;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.RestoreOpen;
import io.jofka.node.queues.proto.SaveOpen;
import io.jofka.node.queues.proto.Start;
import io.jofka.node.queues.proto.StoredKey;
import io.jofka.node.queues.proto.StoredValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobOutcomesTest {
    private static final int OFFSETS = 20_000;
    private static final long MINUTE_MS = JobOutcomes.MINUTE_MS;
    private static final Partition PARTITION = SimulatedTopic.partition(0);

    private final QueueHistory limits = new QueueHistory(1);

    @ParameterizedTest
    @CsvSource({"1, 3", "2, 3", "3, 2"})
    void overlappingChangesAgreeWithAnArrayAfterAFailoverAndARestore(long seed, int format) {
        SplittableRandom random = new SplittableRandom(seed);
        JobOutcome[] expected = new JobOutcome[OFFSETS];
        QueueState queue = pausedQueue(limits);
        List<QueueRecord> log = new ArrayList<>();
        for (int i = 0; i < 4_000; i++) {
            int first = i == 0 ? 0 : random.nextInt(OFFSETS);
            int end = i == 0 ? OFFSETS : Math.min(OFFSETS, first + random.nextInt(i % 1_000 == 0 ? 2_000 : 4));
            JobOutcome outcome = QueueState.outcome(
                            JobOutcome.Kind.forNumber(random.nextInt(1, 7)), random.nextInt(1, 4) * MINUTE_MS)
                    .setDeliveries(random.nextInt(2))
                    .setReason(random.nextBoolean() ? "" : "no mail server")
                    .build();
            Arrays.fill(expected, first, end, outcome);
            queue.outcomes.set(partition(queue), first, end, outcome);
            queue.store(log);
        }

        if (format == 2) {
            log.removeIf(record -> record.key().hasSummary());
            log.replaceAll(JobOutcomesTest::inFormat2);
            load(log).store(log);
        }
        QueueState loaded = load(log);
        QueueState restored = pausedQueue(limits);
        int pages = 0;
        for (Reply reply = Reply.newBuilder()
                        .setNext(Ids.offset(Ids.of(PARTITION), 0))
                        .build();
                reply.hasNext();
                pages++) {
            reply = value(new OpenPages(loaded)
                    .save(SaveOpen.newBuilder()
                            .setFrom(reply.getNext())
                            .setBefore(OFFSETS)
                            .build()));
            var _ = value(new OpenPages(restored)
                    .restore(RestoreOpen.newBuilder()
                            .setPartition(PARTITION)
                            .setPage(reply.getPage())
                            .build()));
        }

        assertThat(pages, greaterThan(1));
        for (int offset = 0; offset < OFFSETS; offset++) {
            assertThat(restored.outcomes.at(partition(restored), offset), is(expected[offset]));
        }
        assertThat(restored.outcomes.horizon(partition(restored)), is(0L));
        restored.outcomes.deleteBefore(partition(restored), OFFSETS);
        assertThat(restored.outcomes.heapBytes(), is(0L));
    }

    @Test
    void aRecordIsHeldFromItsEndAndNotFromItsProduction() {
        QueueState queue = pausedQueue(limits);
        long hourMs = 3_600_000;
        done(queue, 0, 5, hourMs);
        done(queue, 6, 10, hourMs);
        done(queue, 5, 6, 5 * hourMs);
        queue.outcomes.set(
                partition(queue),
                1,
                2,
                QueueState.outcome(JobOutcome.Kind.EXPIRED, 7 * hourMs).build());

        assertThat(
                LongStream.of(0, 1, 2, 6)
                        .mapToObj(hours -> {
                            partition(queue).holdFinishedMs = hours * hourMs;
                            return queue.outcomes.heldFrom(partition(queue), 7 * hourMs);
                        })
                        .toList(),
                contains((long) OFFSETS, (long) OFFSETS, 5L, 0L));
    }

    @Test
    void withoutMemoryTheOldestAreForgottenAndAReplayOfThemIsRejected() {
        QueueState queue = pausedQueue(new QueueHistory(1) {
            @Override
            public boolean hasMemory(long ownBytes, long addedBytes) {
                return ownBytes < 10_000;
            }
        });
        for (int offset = 0; offset < OFFSETS; offset++) {
            JobOutcome.Kind kind = offset % 2 == 0 ? JobOutcome.Kind.CANCELLED : JobOutcome.Kind.DONE;
            queue.outcomes.add(
                    partition(queue),
                    offset,
                    offset + 1L,
                    QueueState.outcome(kind, MINUTE_MS).build());
        }
        long horizon = queue.outcomes.horizon(partition(queue));

        assertThat(queue.outcomes.heapBytes(), lessThan(12_000L));
        assertThat(horizon, both(greaterThan(0L)).and(lessThan(OFFSETS - 100L)));
        assertThat(replayOfTwo(queue, horizon - 1).toString(), containsString("no longer knows"));
        assertThat(value(replayOfTwo(queue, horizon)).getRecords(), is(1L));
    }

    private static Outcome<Reply.Builder> replayOfTwo(QueueState queue, long first) {
        JobCommand.Builder command = JobCommand.newBuilder().setVerb(JobCommand.Verb.REQUEUE);
        command.getJobsBuilder()
                .addOutcomes(JobOutcome.Kind.DONE)
                .addRangesBuilder()
                .setPartition(PARTITION)
                .setFirst(first)
                .setCount(2);
        return new JobCommands(queue, command.build(), 0).preview();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void withoutMemoryForTheirMinutesRecordsAreHeldLongEnoughAndNotForEver(long seed) {
        QueueState queue = pausedQueue(new QueueHistory(1) {
            @Override
            public boolean hasSpareMemory() {
                return false;
            }
        });
        PartitionState partition = partition(queue);
        int holdMinutes = 800;
        partition.holdFinishedMs = holdMinutes * MINUTE_MS;
        SplittableRandom random = new SplittableRandom(seed);
        long[] minutes = new long[OFFSETS];
        Arrays.setAll(minutes, offset -> 1 + offset / 4 + random.nextInt(50));
        for (int offset : IntStream.range(0, OFFSETS)
                .boxed()
                .sorted(Comparator.comparingLong(i -> minutes[i]))
                .toList()) {
            long now = minutes[offset];
            done(queue, offset, offset + 1L, now * MINUTE_MS);
            if (offset % 100 == 0) {
                long held = queue.outcomes.heldFrom(partition, now * MINUTE_MS);
                long latestReleased =
                        Arrays.stream(minutes, 0, (int) held).max().orElse(-holdMinutes);
                assertThat("released early", latestReleased, lessThan(now - holdMinutes));
                assertThat("held too long", minutes[(int) held], greaterThan(now - holdMinutes * 9 / 8 - 100));
                assertThat(queue.outcomes.lastDoneBefore(partition, offset + 1L), greaterThan(now - 1));
            }
        }

        assertThat("times were evicted", queue.outcomes.horizon(partition), greaterThan(16_000L));
        assertThat(queue.outcomes.heapBytes(), lessThan(20_000L));
    }

    private static void done(QueueState queue, long first, long end, long nowMs) {
        queue.outcomes.add(
                partition(queue),
                first,
                end,
                QueueState.outcome(JobOutcome.Kind.DONE, nowMs).setDeliveries(1).build());
    }

    private QueueState load(List<QueueRecord> log) {
        QueueState loaded = new QueueState(SimulatedTopic.QUEUE, limits);
        log.forEach(record -> loaded.replay(record.key(), record.value()));
        loaded.loaded(0);
        define(loaded, limits);
        return loaded;
    }

    /** There, a position has no format, and a block of outcomes is part of a position without a topic. */
    private static QueueRecord inFormat2(QueueRecord record) {
        StoredKey.Builder key = record.key().toBuilder();
        StoredValue value = record.value();
        Position.Builder position =
                value == null ? null : value.getPosition().toBuilder().clearFormat();
        if (key.hasOutcomes()) {
            key.setPosition(Partition.newBuilder().setPartition(1_002 + 2 * key.getOutcomes()));
            position = value == null ? null : Position.newBuilder().setOutcomes(value.getOutcomes());
        }
        return QueueRecord.of(key, position, StoredValue.Builder::setPosition);
    }

    private static QueueState pausedQueue(QueueHistory limits) {
        QueueState queue = new QueueState(SimulatedTopic.QUEUE, limits);
        define(queue, limits);
        queue.seek(partition(queue), Start.newBuilder().setOffset(OFFSETS).build());
        return queue;
    }

    private static void define(QueueState queue, QueueHistory limits) {
        SimulatedTopic topic = new SimulatedTopic(limits.settings(false, 1, true));
        queue.define(topic.view().queue(queue.id).orElseThrow(), topic.view(), 0);
    }

    private static PartitionState partition(QueueState queue) {
        return queue.partitions.firstEntry().getValue();
    }

    private static Reply value(Outcome<Reply.Builder> outcome) {
        return ((Outcome.Ok<Reply.Builder>) outcome).value().build();
    }
}
