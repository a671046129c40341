package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.sim.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Workers of both protocols overlap with lost and repeated calls, coordinators that are replaced, compaction of both logs,
 * retention, truncation, transactions, clocks that jump and settings that change. {@link QueueLedger} checks every step;
 * the numbers in its messages are those of the invariants in docs/internals/queues.md.
 */
class QueueSim {
    @Test
    void theInvariantsHold() {
        Seeds.of(150, 710, 1913, 2332, 10_898, 18_404).forEach(seed -> new QueueHistory(seed).run());
    }

    @Test
    void aQueueGoesOnAfterItsLogHasLostRecords() {
        Seeds.of(50).forEach(seed -> new QueueHistory(seed).runWithLoss());
    }

    @Test
    void aResetReplacesWhatTheLogHasLost() {
        Seeds.of(30, 107).forEach(seed -> new QueueHistory(seed).runWithLossAndReset());
    }

    @Test
    void everyJobIsDoneDeadCancelledOrWaiting() {
        Seeds.of(150, 4401, 8947, 10_291, 15_375, 19_294)
                .forEach(seed -> new JobHistory(seed, JobHistory.Bug.NONE).run());
    }

    @ParameterizedTest
    @CsvSource({
        "HOLD_IGNORES_OPEN_RECORDS, 10: deleted",
        "CANCEL_IS_A_DRY_RUN, 11:",
        "REPLAY_TAKES_CANCELLED, 14:",
        "TOKENS_RETURN_BEFORE_THE_COMMIT, 12: rate",
        "CONCURRENCY_IS_ONE_HIGHER, 12: concurrency",
        "REPEAT_HAS_A_NEW_EPOCH, 13:",
        "FAILURE_COUNTS_AS_FIRED, 13:"
    })
    void aPlantedBugIsFound(JobHistory.Bug bug, String invariant) {
        AssertionError found = assertThrows(
                AssertionError.class,
                () -> LongStream.range(0, 1_000).forEach(seed -> new JobHistory(seed, bug).run()));
        assertThat(found.getMessage(), startsWith(invariant));
    }
}
