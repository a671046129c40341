package io.jofka.node.records.idempotency;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.RecordReplay;
import io.jofka.node.broker.RecordReplay.Read;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.records.idempotency.IdempotencyMachine.Decision;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one shard on this node: an index of a prefix of the shard's committed log. A start that this node appended
 * is confirmed once everything before it is read, since other nodes append to the same shard. Thread-safe; one caller
 * reads at a time.
 */
final class KeyShard {
    private final TopicPartition partition;
    private final RecordReplay log;
    private final IdempotencyConfig config;
    private final long maxKeys;
    private final MemoryBudget.Account memory;
    private final AtomicLong chargedBytes = new AtomicLong();
    private final ReentrantLock lock = new ReentrantLock(true);
    /** Synchronized on itself, so that a release never waits for a read. */
    private final IdempotencyMachine machine;

    /** This and all fields below are guarded by the lock. */
    private KeyIndex index;

    private int loadedEpoch = -1;
    private long nextOffset;
    /** The last record that was indexed. */
    private @Nullable Stored newest;

    record Stored(long offset, IdempotencyKey key, KeyEntry entry) {
        static Optional<Stored> of(LogRecord record) {
            ByteBuffer key = record.key();
            ByteBuffer value = record.value();
            if (key == null || value == null) {
                return Optional.empty();
            }
            String text = StandardCharsets.UTF_8.decode(key.duplicate()).toString();
            return KeyEntry.decode(value)
                    .map(entry -> new Stored(record.offset(), new IdempotencyKey(entry.principal(), text), entry));
        }
    }

    /** No decision is possible now. */
    static final class Unavailable extends Exception {
        private static final long serialVersionUID = 1;

        final Fault fault;

        Unavailable(Fault fault, String detail) {
            super(detail, null, false, false);
            this.fault = fault;
        }

        Unavailable(String cause) {
            this(Fault.COORDINATOR_NOT_AVAILABLE, "The idempotency keys cannot be read: " + cause + ".");
        }
    }

    KeyShard(
            TopicPartition partition,
            RecordReplay log,
            IdempotencyConfig config,
            long maxKeys,
            MemoryBudget.Account memory) {
        this.memory = memory;
        this.partition = partition;
        this.log = log;
        this.config = config;
        this.maxKeys = maxKeys;
        this.machine = new IdempotencyMachine(config.expiryMs());
        this.index = new KeyIndex(config.expiryMs());
    }

    /** Call it when the shard is no longer used. */
    void releaseMemory() {
        charge(0);
    }

    private void charge(long bytes) {
        memory.add(bytes - chargedBytes.getAndSet(bytes));
    }

    private void lock() throws Unavailable, InterruptedException {
        if (lock.getQueueLength() >= config.queueLength()) {
            throw new Unavailable(Fault.OVERLOADED, "Too many requests with idempotency keys are waiting.");
        }
        if (!lock.tryLock(config.timeoutMs(), TimeUnit.MILLISECONDS)) {
            throw new Unavailable("they are still being loaded");
        }
    }

    /** @param epoch leader epoch of the shard */
    Decision decide(IdempotencyKey key, byte[] digest, long nowMs, int epoch) throws Unavailable, InterruptedException {
        lock();
        try {
            if (epoch > loadedEpoch) {
                load();
                loadedEpoch = epoch;
            }
            index.expire(nowMs);
            charge((long) IdempotencyConfig.KEY_BYTES * index.keys());
            Optional<KeyEntry> stored = find(key, digest);
            if (stored.isPresent() && !stored.get().done()) {
                catchUp();
                stored = find(key, digest);
            }
            synchronized (machine) {
                return machine.decide(key, digest, stored, nowMs, index.keys() >= maxKeys || memory.available() < 0);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Decides how to handle a request whose start was appended at the offset. */
    Decision confirm(IdempotencyKey key, KeyEntry own, long offset) throws Unavailable, InterruptedException {
        lock();
        try {
            if (nextOffset <= offset) {
                catchUp();
            }
            if (nextOffset <= offset) {
                throw new Unavailable("the high watermark has not reached the request's record yet");
            }
            // the usual case needs no further read: the start is the only record of its key
            return index.offsets(key, own.digest()).equals(List.of(offset))
                    ? new Decision.Start()
                    : IdempotencyMachine.confirm(own, find(key, own.digest()));
        } finally {
            lock.unlock();
        }
    }

    Optional<KeyEntry> lookUp(IdempotencyKey key, byte[] digest) throws Unavailable, InterruptedException {
        lock();
        try {
            load();
            return find(key, digest);
        } finally {
            lock.unlock();
        }
    }

    void release(IdempotencyKey key) {
        synchronized (machine) {
            machine.release(key);
        }
    }

    /** Starts again if an unclean election has removed records that are indexed. */
    private void load() throws Unavailable {
        Stored last = newest;
        if (last != null
                && read(last.offset())
                        .filter(now ->
                                now.key().equals(last.key()) && now.entry().hasProducerOf(last.entry()))
                        .isEmpty()) {
            index = new KeyIndex(config.expiryMs());
            nextOffset = 0;
            newest = null;
        }
        catchUp();
    }

    private void catchUp() throws Unavailable {
        Read read = log.read(partition, nextOffset, 0, record -> {
            if (record.offset() >= nextOffset) {
                Stored.of(record).ifPresent(one -> {
                    index.add(
                            one.key().hash(one.entry().digest()),
                            one.offset(),
                            one.entry().timeMs(),
                            !one.entry().done());
                    newest = one;
                });
                nextOffset = record.offset() + 1;
            }
        });
        if (read instanceof Read.Failed(String detail)) {
            throw new Unavailable(detail);
        }
    }

    private Optional<KeyEntry> find(IdempotencyKey key, byte[] digest) throws Unavailable {
        List<KeyEntry> records = new ArrayList<>();
        for (long offset : index.offsets(key, digest)) {
            read(offset)
                    .filter(one -> one.key().text().equals(key.text()) && key.isSharedWith(one.entry(), digest))
                    .ifPresent(one -> records.add(one.entry()));
        }
        return machine.effectiveEntry(records);
    }

    private Optional<Stored> read(long offset) throws Unavailable {
        List<Stored> found = new ArrayList<>(1);
        if (log.readOne(partition, offset, record -> Stored.of(record).ifPresent(found::add))
                instanceof Read.Failed(String detail)) {
            throw new Unavailable(detail);
        }
        return found.stream().findFirst();
    }
}
