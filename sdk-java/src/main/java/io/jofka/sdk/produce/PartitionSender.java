package io.jofka.sdk.produce;

import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.runtime.Threads;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the records of one partition, on a virtual thread that runs while there are any. Callbacks run on another
 * thread, in the order of the records, so that they do not delay the next batch. Thread-safe.
 */
final class PartitionSender implements Runnable {
    private final String topic;
    private final int partition;
    private final Sender sender;
    private final BufferSpace space;
    private final CallbackQueue callbacks = new CallbackQueue();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Condition progress = lock.newCondition();
    /** This and all fields below are guarded by the lock. */
    private final PartitionQueue queue;

    private @Nullable Thread runner;
    private boolean isClosed;
    /** Number of records appended, and of those whose callbacks have run. */
    private long appended;

    private long settled;
    /** Written with the lock held, read without it. */
    private volatile boolean isOpen;

    PartitionSender(String topic, int partition, ProduceSettings settings, Sender sender, BufferSpace space) {
        this.topic = topic;
        this.partition = partition;
        this.sender = sender;
        this.space = space;
        this.queue = new PartitionQueue(settings, System.nanoTime());
    }

    void append(PendingRecord record) {
        lock.lock();
        try {
            if (isClosed) {
                throw new IllegalStateException("the producer is closed");
            }
            boolean startedBatch = queue.append(record, System.nanoTime());
            appended++;
            isOpen = true;
            if (runner == null) {
                runner = Threads.virtual("jofka-lane", this);
                runner.start();
            } else if (startedBatch) {
                changed.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Whether the next record may join a batch that is not sent yet. Read without the lock, so it may be outdated. */
    boolean isOpen() {
        return isOpen;
    }

    @Override
    public void run() {
        try {
            while (awaitWork()) {
                sender.acquirePermit();
                try {
                    sendNext();
                } finally {
                    sender.releasePermit();
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until there is a batch to send; returns false if nothing is left. */
    private boolean awaitWork() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long wait = queue.waitNanos(System.nanoTime());
            while (wait > 0) {
                if (wait == PartitionQueue.NOTHING) {
                    runner = null;
                    return false;
                }
                changed.awaitNanos(wait);
                wait = queue.waitNanos(System.nanoTime());
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void sendNext() {
        PendingBatch batch;
        lock.lock();
        try {
            batch = queue.take(System.nanoTime());
            isOpen = queue.isOpen();
        } finally {
            lock.unlock();
        }
        if (batch == null) {
            return;
        }
        SendOutcome outcome = send(batch);
        lock.lock();
        try {
            long now = System.nanoTime();
            RetryDecision decision = queue.handle(outcome, now);
            if (decision instanceof RetryDecision.Done(long baseOffset, long appendTimeMs)) {
                runCallbacks(batch, record -> batch.completeRecord(record, partition, baseOffset, appendTimeMs));
            } else if (decision instanceof RetryDecision.GivenUp(JofkaException why)) {
                runCallbacks(batch, record -> batch.failRecord(record, why));
                giveUp(queue.expired(now), why);
            } else if (isClosed) {
                giveUp(queue.clear(), new UnreachableException("The producer was closed.", null));
            }
        } finally {
            lock.unlock();
        }
    }

    private SendOutcome send(PendingBatch batch) {
        try {
            return sender.send(topic, partition, batch);
        } catch (RuntimeException | Error e) {
            return new SendOutcome.Failed(new UnknownOutcomeException("Sending a batch has failed: " + e, e));
        }
    }

    private void giveUp(List<PendingBatch> batches, JofkaException last) {
        for (PendingBatch batch : batches) {
            JofkaException why = batch.isMaybeStored()
                    ? new UnknownOutcomeException("A request with the record got no response.", batch.failure())
                    : new UnreachableException("The record was not sent in time. " + last.getMessage(), last);
            runCallbacks(batch, record -> batch.failRecord(record, why));
        }
    }

    private void runCallbacks(PendingBatch batch, IntConsumer each) {
        callbacks.add(batch.records(), each, () -> {
            space.release(batch.heldBytes());
            settled(batch.records());
        });
    }

    private void settled(int records) {
        lock.lock();
        try {
            settled += records;
            progress.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Stops lingering until {@link #endFlush}. Returns the mark for {@link #awaitSettled}. */
    long beginFlush() {
        lock.lock();
        try {
            queue.flush(true);
            changed.signal();
            return appended;
        } finally {
            lock.unlock();
        }
    }

    void endFlush() {
        lock.lock();
        try {
            queue.flush(false);
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the callbacks of all records up to the mark have run; returns false after a timeout. */
    boolean awaitSettled(long mark, long endNanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (settled < mark) {
                if (progress.awaitNanos(endNanos - System.nanoTime()) <= 0 && settled < mark) {
                    return false;
                }
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** The number of records whose callbacks have not run. */
    long pendingCount() {
        lock.lock();
        try {
            return appended - settled;
        } finally {
            lock.unlock();
        }
    }

    /** Fails all records that are not sent yet, and does not wait for the response to the batch in flight. */
    void close() {
        lock.lock();
        try {
            isClosed = true;
            giveUp(queue.clear(), new UnreachableException("The producer was closed.", null));
            if (runner != null) {
                runner.interrupt();
            }
        } finally {
            lock.unlock();
        }
    }
}
