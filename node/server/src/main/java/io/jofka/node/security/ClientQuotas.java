package io.jofka.node.security;

import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.QuotaTable;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TokenBucket;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Measures what clients use on this node, and says how long they have to wait to keep to the quotas of the cluster.
 * Thread-safe.
 */
public final class ClientQuotas {
    /** Apache Kafka measures rates over the same time. */
    private static final int BURST_SECONDS = 10;

    private static final int MAX_BUCKETS = 100_000;
    private static final long CLEANUP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<QuotaTable> quotas;
    private final Clock clock;
    private final Map<QuotaKey, Delays> delays = new EnumMap<>(QuotaKey.class);

    /** Guarded by itself. */
    private final Map<Group, Bucket> buckets = new HashMap<>();

    private long cleanedNanos;

    /** Clients that share a rate. */
    private record Group(QuotaKey key, String user, String clientId) {
        private static final int MAX_NAME = 64;

        Group {
            user = bounded(user);
            clientId = bounded(clientId);
        }

        private static String bounded(String name) {
            return name.length() <= MAX_NAME
                    ? name
                    : UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                            .toString();
        }
    }

    private record Bucket(TokenBucket tokens, double rate) {}

    private static final class Delays {
        private final LongAdder count = new LongAdder();
        private final LongAdder nanos = new LongAdder();
    }

    public ClientQuotas(Supplier<QuotaTable> quotas, Clock clock, MeterRegistry metrics) {
        this.quotas = quotas;
        this.clock = clock;
        this.cleanedNanos = clock.nanos();
        for (QuotaKey key : QuotaKey.values()) {
            Delays each = new Delays();
            delays.put(key, each);
            FunctionTimer.builder(
                            "jofka.quota.throttle.time",
                            each,
                            d -> d.count.sum(),
                            d -> d.nanos.sum(),
                            TimeUnit.NANOSECONDS)
                    .description("Requests over a quota, and how long their clients had to wait")
                    .tag("quota", key.text())
                    .register(metrics);
        }
    }

    /** Whether there are any quotas; if not, nothing needs to be measured. */
    public boolean isActive() {
        return !quotas.get().isEmpty();
    }

    /** Counts what a request has used. Returns how long the client has to wait before the next one, in nanoseconds. */
    public long use(QuotaKey key, String user, String clientId, double amount) {
        return quotas.get()
                .limit(key, user, clientId)
                .map(limit -> use(
                        new Group(key, limit.perUser() ? user : "", limit.perClientId() ? clientId : ""),
                        limit.rate(),
                        amount))
                .orElse(0L);
    }

    /** How long a client has to wait because of earlier requests, in nanoseconds. */
    public long delayNanos(QuotaKey key, String user, String clientId) {
        return use(key, user, clientId, 0);
    }

    /** How much a client may use in one burst; infinite without a quota. */
    public double burst(QuotaKey key, String user, String clientId) {
        return quotas.get()
                .limit(key, user, clientId)
                .map(limit -> limit.rate() * BURST_SECONDS)
                .orElse(Double.POSITIVE_INFINITY);
    }

    /**
     * Counts a new connection from an IP address. If the address has opened too many, returns how long it has to wait,
     * and does not count the connection.
     */
    public long connect(String ip) {
        QuotaKey key = QuotaKey.CONNECTION_CREATION_RATE;
        return quotas.get()
                .limit(key, ip)
                .map(rate -> {
                    Group group = new Group(key, ip, "");
                    long delay = use(group, rate, 0);
                    if (delay == 0) {
                        use(group, rate, 1);
                    } else {
                        count(key, delay);
                    }
                    return delay;
                })
                .orElse(0L);
    }

    private long use(Group group, double rate, double amount) {
        long delay;
        synchronized (buckets) {
            long now = clock.nanos();
            TokenBucket tokens = bucket(group, rate, now);
            tokens.use(amount, rate, now);
            delay = tokens.delayNanos(rate, now);
        }
        if (delay > 0 && amount > 0 && group.key() != QuotaKey.CONNECTION_CREATION_RATE) {
            count(group.key(), delay);
        }
        return delay;
    }

    /** If there are too many clients, new ones are not remembered. */
    private TokenBucket bucket(Group group, double rate, long now) {
        Bucket known = buckets.get(group);
        if (known != null && known.rate() == rate) {
            return known.tokens();
        }
        if (buckets.size() >= MAX_BUCKETS && now - cleanedNanos > CLEANUP_NANOS) {
            cleanedNanos = now;
            buckets.values().removeIf(bucket -> bucket.tokens().isFull(bucket.rate(), now));
        }
        TokenBucket tokens = known == null ? new TokenBucket(BURST_SECONDS, rate, now) : known.tokens();
        if (known != null || buckets.size() < MAX_BUCKETS) {
            buckets.put(group, new Bucket(tokens, rate));
        }
        return tokens;
    }

    private void count(QuotaKey key, long delayNanos) {
        Delays each = delays.get(key);
        if (each != null) {
            each.count.increment();
            each.nanos.add(delayNanos);
        }
    }
}
