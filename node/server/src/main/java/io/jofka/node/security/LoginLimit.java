package io.jofka.node.security;

import io.jofka.api.VisibleText;
import io.jofka.node.access.AuthenticationFailure;
import io.jofka.node.access.UserTable;
import io.jofka.node.common.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the guessing of passwords, for all mechanisms. Failures count for each user at an address, and with a much
 * higher limit for the address, so that one client with an old password does not lock out its neighbours. A user who has logged in from the address before passes both limits, up to a third one. Thread-safe.
 */
final class LoginLimit {
    private static final int PER_USER = 10;
    private static final int PER_KNOWN_USER = 100;
    private static final int PER_ADDRESS = 200;
    private static final int MAX_ENTRIES = 20_000;
    private static final Duration WINDOW = Duration.ofMinutes(1);

    private final ExpiringCache<Source, AtomicInteger> ofUsers;
    private final ExpiringCache<String, AtomicInteger> ofAddresses;
    private final ExpiringCache<Source, Boolean> known;

    private record Source(String user, String address) {
        Source {
            user = VisibleText.shortened(user, UserTable.MAX_NAME);
        }
    }

    LoginLimit(Clock clock) {
        ofUsers = new ExpiringCache<>(clock, WINDOW, MAX_ENTRIES);
        ofAddresses = new ExpiringCache<>(clock, WINDOW, MAX_ENTRIES);
        known = new ExpiringCache<>(clock, Duration.ofDays(1), MAX_ENTRIES);
    }

    /** Refuses an attempt whose password need not be checked. */
    synchronized void admit(String user, String address) throws AuthenticationFailure {
        Source source = new Source(user, address);
        if (known.get(source).isPresent() ? count(ofUsers, source) >= PER_KNOWN_USER : isReached(source)) {
            throw rejection(address);
        }
    }

    /**
     * Counts the result of a check. Throws if the caller must not learn it: attempts that were admitted at the same
     * time count one after another.
     */
    synchronized void recordAttempt(String user, String address, boolean isRight) throws AuthenticationFailure {
        admit(user, address);
        Source source = new Source(user, address);
        if (isRight) {
            known.put(source, true);
            return;
        }
        boolean wasReached = isReached(source);
        ofUsers.getOrPut(source, new AtomicInteger()).incrementAndGet();
        if (wasReached) {
            throw rejection(address);
        }
        ofAddresses.getOrPut(address, new AtomicInteger()).incrementAndGet();
    }

    private boolean isReached(Source source) {
        return count(ofUsers, source) >= PER_USER || count(ofAddresses, source.address()) >= PER_ADDRESS;
    }

    private static <K> int count(ExpiringCache<K, AtomicInteger> failures, K key) {
        return failures.get(key).map(AtomicInteger::get).orElse(0);
    }

    private static AuthenticationFailure rejection(String address) {
        return new AuthenticationFailure(
                "too many failed logins from " + address, AuthenticationFailure.Kind.THROTTLED);
    }
}
