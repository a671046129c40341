package io.jofka.node.security;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.sim.SimulatedClock;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LoginLimitTest {
    private final LoginLimit limit = new LoginLimit(new SimulatedClock());

    /** Whether the caller learns the result. */
    private boolean isAnswered(String user, String address, boolean isRight) {
        try {
            limit.recordAttempt(user, address, isRight);
            return true;
        } catch (AuthenticationFailure throttled) {
            return false;
        }
    }

    private long answered(int guesses, IntFunction<String> user) {
        return IntStream.range(0, guesses)
                .filter(i -> isAnswered(user.apply(i), "a", false))
                .count();
    }

    @Test
    void aJobWithAnOldPasswordLocksOutNoOtherUser() {
        assertThat(answered(10_000, _ -> "old"), is(10L));
        assertThat(isAnswered("bob", "a", true), is(true));
    }

    @Test
    void aUserWhoWorksAtTheAddressContinuesButCannotBeGuessedWithoutLimit() {
        isAnswered("ann", "a", true);
        assertThat(answered(50, _ -> "ann"), is(10L));
        assertThat(isAnswered("ann", "a", true), is(true));
        assertThat(answered(50, _ -> "ann"), is(0L));
        assertThat(isAnswered("ann", "a", true), is(false));
        assertThat(isAnswered("ann", "b", true), is(true));
    }

    @Test
    void guessesAtManyUsersStopOnlyThoseWhoAreNewAtTheAddress() {
        isAnswered("ann", "a", true);
        assertThat(answered(100_000, i -> "user" + i), is(200L));
        assertThat(isAnswered("bob", "a", true), is(false));
        assertThat(isAnswered("ann", "a", true), is(true));
    }
}
