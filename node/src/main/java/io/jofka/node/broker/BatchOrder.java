package io.jofka.node.broker;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchHeader;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Decides whether a producer that a partition does not know may start with a sequence above 0, as it does after its topic
 * was deleted and created again (KIP-360). The risk is that the batch overtakes an earlier one, which could then never be
 * stored. A single broker sees every batch, and remembers those that it did not store. With several brokers, an earlier
 * batch may be on its way to any of them, so only a retry is stored.
 *
 * <p>Only for producers that send their batches in order and retry the oldest one first, as Kafka clients do.
 * Thread-safe.
 */
public final class BatchOrder {
    /** Of each kind; an entry takes about 120 bytes. */
    private static final int MAX_ENTRIES = 10_000;
    /** By then, the batches that a producer sent before it learned of the failure have arrived. */
    private static final long KEEP_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * Where a batch ends. It names no topic, because the next batch may find another topic of that name. So a batch may
     * hold up one for a different topic, which only delays it.
     */
    private record End(long producerId, short epoch, int partition, int lastSequence) {
        End(int partition, BatchHeader batch, int lastSequence) {
            this(batch.producerId(), batch.producerEpoch(), partition, lastSequence);
        }
    }

    private record Reported(UUID topic, End end) {}

    private final Clock clock;
    private final BooleanSupplier severalBrokers;
    /** When each batch was last not stored, oldest first. */
    private final SequencedMap<End, Long> missing = new LinkedHashMap<>();

    private final SequencedSet<Reported> reported = new LinkedHashSet<>();

    public BatchOrder(Clock clock, BooleanSupplier severalBrokers) {
        this.clock = clock;
        this.severalBrokers = severalBrokers;
    }

    /** Notes a batch that was rejected or is held up; the bytes need not be valid. */
    public void notStored(int partition, ByteBuffer batch) {
        header(batch).ifPresent(header -> notStored(partition, header));
    }

    void notStored(int partition, BatchHeader batch) {
        if (batch.hasProducerId()) {
            synchronized (this) {
                missing.putLast(new End(partition, batch, batch.lastSequence()), clock.nanos());
                if (missing.size() > MAX_ENTRIES) {
                    missing.pollFirstEntry();
                }
            }
        }
    }

    /** Notes that the producer gets an error for the batch: if it arrives again, it is a retry. */
    public synchronized void reported(TopicPartition partition, ByteBuffer batch) {
        header(batch).filter(BatchHeader::hasProducerId).ifPresent(header -> {
            reported.addLast(retry(partition, header));
            if (reported.size() > MAX_ENTRIES) {
                reported.removeFirst();
            }
        });
    }

    /** Whether the producer has no earlier batch that still needs to be stored. */
    synchronized boolean isOldest(TopicPartition partition, BatchHeader batch) {
        Long failedNanos = missing.get(new End(partition.partition(), batch, batch.baseSequence() - 1));
        if (failedNanos != null && clock.nanos() - failedNanos < KEEP_NANOS) {
            return false;
        }
        return !severalBrokers.getAsBoolean() || reported.contains(retry(partition, batch));
    }

    private static Reported retry(TopicPartition partition, BatchHeader batch) {
        return new Reported(partition.topicId(), new End(partition.partition(), batch, batch.lastSequence()));
    }

    private static Optional<BatchHeader> header(ByteBuffer batch) {
        try {
            return Optional.of(BatchHeader.read(batch, batch.position()));
        } catch (BadBatch withoutHeader) {
            return Optional.empty();
        }
    }
}
