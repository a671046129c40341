package io.jofka.node.records.idempotency;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides how to handle a request with a key, by the records of that key. Pure: no clock, no threads, no I/O.
 *
 * <p>In the topic, a key is <i>absent</i>, <i>started</i> or <i>done</i>; it may also be <i>running</i> in this process.
 * A start is stored durably before the first append of the request: after a crash the same producer and sequences are
 * used again, and the log recognizes the batches it already has.
 *
 * <pre>
 *            | absent | started, running | started, not running | done
 * same body  | START  | RUNNING          | RESUME               | REPLAY
 * other body | START  | REUSED           | REUSED               | REUSED
 * </pre>
 *
 * <p>Several nodes may record a start of the same key, since they do not coordinate. The first start in the topic counts
 * for all of them, and with it the producer.
 *
 * <p>A key that is running but not yet recorded is RUNNING, whatever the body. Entries older than the expiry time are absent.
 */
final class IdempotencyMachine {
    private final long expiryMs;
    private final Set<IdempotencyKey> inFlight = new HashSet<>();

    IdempotencyMachine(long expiryMs) {
        this.expiryMs = expiryMs;
    }

    /** How to handle a request. */
    sealed interface Decision {
        /** New: record the start, then carry out the request. The key is running now. */
        record Start() implements Decision {}

        /** Started before and not finished: carry it out again as the entry says. The key is running now. */
        record Resume(KeyEntry entry) implements Decision {}

        record Replay(KeyEntry entry) implements Decision {}

        record Running() implements Decision {}

        record Reused() implements Decision {}

        /** The shard already remembers the maximum number of keys. */
        record Full() implements Decision {}
    }

    /** The effective entry among a key's records in log order: the first start or its end, until that expires. */
    Optional<KeyEntry> effectiveEntry(List<KeyEntry> records) {
        KeyEntry known = null;
        for (KeyEntry entry : records) {
            if (known == null || isExpired(known, entry.timeMs()) || (known.hasProducerOf(entry) && !known.done())) {
                known = entry;
            }
        }
        return Optional.ofNullable(known);
    }

    Decision decide(IdempotencyKey key, byte[] digest, Optional<KeyEntry> stored, long nowMs, boolean isFull) {
        KeyEntry entry = stored.filter(one -> !isExpired(one, nowMs)).orElse(null);
        if (entry == null) {
            if (inFlight.contains(key)) {
                return new Decision.Running();
            }
            if (isFull) {
                return new Decision.Full();
            }
            inFlight.add(key);
            return new Decision.Start();
        }
        if (!entry.hasDigest(digest)) {
            return new Decision.Reused();
        }
        if (entry.done()) {
            return new Decision.Replay(entry);
        }
        return inFlight.add(key) ? new Decision.Resume(entry) : new Decision.Running();
    }

    /** Decides again once {@code own} is among the records that {@code stored} comes from. The key stays running. */
    static Decision confirm(KeyEntry own, Optional<KeyEntry> stored) {
        KeyEntry first = stored.orElse(own);
        if (!first.hasDigest(own.digest())) {
            return new Decision.Reused();
        }
        if (first.done()) {
            return new Decision.Replay(first);
        }
        return first.hasProducerOf(own) ? new Decision.Start() : new Decision.Resume(first);
    }

    /** The key is no longer running, whatever the outcome. */
    void release(IdempotencyKey key) {
        inFlight.remove(key);
    }

    private boolean isExpired(KeyEntry entry, long nowMs) {
        return nowMs - entry.timeMs() > expiryMs;
    }
}
