package io.jofka.node.links.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchFields;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.metadata.CopyEpochs;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CopyMachineTest {
    private static final CopyMachine.Topic PLAIN = new CopyMachine.Topic(false, false, 1_000, 0);
    private static final CopyMachine.Topic COMPACTED = new CopyMachine.Topic(true, false, 1_000, 0);

    private static ByteBuffer batch(long offset, long value, int leaderEpoch) {
        return new SimBatch(
                        offset,
                        offset,
                        value,
                        -1,
                        -1,
                        false,
                        Optional.empty(),
                        List.of(new SimBatch.Entry(offset, 0, value, false)))
                .bytes((short) -1, 0, leaderEpoch)
                .slice();
    }

    /** A log that this cluster has written itself, and that ends at offset 10. */
    private static CopyMachine adopting() {
        return new CopyMachine(10, Optional.of(SourceBatch.read(batch(9, 1, 3), 0)));
    }

    private static LinkedTopicRow.State stateOf(CopyStep step) {
        assertThat(step, instanceOf(CopyStep.Stop.class));
        return ((CopyStep.Stop) step).state();
    }

    @Test
    void onlyRecordsFromBeforeTheLastSettingsAreCompacted() {
        CompactionLimit limit = new CompactionLimit(0, 10, 100);
        assertThat(limit.after(99, 20, 110).offset(), is(0L));
        assertThat(limit.after(105, 20, 110).offset(), is(10L));
        assertThat(limit.after(105, 20, 110).after(105, 30, 120).offset(), is(10L));
    }

    @Test
    void aResponseFromALaterStartCountsAsOutOfRange() {
        CopyMachine machine = new CopyMachine(0, Optional.empty());
        assertThat(machine.fetched(ByteBuffer.allocate(0), 50, 50, 0, PLAIN), is(CopyStep.NOTHING));
        assertThat(machine.request(), is(CopyMachine.FIND_START));
    }

    @Test
    void anOwnLogIsAdoptedIfTheSourceHasItsLastBatch() {
        CopyMachine machine = adopting();
        assertThat(machine.request(), is(9L));
        assertThat(machine.fetched(batch(9, 1, 77), 10, 0, 0, PLAIN), is(CopyStep.NOTHING));
        assertThat(machine.isCompared(), is(true));
        assertThat(machine.request(), is(10L));
    }

    @Test
    void anOwnLogIsNotAdoptedWithoutThatProof() {
        assertThat(stateOf(adopting().fetched(batch(9, 2, 3), 10, 0, 0, PLAIN)), is(LinkedTopicRow.State.DIVERGED));
        assertThat(
                stateOf(adopting().fetched(batch(12, 2, 3), 13, 0, 0, COMPACTED)), is(LinkedTopicRow.State.DIVERGED));
        CopyMachine machine = adopting();
        machine.outOfRange();
        assertThat(stateOf(machine.startFound(50, List.of())), is(LinkedTopicRow.State.DIVERGED));
        assertThat("its records stay", machine.start(10), is(0L));
    }

    @Test
    void aGapFromAnEarlierCompactionIsNoDivergence() {
        var last = Optional.of(SourceBatch.read(batch(9, 1, CopyEpochs.asCopy(0)), 0));
        CopyMachine.Topic noLonger = new CopyMachine.Topic(false, true, 1_000, 0);
        assertThat(
                new CopyMachine(10, last).fetched(batch(12, 2, 3), 13, 0, 0, noLonger),
                instanceOf(CopyStep.Append.class));
        assertThat(
                stateOf(new CopyMachine(10, last).fetched(batch(12, 2, 3), 13, 0, 0, PLAIN)),
                is(LinkedTopicRow.State.DIVERGED));
        assertThat(
                adopting().fetched(batch(12, 2, 3), 13, 0, 0, COMPACTED).toString(),
                containsString("compacted offset 9 away"));
    }

    @Test
    void anAdoptedCompactedLogHasBeenBehindSinceItsLastBatch() {
        CopyMachine.Topic adopted = new CopyMachine.Topic(true, false, 1_000, CopyMachine.NEVER);
        long writtenMs = SourceBatch.read(batch(9, 1, 3), 0).header().maxTimestampMs();
        Map.of(999, CopyStep.Append.class, 1_000, CopyStep.Stop.class, -1, CopyStep.Stop.class)
                .forEach((laterMs, step) -> {
                    CopyMachine machine = adopting();
                    assertThat(
                            machine.fetched(batch(9, 1, 77), 13, 0, writtenMs + laterMs, adopted),
                            is(CopyStep.NOTHING));
                    assertThat(
                            machine.fetched(batch(12, 2, 77), 13, 0, writtenMs + laterMs, adopted), instanceOf(step));
                });
    }

    @Test
    void aDamagedBatchIsFetchedAgain() {
        ByteBuffer damaged = batch(0, 1, 0);
        damaged.put(damaged.limit() - 1, (byte) 9);
        CopyMachine machine = new CopyMachine(0, Optional.empty());
        assertThat(
                machine.fetched(damaged, 1, 0, 0, PLAIN),
                is(new CopyStep.Retry("the source's batch at offset 0 is damaged")));
        assertThat(machine.request(), is(0L));
    }

    @Test
    void aBatchWhoseOffsetsOverflowIsDamaged() {
        ByteBuffer damaged = batch(0, 1, 0).putLong(BatchFields.BASE_OFFSET, Long.MAX_VALUE);
        assertThat(
                new CopyMachine(0, Optional.empty()).fetched(damaged, 1, 0, 0, PLAIN),
                is(new CopyStep.Retry("the source's batch at offset " + Long.MAX_VALUE + " is damaged")));
    }

    @Test
    void anOldMessageFormatStopsTheCopyAndNamesItsOffset() {
        ByteBuffer old = ByteBuffer.allocate(34).putLong(0, 7).putInt(8, 22).put(BatchFields.MAGIC, (byte) 1);
        CopyStep step = new CopyMachine(0, Optional.empty()).fetched(old, 8, 0, 0, PLAIN);
        assertThat(stateOf(step), is(LinkedTopicRow.State.UNSUPPORTED));
        assertThat(step.toString(), containsString("offset 7"));
    }

    @Test
    void openTransactionsAreAbortedInOffsetsThatTheSourceHasDeleted() {
        CopyMachine machine = new CopyMachine(10, Optional.of(SourceBatch.read(batch(9, 1, CopyEpochs.asCopy(0)), 0)));
        machine.outOfRange();
        assertThat(machine.startFound(12, List.of(7L, 8L, 9L)), is(CopyStep.NOTHING));
        assertThat(
                "two offsets cannot take three markers",
                stateOf(machine.fetched(batch(12, 2, 0), 13, 12, 0, PLAIN)),
                is(LinkedTopicRow.State.STALE));
        machine.outOfRange();
        assertThat(machine.startFound(20, List.of(7L, 8L)), is(CopyStep.NOTHING));
        CopyStep.Append append = (CopyStep.Append) machine.fetched(batch(20, 2, 0), 21, 20, 0, PLAIN);
        assertThat(
                append.headers().stream()
                        .map(one -> one.baseOffset() + " by " + one.producerId())
                        .toList(),
                contains("10 by 7", "11 by 8", "20 by -1"));
        assertThat(append.expired(), is(10L));
    }

    @Test
    void anEmptiedOwnLogIsAdoptedOnlyIfTheSourceHasNothingBeforeItsEnd() {
        CopyMachine machine = CopyMachine.adoptingEmpty(10);
        assertThat(machine.isCompared(), is(false));
        assertThat(stateOf(machine.fetched(batch(10, 1, 0), 11, 9, 0, PLAIN)), is(LinkedTopicRow.State.DIVERGED));
        assertThat(
                CopyMachine.adoptingEmpty(10).fetched(batch(10, 1, 0), 11, 10, 0, PLAIN),
                instanceOf(CopyStep.Append.class));
    }
}
