package io.jofka.sdk.listen;

import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.consume.PartitionName;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Consecutive records of one partition that a handler thread has taken. It counts them as handled without a lock. */
public final class Turn {
    private final List<FetchedRecord> records;
    private final int earlierFailures;
    private final int earlierPauses;
    /** The number of handled records; its complement while the turn is cancelled. */
    private final AtomicInteger handled = new AtomicInteger();

    private volatile boolean isAskedToEnd;
    private volatile boolean isStopped;

    Turn(List<FetchedRecord> records, int earlierFailures, int earlierPauses) {
        this.records = records;
        this.earlierFailures = earlierFailures;
        this.earlierPauses = earlierPauses;
    }

    public PartitionName partition() {
        return records.getFirst().partition();
    }

    public List<FetchedRecord> records() {
        return records;
    }

    /** The number of records that are handled, which is the index of the current one. */
    public int handled() {
        int count = handled.get();
        return count < 0 ? ~count : count;
    }

    /** The failed attempts of the current record in earlier turns. */
    public int failures() {
        return handled() == 0 ? earlierFailures : 0;
    }

    /** How often the current record has waited for a retry. */
    public int pauses() {
        return handled() == 0 ? earlierPauses : 0;
    }

    /** Whether the thread should start the record with this index. */
    public boolean mayStart(int index) {
        return index < records.size() && !isStopped && (index == 0 || !isAskedToEnd);
    }

    /** Counts the record with this index as handled. Returns false instead if the turn was cancelled first. */
    public boolean advance(int index) {
        return handled.compareAndSet(index, index + 1);
    }

    public boolean isCancelled() {
        return handled.get() < 0;
    }

    /** Whether the partition is being given up. */
    public boolean isStopped() {
        return isStopped;
    }

    /** Lets other partitions have the thread after the current record. */
    void askToEnd() {
        isAskedToEnd = true;
    }

    void stop() {
        isStopped = true;
    }

    /** Keeps the record with this index from counting as handled. Returns false if it does already. */
    boolean cancel(int index) {
        return handled.compareAndSet(index, ~index);
    }

    /** Cancels whichever record is the current one. */
    void cancel() {
        handled.updateAndGet(count -> count < 0 ? count : ~count);
    }

    void resume() {
        handled.set(handled());
    }
}
