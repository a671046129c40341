package io.jofka.sdk.produce;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.http.Backoff;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The records queued for one partition. A pure state machine: the time is a parameter (nanoseconds of one clock), and
 * nothing is sent here. Not thread-safe.
 *
 * <p>Invariants: batches are sent in the order of their records. Only one batch is in flight, and the next one grows
 * meanwhile. This keeps records in order across retries and leader changes, and gives busier partitions larger batches.
 */
final class PartitionQueue {
    /** Returned instead of a waiting time if there is nothing to send. */
    static final long NOTHING = Long.MAX_VALUE;
    /** How long to retry if a node does not know the topic: it may not have learned of a new topic yet. */
    private static final long NEW_TOPIC_NANOS = Duration.ofSeconds(5).toNanos();

    private final ProduceSettings settings;
    private final long lingerNanos;
    private final long deliveryNanos;
    private final SequenceNumbers sequences;
    private final Backoff backoff = new Backoff();
    private final Deque<PendingBatch> waiting = new ArrayDeque<>();
    private @Nullable PendingBatch inFlight;
    private boolean isLastOpen;
    private long lingerUntilNanos;
    private long retryAtNanos;
    private int flushes;

    PartitionQueue(ProduceSettings settings, long nowNanos) {
        this.settings = settings;
        TransactionIdentity transaction = settings.transaction();
        this.sequences = transaction == null ? new SequenceNumbers() : new SequenceNumbers(transaction.epoch());
        this.lingerNanos = settings.linger().toNanos();
        this.deliveryNanos = settings.deliveryTimeout().toNanos();
        this.lingerUntilNanos = nowNanos;
        this.retryAtNanos = nowNanos;
    }

    /** Appends a record. Returns whether a thread that waits for the queue must check it again. */
    boolean append(PendingRecord record, long nowNanos) {
        PendingBatch last = waiting.peekLast();
        boolean begins = last == null || !isLastOpen || last.sizeBytes() + record.maxBytes() > settings.batchBytes();
        if (begins) {
            last = new PendingBatch(settings.compression(), settings.level(), nowNanos);
            waiting.addLast(last);
            isLastOpen = true;
        }
        last.append(record);
        return begins;
    }

    /** Whether the next record may join a batch that is not sent yet. */
    boolean isOpen() {
        return isLastOpen;
    }

    boolean isEmpty() {
        return waiting.isEmpty() && inFlight == null;
    }

    /** Time until {@link #take} returns a batch: 0 for now, {@link #NOTHING} if there is none to wait for. */
    long waitNanos(long nowNanos) {
        if (waiting.isEmpty() || inFlight != null) {
            return NOTHING;
        }
        boolean isDue = waiting.size() > 1 || !isLastOpen || flushes > 0;
        long linger = isDue ? 0 : lingerUntilNanos - nowNanos;
        return Math.max(0, Math.max(linger, retryAtNanos - nowNanos));
    }

    /** Batches do not linger while a flush has begun and not ended. Flushes may overlap. */
    void flush(boolean begins) {
        flushes += begins ? 1 : -1;
    }

    /** Returns the next batch, which is in flight from now on, or null. */
    @Nullable
    PendingBatch take(long nowNanos) {
        if (waitNanos(nowNanos) > 0) {
            return null;
        }
        PendingBatch batch = waiting.removeFirst();
        isLastOpen &= !waiting.isEmpty();
        if (settings.idempotent() && batch.sequenceId() == null) {
            batch.sequenceId(sequences.allocate(batch.records()));
        }
        lingerUntilNanos = nowNanos + lingerNanos;
        inFlight = batch;
        return batch;
    }

    /** Removes and returns the batches that were never sent and whose delivery timeout has passed. */
    List<PendingBatch> expired(long nowNanos) {
        List<PendingBatch> expired = new ArrayList<>(0);
        while (!waiting.isEmpty()
                && waiting.getFirst().sequenceId() == null
                && nowNanos - waiting.getFirst().createdNanos() >= deliveryNanos) {
            expired.add(waiting.removeFirst());
        }
        isLastOpen &= !waiting.isEmpty();
        return expired;
    }

    /** Removes and returns all queued batches, for a producer that is closed. */
    List<PendingBatch> clear() {
        List<PendingBatch> all = new ArrayList<>(waiting);
        waiting.clear();
        isLastOpen = false;
        return all;
    }

    /** Decides what to do with the batch in flight. */
    RetryDecision handle(SendOutcome outcome, long nowNanos) {
        PendingBatch batch = inFlight;
        if (batch == null) {
            throw new IllegalStateException("no batch is in flight");
        }
        inFlight = null;
        return switch (outcome) {
            case SendOutcome.Stored(long baseOffset, long appendTimeMs) -> {
                backoff.reset();
                yield new RetryDecision.Done(baseOffset, appendTimeMs);
            }
            case SendOutcome.Replaced(List<PendingBatch> parts) -> replace(batch, parts);
            case SendOutcome.Failed(JofkaException why) -> failed(batch, why, nowNanos);
        };
    }

    private RetryDecision replace(PendingBatch unstored, List<PendingBatch> parts) {
        SequenceNumbers.BatchSequenceId pin = unstored.sequenceId();
        if (pin != null && settings.transaction() != null) {
            sequences.rollBack(pin);
            unstored.sequenceId(null);
        }
        resetSequence(unstored);
        isLastOpen &= !waiting.isEmpty();
        parts.reversed().forEach(waiting::addFirst);
        return new RetryDecision.Retry();
    }

    private RetryDecision failed(PendingBatch batch, JofkaException why, long nowNanos) {
        batch.failed(why);
        if (why instanceof ProblemException problem) {
            if (problem.is(Fault.DUPLICATE_SEQUENCE)) {
                return new RetryDecision.Done(-1, -1);
            }
            if (batch.sequenceId() != null && isProducerStateLost(problem) && settings.transaction() == null) {
                sequences.bumpEpoch();
                batch.sequenceId(null);
                return scheduleRetry(batch, nowNanos);
            }
            if (isTooLarge(problem) && batch.records() > 1 && !batch.isMaybeStored()) {
                return replace(batch, batch.splitInHalf());
            }
        }
        boolean isSafe = settings.idempotent() || !why.isOutcomeUnknown();
        // a retry finds out whether the batch was stored, whatever the error was
        boolean isTransient = why.isTransient() || isNewTopic(why, batch, nowNanos);
        if (isTransient && isSafe && nowNanos - batch.createdNanos() < deliveryNanos) {
            return scheduleRetry(batch, nowNanos);
        }
        return new RetryDecision.GivenUp(giveUp(batch, why));
    }

    /** The leader lacks the previous batch, or does not know the producer, so it has not stored this batch either. */
    private static boolean isProducerStateLost(ProblemException problem) {
        return problem.is(Fault.SEQUENCE_GAP)
                || problem.is(Fault.UNKNOWN_PRODUCER_ID)
                || problem.is(Fault.FENCED_PRODUCER);
    }

    private static boolean isTooLarge(ProblemException problem) {
        return problem.problem().status() == 413;
    }

    private static boolean isNewTopic(JofkaException why, PendingBatch batch, long nowNanos) {
        return why instanceof ProblemException problem
                && problem.is(Fault.UNKNOWN_TOPIC_OR_PARTITION)
                && batch.unknownTopicNanos(nowNanos) < NEW_TOPIC_NANOS;
    }

    private RetryDecision scheduleRetry(PendingBatch batch, long nowNanos) {
        isLastOpen &= !waiting.isEmpty();
        waiting.addFirst(batch);
        retryAtNanos = nowNanos + backoff.nextNanos();
        return new RetryDecision.Retry();
    }

    private JofkaException giveUp(PendingBatch batch, JofkaException why) {
        resetSequence(batch);
        return batch.isMaybeStored() && !why.isOutcomeUnknown()
                ? new UnknownOutcomeException(
                        "An earlier request with the record got no response. Last error: " + why.getMessage(), why)
                : why;
    }

    /** In a transaction, the epoch stays: after a failure, the leader rejects what follows, and all is aborted. */
    private void resetSequence(PendingBatch batch) {
        if (batch.sequenceId() != null && settings.transaction() == null) {
            sequences.bumpEpoch();
            batch.sequenceId(null);
        }
    }
}
