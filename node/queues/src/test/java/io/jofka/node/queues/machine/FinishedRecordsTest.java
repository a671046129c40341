package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Resend;
import io.jofka.node.queues.proto.RestoreOpen;
import io.jofka.node.queues.proto.SaveOpen;
import io.jofka.node.queues.proto.Start;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FinishedRecordsTest {
    private static final int OFFSETS = 20_000;
    private static final Partition PARTITION = SimulatedTopic.partition(0);

    private final QueueHistory limits = new QueueHistory(1);
    private final Ending.Cause[] expected = new Ending.Cause[OFFSETS];

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void overlappingChangesAgreeWithAnArrayAfterAFailoverAndARestore(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Arrays.fill(expected, Ending.Cause.DONE);
        QueueState queue = pausedQueue();
        List<QueueRecord> log = new ArrayList<>();
        for (int i = 0; i < 8_000; i++) {
            int first = random.nextInt(OFFSETS);
            int end = Math.min(OFFSETS, first + random.nextInt(i % 1_000 == 0 ? 2_000 : 4));
            Ending.Cause cause = Ending.Cause.forNumber(random.nextInt(3));
            Arrays.fill(expected, first, end, cause);
            queue.finished.setCause(partition(queue), first, end, cause);
            queue.store(log);
        }
        QueueState loaded = new QueueState(SimulatedTopic.QUEUE, limits);
        log.forEach(record -> loaded.replay(record.key(), record.value()));
        loaded.loaded(0);
        QueueState restored = pausedQueue();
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
            assertThat(restored.finished.causeAt(partition(restored), offset), is(expected[offset]));
        }
        restored.finished.deleteBefore(partition(restored), OFFSETS);
        assertThat(restored.finished.heapBytes(), is(0L));
    }

    @Test
    void aRecordIsHeldFromItsEndAndNotFromItsProduction() {
        QueueState queue = pausedQueue();
        long hourMs = 3_600_000;
        queue.finished.add(partition(queue), 0, 5, Ending.Cause.DONE, hourMs);
        queue.finished.add(partition(queue), 6, 10, Ending.Cause.DONE, hourMs);
        queue.finished.add(partition(queue), 5, 6, Ending.Cause.DONE, 5 * hourMs);
        assertThat(
                LongStream.of(0, 1, 2, 6)
                        .mapToObj(hours -> queue.finished.heldFrom(partition(queue), hours * hourMs, 7 * hourMs))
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
        for (int offset = 0; offset < OFFSETS; offset += 2) {
            queue.finished.setCause(partition(queue), offset, offset + 1L, Ending.Cause.CANCELLED);
        }
        assertThat(queue.finished.heapBytes(), lessThan(12_000L));
        Resend first = Resend.newBuilder()
                .addRanges(Range.newBuilder().setPartition(PARTITION).setCount(1))
                .build();
        assertThat(new Resends(queue, first).apply().toString(), containsString("no longer knows"));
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
        partition.holdFinishedMs = holdMinutes * FinishedRecords.MINUTE_MS;
        SplittableRandom random = new SplittableRandom(seed);
        long[] minutes = new long[OFFSETS];
        Arrays.setAll(minutes, offset -> 1 + offset / 4 + random.nextInt(50));
        for (int offset : IntStream.range(0, OFFSETS)
                .boxed()
                .sorted(Comparator.comparingLong(i -> minutes[i]))
                .toList()) {
            long now = minutes[offset];
            queue.finished.add(partition, offset, offset + 1L, Ending.Cause.DONE, now * FinishedRecords.MINUTE_MS);
            long held = queue.finished.heldFrom(partition, partition.holdFinishedMs, now * FinishedRecords.MINUTE_MS);
            if (offset % 100 == 0) {
                long latestReleased =
                        Arrays.stream(minutes, 0, (int) held).max().orElse(-holdMinutes);
                assertThat("released early", latestReleased, lessThan(now - holdMinutes));
                assertThat("held too long", minutes[(int) held], greaterThan(now - holdMinutes * 9 / 8 - 100));
                assertThat(queue.finished.lastMinuteBefore(partition, offset + 1L), greaterThan(now - 1));
            }
        }
        assertThat("times were evicted", partition.timesStart, greaterThan(4_000L));
        assertThat(queue.finished.heapBytes(), lessThan(20_000L));
    }

    private QueueState pausedQueue() {
        return pausedQueue(limits);
    }

    private static QueueState pausedQueue(QueueHistory limits) {
        QueueTopics topics = new SimulatedTopic(limits.settings(false, 1, true)).view();
        QueueState queue = new QueueState(SimulatedTopic.QUEUE, limits);
        queue.define(topics.queue(queue.id).orElseThrow(), topics);
        queue.seek(partition(queue), Start.newBuilder().setOffset(OFFSETS).build());
        return queue;
    }

    private static PartitionState partition(QueueState queue) {
        return queue.partitions.firstEntry().getValue();
    }

    private static Reply value(Outcome<Reply.Builder> outcome) {
        return ((Outcome.Ok<Reply.Builder>) outcome).value().build();
    }
}
