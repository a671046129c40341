package io.jofka.node.broker;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchHeader;
import io.jofka.node.common.Clock;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a producer that a partition does not know may start with a sequence above 0, as it does after its topic
 * was deleted and created again (KIP-360). The risk is that the batch overtakes an earlier one, which could then never be
 * stored. So this class remembers for a short time which batches this node has received but not stored.
 *
 * <p>Only for producers that send their batches in order and retry the oldest one first, as Kafka clients do.
 * Thread-safe.
 */
public final class BatchOrder {
    /** An entry takes about 120 bytes. */
    private static final int MAX_ENTRIES = 10_000;
    /** By then, the batches that a producer sent before it learned of the failure have arrived. */
    private static final long KEEP_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** How long a request to the previous leader may stay unanswered. */
    private static final long NEW_LEADER_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** Where a batch ends. It names no topic, because the topic may not exist yet. */
    private record End(long producerId, short epoch, int partition, int lastSequence) {
        End(int partition, BatchHeader batch, int lastSequence) {
            this(batch.producerId(), batch.producerEpoch(), partition, lastSequence);
        }
    }

    /** @param reported whether the producer has been sent an error for the batch */
    private record Missing(long sinceNanos, boolean reported) {}

    private final Clock clock;
    private final SequencedMap<End, Missing> missing = new LinkedHashMap<>();
    /** Spares appends the lock while nothing is missing. */
    private volatile boolean empty = true;

    public BatchOrder(Clock clock) {
        this.clock = clock;
    }

    /** Notes a batch that was rejected or is held up; the bytes need not be valid. */
    public void notStored(int partition, ByteBuffer batch) {
        note(partition, batch, false);
    }

    void notStored(int partition, BatchHeader batch) {
        note(partition, batch, false);
    }

    /** Notes that the producer gets an error for the batch: if it arrives again, it is a retry. */
    public void reported(int partition, ByteBuffer batch) {
        note(partition, batch, true);
    }

    private void note(int partition, ByteBuffer batch, boolean reported) {
        try {
            note(partition, BatchHeader.read(batch, batch.position()), reported);
        } catch (BadBatch withoutHeader) {
            // it names no producer, so it holds up no other batch
        }
    }

    private synchronized void note(int partition, BatchHeader batch, boolean reported) {
        if (batch.hasProducerId()) {
            End end = new End(partition, batch, batch.lastSequence());
            Missing before = missing.get(end);
            missing.putLast(end, new Missing(clock.nanos(), reported || (before != null && before.reported())));
            expire();
        }
    }

    void stored(int partition, BatchHeader batch) {
        if (!empty && batch.hasProducerId()) {
            synchronized (this) {
                missing.remove(new End(partition, batch, batch.lastSequence()));
                expire();
            }
        }
    }

    /**
     * Whether the producer has no earlier batch that still needs to be stored. After a change of the leader, one may be
     * on its way to the previous leader; then only a retry proves that this batch is the oldest.
     *
     * @param leaderSinceNanos when this node became the leader
     */
    synchronized boolean isOldest(int partition, BatchHeader batch, int leaderEpoch, long leaderSinceNanos) {
        expire();
        if (missing.containsKey(new End(partition, batch, batch.baseSequence() - 1))) {
            return false;
        }
        Missing itself = missing.get(new End(partition, batch, batch.lastSequence()));
        boolean newLeader = leaderEpoch > 0 && clock.nanos() - leaderSinceNanos < NEW_LEADER_NANOS;
        return !newLeader || (itself != null && itself.reported());
    }

    private void expire() {
        long nowNanos = clock.nanos();
        while (missing.size() > MAX_ENTRIES
                || (!missing.isEmpty()
                        && nowNanos - missing.firstEntry().getValue().sinceNanos() >= KEEP_NANOS)) {
            missing.pollFirstEntry();
        }
        empty = missing.isEmpty();
    }
}
