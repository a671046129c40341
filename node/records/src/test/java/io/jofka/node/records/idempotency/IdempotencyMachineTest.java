package io.jofka.node.records.idempotency;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.records.idempotency.IdempotencyMachine.Decision;
import io.jofka.node.records.idempotency.KeyEntry.PartitionResult;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IdempotencyMachineTest {
    private static final byte[] BODY = new byte[32];
    private static final byte[] OTHER = {
        1, 2, 3, 4, 5, 6, 7, 8, 1, 2, 3, 4, 5, 6, 7, 8, 1, 2, 3, 4, 5, 6, 7, 8, 1, 2, 3, 4, 5, 6, 7, 8
    };
    private static final List<PartitionResult> RESULTS = List.of(new PartitionResult(2, 40, 41, -1));

    private static final IdempotencyKey KEY = new IdempotencyKey("User:änn", "k");

    private final IdempotencyMachine machine = new IdempotencyMachine(1_000);

    private static KeyEntry started(int epoch, long timeMs) {
        return KeyEntry.started(KEY, BODY, 7, (short) epoch, 4, timeMs);
    }

    private Decision decide(byte[] body, long nowMs, KeyEntry... records) {
        return machine.decide(KEY, body, machine.effectiveEntry(List.of(records)), nowMs, false);
    }

    private Decision confirm(KeyEntry own, KeyEntry... records) {
        return IdempotencyMachine.confirm(own, machine.effectiveEntry(List.of(records)));
    }

    @Test
    void aNewKeyStartsAndIsRunningUntilItIsReleased() {
        assertThat(decide(BODY, 0), is(new Decision.Start()));
        assertThat(decide(OTHER, 0), is(new Decision.Running()));
        machine.release(KEY);
        assertThat(machine.decide(KEY, BODY, Optional.empty(), 0, true), is(new Decision.Full()));
        assertThat(decide(BODY, 0), is(new Decision.Start()));
    }

    @Test
    void aStartedKeyIsResumedOnlyWhenNobodyWorksOnIt() {
        KeyEntry start = started(0, 0);
        decide(BODY, 0);
        assertThat(decide(BODY, 0, start), is(new Decision.Running()));
        assertThat(decide(OTHER, 0, start), is(new Decision.Reused()));
        machine.release(KEY);
        assertThat(decide(BODY, 0, start), is(new Decision.Resume(start)));
        assertThat(decide(BODY, 0, start), is(new Decision.Running()));
    }

    @Test
    void aDoneKeyIsReplayedUntilItExpires() {
        KeyEntry done = started(0, 0).finished(RESULTS);
        assertThat(decide(BODY, 1_000, done), is(new Decision.Replay(done)));
        assertThat(decide(OTHER, 1_000, done), is(new Decision.Reused()));
        assertThat(decide(OTHER, 1_001, done), is(new Decision.Start()));
        KeyEntry later = started(1, 1_001);
        assertThat(confirm(later, done, later), is(new Decision.Start()));
    }

    @Test
    void theFirstStartInTheTopicIsEverybodys() {
        KeyEntry first = started(0, 0);
        KeyEntry second = started(1, 1);
        KeyEntry done = first.finished(RESULTS);
        assertThat(confirm(first, first, second), is(new Decision.Start()));
        assertThat(confirm(second, first, second), is(new Decision.Resume(first)));
        assertThat(confirm(KeyEntry.started(KEY, OTHER, 8, (short) 0, 4, 1), first), is(new Decision.Reused()));
        assertThat(
                confirm(second, first, second, done, first, second.finished(List.of())), is(new Decision.Replay(done)));
    }

    @Test
    void anEntryIsReadBackFromItsBytesAndRubbishIsNot() {
        KeyEntry entry =
                KeyEntry.started(KEY, OTHER, Long.MAX_VALUE, (short) 3, 12, 99).finished(RESULTS);
        KeyEntry read = KeyEntry.decode(entry.encode()).orElseThrow();
        assertThat(read.hasDigest(OTHER), is(true));
        assertThat(read.producerId(), is(Long.MAX_VALUE));
        assertThat(read.partitions(), is(12));
        assertThat(read.timeMs(), is(99L));
        assertThat(read.done(), is(true));
        assertThat(read.results(), is(RESULTS));
        ByteBuffer bytes = entry.encode();
        assertThat(read.principal() + " " + read.epoch(), is("User:änn 3"));
        int earlier = bytes.limit() - Short.BYTES - KEY.principal().getBytes(StandardCharsets.UTF_8).length;
        assertThat(KeyEntry.decode(bytes.slice(0, earlier)).orElseThrow().isOfEarlierVersion(), is(true));
        for (int cut = 0; cut < earlier; cut++) {
            assertThat(KeyEntry.decode(bytes.slice(0, cut)), is(Optional.empty()));
        }
        bytes.put(0, (byte) 9);
        assertThat(KeyEntry.decode(bytes), is(Optional.empty()));
    }
}
