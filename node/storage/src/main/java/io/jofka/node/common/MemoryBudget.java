package io.jofka.node.common;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Divides 74 % of the heap among the parts of a node that clients can fill. The rest is for metadata and garbage.
 *
 * <p>Each part has a guaranteed share, so that a full queue cannot starve the requests that would empty it. Beyond that share, it
 * borrows from a common pool. Caches borrow only what no other part needs, and evict entries to give it back. Thread-safe.
 */
public final class MemoryBudget {
    private static final int TOTAL_PER_MILLE = 740;
    /** Queues and keys keep their memory for days, so they leave this much of the pool to requests. */
    private static final int POOL_FOR_REQUESTS_PER_MILLE = 120;

    private static final int SMALL_REQUEST_OVERDRAFT_PER_MILLE = 20;

    /** The objects of a node without any load, which are a large part of a small heap. */
    private static final long BASE_BYTES = 60 << 20;

    /** The guaranteed and the maximum share of the heap, in thousandths. */
    public enum Part {
        REST_REQUESTS(140, TOTAL_PER_MILLE),
        REST_CONNECTIONS(40, 300),
        /** Those that are too large for the pooled buffers outside the heap. */
        KAFKA_REQUESTS(10, TOTAL_PER_MILLE),
        PEER_REQUESTS(20, TOTAL_PER_MILLE),
        /** Compressed batches of producers, while the leader validates them. */
        DECOMPRESSION(10, 380),
        /** Records from the object store that clients have not read yet. */
        REMOTE_RESPONSES(10, 125),
        QUEUES(30, 290),
        IDEMPOTENCY_KEYS(20, 250),
        COMPACTION(10, 250),
        /** Never borrows, so its use is not counted. */
        FETCH_SESSIONS(20, 20),
        SCHEMA_CACHE(20, 125),
        REMOTE_CACHE(20, 167),
        INDEX_CACHE(10, 250);

        private final int guaranteed;
        private final int max;

        Part(int guaranteed, int max) {
            this.guaranteed = guaranteed;
            this.max = max;
        }

        private boolean isLongLived() {
            return this == QUEUES || this == IDEMPOTENCY_KEYS;
        }

        private boolean isCache() {
            return this == SCHEMA_CACHE || this == REMOTE_CACHE || this == INDEX_CACHE;
        }
    }

    private final long heapBytes;
    private final long poolBytes;
    private final long ceilingBytes;
    private final Map<Part, Account> accounts = new EnumMap<>(Part.class);
    private final List<Runnable> evictions = new CopyOnWriteArrayList<>();

    public MemoryBudget(long heapBytes) {
        this(heapBytes, heapBytes);
    }

    /** @param ceilingBytes no part borrows while all of them together use this much */
    MemoryBudget(long heapBytes, long ceilingBytes) {
        this.ceilingBytes = ceilingBytes;
        this.heapBytes = heapBytes;
        long pool = share(TOTAL_PER_MILLE);
        for (Part part : Part.values()) {
            accounts.put(part, new Account(part));
            pool -= share(part.guaranteed);
        }
        this.poolBytes = pool;
    }

    /** A new budget for the maximum heap of this JVM. */
    public static MemoryBudget ofHeap() {
        long heap = Runtime.getRuntime().maxMemory();
        return new MemoryBudget(heap, Math.max(heap * 55 / 100, heap * 80 / 100 - BASE_BYTES));
    }

    public long heapBytes() {
        return heapBytes;
    }

    public Account account(Part part) {
        return Objects.requireNonNull(accounts.get(part));
    }

    public void registerMetrics(MeterRegistry metrics) {
        accounts.forEach((part, account) -> {
            if (part != Part.FETCH_SESSIONS) {
                Gauge.builder("jofka.memory.used.bytes", account::used)
                        .description("Heap that a part of the memory budget uses")
                        .tag("part", part.name().toLowerCase(Locale.ROOT))
                        .register(metrics);
            }
        });
    }

    private long share(int perMille) {
        return heapBytes * perMille / 1_000;
    }

    /** What all accounts except one have taken from the pool. */
    private long borrowedByOthers(Account except, Predicate<Part> isCounted) {
        long sum = 0;
        for (Account other : accounts.values()) {
            if (other != except && isCounted.test(other.part)) {
                sum += Math.max(0, other.used() - other.guaranteedBytes);
            }
        }
        return sum;
    }

    /** The memory of one part. */
    public final class Account {
        private final AtomicLong used = new AtomicLong();
        private final Part part;
        private final long guaranteedBytes;
        private final long maxBytes;

        private Account(Part part) {
            this.part = part;
            this.guaranteedBytes = share(part.guaranteed);
            this.maxBytes = share(part.max);
        }

        public long used() {
            return used.get();
        }

        public long maxBytes() {
            return maxBytes;
        }

        /** How many more bytes the part may take now; negative if it has too many. */
        public long available() {
            return allowance() - used();
        }

        private long borrowable(Predicate<Part> isCounted) {
            long belowCeiling = ceilingBytes - guaranteedBytes;
            for (Account other : accounts.values()) {
                if (other != this) {
                    belowCeiling -=
                            isCounted.test(other.part) ? other.used() : Math.min(other.used(), other.guaranteedBytes);
                }
            }
            return Math.min(belowCeiling, poolBytes - borrowedByOthers(this, isCounted));
        }

        private long allowance() {
            long pool = borrowable(other -> part.isCache() || !other.isCache());
            if (part.isLongLived()) {
                pool = Math.min(
                        pool,
                        poolBytes - share(POOL_FOR_REQUESTS_PER_MILLE) - borrowedByOthers(this, Part::isLongLived));
            }
            return Math.min(maxBytes, guaranteedBytes + Math.max(0, pool));
        }

        /** Counts the bytes if they are available. The caller then has to {@link #release} them. */
        public boolean tryReserve(long bytes) {
            return tryReserve(bytes, 0);
        }

        /** Like {@link #tryReserve(long)}, but may overdraw the account a little, so that large requests cannot shut out small ones. */
        public boolean tryReserveSmall(long bytes) {
            return tryReserve(bytes, share(SMALL_REQUEST_OVERDRAFT_PER_MILLE));
        }

        private boolean tryReserve(long bytes, long overdraft) {
            long now = used.addAndGet(bytes);
            if (now > guaranteedBytes && now > allowance() + overdraft) {
                used.addAndGet(-bytes);
                return false;
            }
            evictCachesIfNeeded(now);
            return true;
        }

        /** Counts memory that is already in use, even beyond the limit. A negative number releases it. */
        public void add(long bytes) {
            long now = used.addAndGet(bytes);
            if (bytes > 0) {
                evictCachesIfNeeded(now);
            }
        }

        public void release(long bytes) {
            add(-bytes);
        }

        /** @param eviction shrinks a cache while {@link #available} is negative. Any thread may run it, so it must not wait for I/O. */
        public void onPressure(Runnable eviction) {
            evictions.add(eviction);
        }

        /** A cache never evicts another one, because it calls with its own lock held. */
        private void evictCachesIfNeeded(long usedBytes) {
            if (!part.isCache() && usedBytes > guaranteedBytes && usedBytes - guaranteedBytes > borrowable(_ -> true)) {
                evictions.forEach(Runnable::run);
            }
        }
    }
}
