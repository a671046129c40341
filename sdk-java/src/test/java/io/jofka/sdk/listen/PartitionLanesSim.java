package io.jofka.sdk.listen;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.sim.Seeds;
import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.consume.PartitionName;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A consumer, handler threads and a group in any order of their steps: handlers fail, are cancelled and outlive their partitions,
 * which are revoked, lost and assigned again. No commit passes an unhandled record, the records of a partition are handled in
 * order and one at a time, memory is bounded, and a partition that fails for ever holds up no other.
 */
class PartitionLanesSim {
    private static final int RECORDS = 60;
    /** Offsets have gaps, as after compaction. */
    private static final int STRIDE = 2;

    private static final int MAX_POLL = 5;
    private static final int RECORD_BYTES = 300;
    private static final int MAX_RECORDS = 12;

    @Test
    void nothingIsCommittedBeforeItIsHandled() {
        Seeds.of(500).forEach(seed -> new World(seed).run());
    }

    private static final class World {
        private final Random random;
        private final PartitionLanes lanes = new PartitionLanes(4L * RECORD_BYTES, (long) MAX_RECORDS * RECORD_BYTES);
        private final List<PartitionName> partitions =
                IntStream.range(0, 8).mapToObj(i -> new PartitionName("t", i)).toList();
        private final Map<PartitionName, Long> positions = new HashMap<>();
        private final Map<PartitionName, Long> committed = new HashMap<>();
        private final Map<PartitionName, Long> expected = new HashMap<>();
        private final Map<PartitionName, Set<Long>> handled = new HashMap<>();
        private final List<Turn> turns = new ArrayList<>();
        private Set<PartitionName> paused = new HashSet<>();
        private boolean isRough = true;
        private long now;

        World(long seed) {
            random = new Random(seed);
            partitions.forEach(partition -> handled.put(partition, new HashSet<>()));
        }

        void run() {
            for (int i = 0; i < 1_500; i++) {
                step();
            }
            isRough = false;
            for (int i = 0; i < 200_000 && !isDone(); i++) {
                step();
            }
            assertThat("committed " + committed, isDone(), is(true));
        }

        /** Half of the partitions have a record that never succeeds. */
        private static long end(PartitionName partition) {
            return (long) STRIDE * (partition.partition() % 2 == 0 ? RECORDS : 7);
        }

        private boolean isDone() {
            return partitions.stream().allMatch(one -> committed.getOrDefault(one, 0L) > end(one) - STRIDE);
        }

        private void step() {
            now++;
            PartitionName partition = partitions.get(random.nextInt(partitions.size()));
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> poll(partition);
                case 3, 4 -> take();
                case 5 -> List.copyOf(positions.keySet()).forEach(this::commit);
                case 6 -> rebalance(partition);
                default -> work();
            }
        }

        private void poll(PartitionName partition) {
            List<FetchedRecord> records = new ArrayList<>();
            if (positions.containsKey(partition) && !paused.contains(partition)) {
                long offset = (positions.get(partition) + STRIDE - 1) / STRIDE * STRIDE;
                for (int left = random.nextInt(MAX_POLL) + 1; left > 0 && offset < RECORDS * STRIDE; left--) {
                    records.add(new FetchedRecord(
                            partition, new LogRecord(offset, 0, null, ByteBuffer.allocate(100), List.of())));
                    positions.put(partition, offset + 1);
                    offset += STRIDE;
                }
            }
            lanes.add(records);
            PartitionLanes.Flow flow = lanes.takeFlow();
            positions.putAll(flow.seeks());
            paused = flow.paused();
            long held = positions.entrySet().stream()
                    .mapToLong(at ->
                            at.getValue() - lanes.firstUnhandled(at.getKey()).orElse(at.getValue()))
                    .sum();
            assertThat(
                    held + " offsets are held",
                    held / STRIDE <= MAX_RECORDS || paused.containsAll(positions.keySet()),
                    is(true));
        }

        private void take() {
            Turn turn = turns.size() < 3 ? lanes.next(now) : null;
            if (turn != null) {
                assertThat(turns.stream().anyMatch(other -> other.partition().equals(turn.partition())), is(false));
                turns.add(turn);
            }
        }

        private void work() {
            if (turns.isEmpty()) {
                return;
            }
            Turn turn = turns.get(random.nextInt(turns.size()));
            int index = turn.handled();
            if (random.nextInt(10) == 0) {
                turn.askToEnd();
            }
            if (!turn.mayStart(index) && (index == turn.records().size() || random.nextBoolean())) {
                turns.remove(turn);
                lanes.end(turn);
                return;
            }
            PartitionName partition = turn.partition();
            long offset = turn.records().get(index).record().offset();
            if (offset == end(partition) || (isRough && random.nextInt(8) == 0)) {
                turns.remove(turn);
                lanes.retry(turn, random.nextBoolean(), now + random.nextInt(100));
            } else if (turn.advance(index)) {
                assertThat("the next record of " + partition, offset, is(expected.get(partition)));
                expected.put(partition, offset + STRIDE);
                handledOf(partition).add(offset);
            }
        }

        private Set<Long> handledOf(PartitionName partition) {
            return handled.getOrDefault(partition, Set.of());
        }

        private void commit(PartitionName partition) {
            long offset = lanes.firstUnhandled(partition).orElse(positions.getOrDefault(partition, -1L));
            for (long before = 0; before < offset; before += STRIDE) {
                assertThat(before + " of " + partition, handledOf(partition).contains(before), is(true));
            }
            committed.put(partition, offset);
        }

        private void rebalance(PartitionName partition) {
            Set<PartitionName> one = Set.of(partition);
            if (!positions.containsKey(partition)) {
                long start = committed.getOrDefault(partition, 0L);
                positions.put(partition, start);
                expected.put(partition, (start + STRIDE - 1) / STRIDE * STRIDE);
                paused.remove(partition);
                lanes.assign(one);
            } else if (isRough && random.nextInt(3) == 0) {
                lanes.stop(one);
                IntStream.range(0, random.nextInt(3)).forEach(ignored -> work());
                turns.stream()
                        .filter(turn -> turn.partition().equals(partition))
                        .forEach(Turn::cancel);
                if (random.nextBoolean()) {
                    commit(partition);
                }
                lanes.remove(one);
                positions.remove(partition);
            }
        }
    }
}
