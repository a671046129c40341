package io.jofka.node.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.ShardRetries;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShardRetriesTest {
    private final ShardRetries retries = new ShardRetries(Set.of(Fault.CONCURRENT_TRANSACTIONS, Fault.OUTCOME_UNKNOWN));

    private static Outcome<?> rejected(Fault fault) {
        return new Outcome.Rejected<>(fault, "why");
    }

    /** A client that is told that nothing happened would send its records again. */
    @Test
    void aLostAnswerLeavesTheOutcomeUnknownUntilACoordinatorDecides() {
        assertThat(retries.after(rejected(Fault.OUTCOME_UNKNOWN), true), is(Optional.empty()));
        assertThat(retries.after(rejected(Fault.COORDINATOR_NOT_AVAILABLE), true), is(Optional.empty()));
        assertThat(
                retries.after(rejected(Fault.COORDINATOR_NOT_AVAILABLE), false),
                is(Optional.of(rejected(Fault.OUTCOME_UNKNOWN))));
        Outcome<?> decision = rejected(Fault.FENCED_TRANSACTIONAL_ID);
        assertThat(retries.after(decision, true), is(Optional.of(decision)));
    }

    @Test
    void withoutALostAnswerNothingWasDone() {
        assertThat(retries.after(rejected(Fault.NOT_COORDINATOR), true), is(Optional.empty()));
        Outcome<?> last = rejected(Fault.CONCURRENT_TRANSACTIONS);
        assertThat(retries.after(last, false), is(Optional.of(last)));
    }
}
