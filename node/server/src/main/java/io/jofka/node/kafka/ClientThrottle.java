package io.jofka.node.kafka;

import io.jofka.node.access.QuotaKey;
import io.jofka.node.common.Clock;
import io.jofka.node.security.ClientQuotas;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Keeps a client to its quotas: the response says how long the client has to wait, and its connection is not read for
 * that time (KIP-219). Call only on the connection's reader, unless a method says otherwise.
 */
public final class ClientThrottle {
    /** A changed quota takes effect after this time, also for clients that wait. */
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Nanoseconds in one percent of a second. */
    private static final double PERCENT_NANOS = 1e7;

    private final ClientQuotas quotas;
    private final Clock clock;
    private final Supplier<String> user;

    private boolean measuring;
    private long workSinceNanos;
    private String clientId = "";
    private QuotaKey exceeded = QuotaKey.REQUEST_PERCENTAGE;
    private long delayNanos;

    /** @param user the name of the user; callable from any thread */
    ClientThrottle(ClientQuotas quotas, Clock clock, Supplier<String> user) {
        this.quotas = quotas;
        this.clock = clock;
        this.user = user;
    }

    /** Call before a request is handled. What comes before the login is not measured. */
    void begin(String client, boolean loggedIn) {
        measuring = quotas.isActive() && loggedIn;
        if (measuring) {
            clientId = client;
            delayNanos = 0;
            workSinceNanos = clock.nanos();
        }
    }

    /** The error for a request that changes topics, if the client has changed too many partitions (KIP-599). */
    Errors admit(ApiKeys api, short version) {
        boolean changes =
                api == ApiKeys.CREATE_TOPICS || api == ApiKeys.DELETE_TOPICS || api == ApiKeys.CREATE_PARTITIONS;
        if (!measuring || !changes) {
            return Errors.NONE;
        }
        recordUsage(QuotaKey.CONTROLLER_MUTATION_RATE, 0);
        return delayNanos > 0 && knowsQuotaErrors(api, version) ? Errors.THROTTLING_QUOTA_EXCEEDED : Errors.NONE;
    }

    /** Clients that send older versions are only slowed down. */
    private static boolean knowsQuotaErrors(ApiKeys api, short version) {
        return version
                >= switch (api) {
                    case CREATE_TOPICS -> 6;
                    case DELETE_TOPICS -> 5;
                    default -> 3;
                };
    }

    /** Excludes a wait from the processing time. */
    <T> T runUnmetered(Supplier<T> wait) {
        if (!measuring) {
            return wait.get();
        }
        long sinceNanos = clock.nanos();
        T result = wait.get();
        workSinceNanos += clock.nanos() - sinceNanos;
        return result;
    }

    /** Counts what a request has used, and returns the reply with the time that the client has to wait. */
    HandlerReply end(ApiKeys api, int requestBytes, HandlerReply reply) {
        if (!measuring) {
            return reply;
        }
        recordUsage(QuotaKey.REQUEST_PERCENTAGE, (clock.nanos() - workSinceNanos) / PERCENT_NANOS);
        if (api == ApiKeys.PRODUCE) {
            recordUsage(QuotaKey.PRODUCER_BYTE_RATE, requestBytes);
        }
        if (reply instanceof HandlerReply.WithSlices(var _, var slices)) {
            long bytes = 0;
            for (SliceRecords slice : slices) {
                bytes += slice.sizeInBytes();
            }
            recordUsage(QuotaKey.CONSUMER_BYTE_RATE, (double) bytes);
        }
        return delayNanos == 0
                ? reply
                : ThrottleTime.applyTo(
                        reply, (int) Math.min(Integer.MAX_VALUE, 1 + TimeUnit.NANOSECONDS.toMillis(delayNanos)));
    }

    private void recordUsage(QuotaKey key, double amount) {
        long delay = quotas.use(key, user.get(), clientId, amount);
        if (delay > delayNanos) {
            delayNanos = delay;
            exceeded = key;
        }
    }

    /** Whether the client has to wait before its next request. */
    boolean isThrottled() {
        return measuring && delayNanos > 0;
    }

    /** Waits as long as the last response said, or until the quota allows more. An interrupt ends the wait. */
    void pause(BooleanSupplier isOpen) {
        long end = clock.nanos() + delayNanos;
        delayNanos = 0;
        for (long left = end - clock.nanos();
                left > 0
                        && isOpen.getAsBoolean()
                        && !Thread.currentThread().isInterrupted()
                        && quotas.delayNanos(exceeded, user.get(), clientId) > 0;
                left = end - clock.nanos()) {
            LockSupport.parkNanos(Math.min(left, STEP_NANOS));
        }
    }

    /** Limits a fetch, so that one response does not exceed the quota for a long time. */
    public int maxFetchBytes(int bytes) {
        return measuring
                ? (int) Math.min(bytes, quotas.burst(QuotaKey.CONSUMER_BYTE_RATE, user.get(), clientId))
                : bytes;
    }

    /** Counts partitions that a client has created or deleted. Callable from any thread. */
    public void changedPartitions(String client, int partitions) {
        if (quotas.isActive()) {
            long _ = quotas.use(QuotaKey.CONTROLLER_MUTATION_RATE, user.get(), client, partitions);
        }
    }
}
