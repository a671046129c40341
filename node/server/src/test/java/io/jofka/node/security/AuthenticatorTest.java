package io.jofka.node.security;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.access.Login;
import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.sim.SimulatedClock;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class AuthenticatorTest {
    private final MemoryUsers users = new MemoryUsers();
    private final SimulatedClock clock = new SimulatedClock();
    private final Authenticator authenticator = new Authenticator(users, clock, new SecureRandomSource());

    private Login login(String user, String password, String address) throws AuthenticationFailure {
        return authenticator.password(user, password, "Basic", address);
    }

    private AuthenticationFailure failure(String user, String password, String address) {
        return assertThrows(AuthenticationFailure.class, () -> login(user, password, address));
    }

    @Test
    void anOldPasswordEndsWithItsLoginsOnceANewOneIsSet() throws AuthenticationFailure {
        users.set("ann", "first");
        Login login = login("ann", "first", "a");
        assertThat(login.principal().toString(), is("User:ann"));
        assertThat(authenticator.isValid(login), is(true));

        users.set("ann", "second");

        assertThat(authenticator.isValid(login), is(false));
        failure("ann", "first", "a");
        assertThat(authenticator.isValid(login("ann", "second", "a")), is(true));
    }

    @Test
    void aKnownPasswordIsNotComputedAgainForTenMinutes() throws AuthenticationFailure {
        users.set("ann", "first");
        assertThat(isComputed("ann", "first"), is(true));
        login("ann", "first", "a");
        clock.advanceMs(TimeUnit.MINUTES.toMillis(9));
        assertThat(isComputed("ann", "first"), is(false));
        assertThat(isComputed("ann", "other"), is(true));
        clock.advanceMs(TimeUnit.MINUTES.toMillis(2));
        assertThat(isComputed("ann", "first"), is(true));
    }

    /** Each computation waits for its turn, which an interrupted thread cannot do. */
    private boolean isComputed(String user, String password) {
        Thread.currentThread().interrupt();
        try {
            login(user, password, "a");
            return false;
        } catch (AuthenticationFailure failure) {
            assertThat(failure.kind(), is(AuthenticationFailure.Kind.UNAVAILABLE));
            return true;
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void anAddressThatGuessesHasToWaitWhileOthersLogIn() throws AuthenticationFailure {
        users.set("ann", "first");
        for (int i = 0; i < 10; i++) {
            assertThat(failure("ann", "guess" + i, "a").kind(), is(AuthenticationFailure.Kind.REJECTED));
        }
        assertThat(failure("ann", "first", "a").kind(), is(AuthenticationFailure.Kind.THROTTLED));
        login("ann", "first", "b");
        assertThat(
                "not from the cache either",
                failure("ann", "first", "a").kind(),
                is(AuthenticationFailure.Kind.THROTTLED));
        users.set("bob", "second");
        login("bob", "second", "a");
        assertThat(failure("ann", "guess", "a").kind(), is(AuthenticationFailure.Kind.THROTTLED));
        clock.advanceMs(TimeUnit.MINUTES.toMillis(1));
        assertThat(failure("ann", "guess", "a").kind(), is(AuthenticationFailure.Kind.REJECTED));
    }

    @Test
    void nobodyLogsInAsAUserThatDoesNotExist() {
        failure("bob", "", "a");
        failure("", "", "a");
    }
}
