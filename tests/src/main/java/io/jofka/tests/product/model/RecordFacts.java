package io.jofka.tests.product.model;

import org.jspecify.annotations.Nullable;

/** What is known about one record that a client has sent. */
public final class RecordFacts {
    private final String id;
    private final @Nullable String key;
    private final @Nullable String value;
    private final long timestampMs;
    final TransactionFacts transaction;
    Certainty stored = Certainty.OPEN;
    int partition = -1;
    long offset = -1;
    /** It was not written before this time, whatever its timestamp says. */
    long sentMs;

    /** It was written by this time, as far as a client knows. */
    long writtenMs;

    boolean mayBeExpired;
    boolean mayBeCompacted;
    boolean isTruncated;

    /** @param value null for a tombstone */
    public RecordFacts(
            String id, @Nullable String key, @Nullable String value, long timestampMs, TransactionFacts transaction) {
        this.id = id;
        this.key = key;
        this.value = value;
        this.timestampMs = timestampMs;
        this.transaction = transaction;
    }

    RecordFacts copy(TransactionFacts of) {
        RecordFacts copy = new RecordFacts(id, key, value, timestampMs, of);
        copy.stored = stored;
        copy.partition = partition;
        copy.offset = offset;
        copy.sentMs = sentMs;
        copy.writtenMs = writtenMs;
        copy.mayBeExpired = mayBeExpired;
        copy.mayBeCompacted = mayBeCompacted;
        copy.isTruncated = isTruncated;
        return copy;
    }

    public String id() {
        return id;
    }

    public @Nullable String key() {
        return key;
    }

    public @Nullable String value() {
        return value;
    }

    public long timestampMs() {
        return timestampMs;
    }

    public int partition() {
        return partition;
    }

    public long offset() {
        return offset;
    }

    boolean isCommitted() {
        return stored == Certainty.CERTAIN && transaction.isCommitted();
    }

    boolean mayBeCommitted() {
        return stored != Certainty.IMPOSSIBLE && transaction.mayBeCommitted();
    }

    boolean mayBeDeleted() {
        return mayBeExpired || mayBeCompacted || isTruncated;
    }

    boolean mustExist() {
        return isCommitted() && !mayBeDeleted();
    }

    boolean isBefore(RecordFacts other) {
        return offset >= 0 && partition == other.partition && offset < other.offset;
    }

    boolean mayBeBefore(RecordFacts other) {
        return this != other && (offset < 0 || other.offset < 0 || isBefore(other));
    }

    @Override
    public String toString() {
        return id
                + (key == null ? "" : " with the key " + key)
                + (offset < 0 ? "" : " at offset " + offset + " of partition " + partition);
    }
}
