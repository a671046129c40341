package io.jofka.node.common;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.SafeRetries.AttemptResult;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An outcome is the name of its {@link AttemptResult}, with a number to tell them apart. */
final class LeaderCallTest {
    private final Deque<String> outcomes = new ArrayDeque<>();
    private int retriesInTime = 10;

    private static AttemptResult proof(String outcome) {
        return AttemptResult.valueOf(outcome.substring(0, outcome.length() - 1));
    }

    private CompletableFuture<String> call(boolean repeatable, String... scripted) {
        outcomes.addAll(List.of(scripted));
        LeaderCall.Pacing<String> pacing = new LeaderCall.Pacing<>() {
            @Override
            public boolean hasTime(String last) {
                return retriesInTime-- > 0;
            }

            @Override
            public void pause(String last, Runnable retry) {
                retry.run();
            }
        };
        return new LeaderCall<>(
                        () -> CompletableFuture.completedFuture(outcomes.remove()),
                        new SafeRetries<>(LeaderCallTest::proof, repeatable, rejected -> "unknown after " + rejected),
                        pacing)
                .start();
    }

    @Test
    void aRequestThatWasNotExecutedIsRetriedUntilALeaderExecutesIt() {
        assertThat(call(false, "TRANSIENT1", "TRANSIENT2", "EXECUTED3").join(), is("EXECUTED3"));
    }

    @Test
    void aRejectedRequestIsNotRetried() {
        assertThat(call(true, "REJECTED1", "EXECUTED2").join(), is("REJECTED1"));
        assertThat(outcomes, contains("EXECUTED2"));
    }

    @Test
    void aRequestThatMayHaveBeenExecutedIsNotSentAgain() {
        assertThat(call(false, "TRANSIENT1", "UNKNOWN2", "EXECUTED3").join(), is("UNKNOWN2"));
        assertThat(outcomes, contains("EXECUTED3"));
    }

    @Test
    void aRepeatableRequestIsSentAgainAfterAnUnknownOutcome() {
        assertThat(call(true, "UNKNOWN1", "TRANSIENT2", "EXECUTED3").join(), is("EXECUTED3"));
        assertThat(outcomes, empty());
    }

    @Test
    void aRejectionAfterAnUnknownOutcomeLeavesItUnknown() {
        assertThat(call(true, "UNKNOWN1", "REJECTED2").join(), is("unknown after REJECTED2"));
    }

    @Test
    void withoutTimeForAnotherAttemptTheLastOutcomeIsFinal() {
        retriesInTime = 1;
        assertThat(call(false, "TRANSIENT1", "TRANSIENT2", "EXECUTED3").join(), is("TRANSIENT2"));
    }

    @Test
    void anUnexpectedExceptionFailsTheCallInsteadOfLeavingItOpen() {
        assertThat(
                call(true, "TRANSIENT1", "no outcome").exceptionNow().getClass(), is(IllegalArgumentException.class));
    }
}
