package io.jofka.node.security;

import com.google.common.cache.Cache;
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

    private final Cache<Source, AtomicInteger> ofUsers;
    private final Cache<String, AtomicInteger> ofAddresses;
    private final Cache<Source, Boolean> known;

    private record Source(String user, String address) {
        Source {
            user = VisibleText.shortened(user, UserTable.MAX_NAME);
        }
    }

    LoginLimit(Clock clock) {
        ofUsers = Caches.expiring(clock, WINDOW, MAX_ENTRIES);
        ofAddresses = Caches.expiring(clock, WINDOW, MAX_ENTRIES);
        known = Caches.expiring(clock, Duration.ofDays(1), MAX_ENTRIES);
    }

    /** Refuses an attempt whose password need not be checked. */
    synchronized void admit(String user, String address) throws AuthenticationFailure {
        Source source = new Source(user, address);
        if (known.getIfPresent(source) != null ? count(ofUsers, source) >= PER_KNOWN_USER : isReached(source)) {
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
        increment(ofUsers, source);
        if (wasReached) {
            throw rejection(address);
        }
        increment(ofAddresses, address);
    }

    private boolean isReached(Source source) {
        return count(ofUsers, source) >= PER_USER || count(ofAddresses, source.address()) >= PER_ADDRESS;
    }

    private static <K> int count(Cache<K, AtomicInteger> failures, K key) {
        AtomicInteger count = failures.getIfPresent(key);
        return count == null ? 0 : count.get();
    }

    /** The window begins with the first failure. Writing the entry again would extend it. */
    private static <K> void increment(Cache<K, AtomicInteger> failures, K key) {
        AtomicInteger count = failures.asMap().putIfAbsent(key, new AtomicInteger(1));
        if (count != null) {
            count.incrementAndGet();
        }
    }

    private static AuthenticationFailure rejection(String address) {
        return new AuthenticationFailure(
                "too many failed logins from " + address, AuthenticationFailure.Kind.THROTTLED);
    }
}
