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

    /** In the place of a topic id: the next batch may find another topic of the same name, or the first one. */
    private static final UUID ANY_TOPIC = new UUID(0, 0);

    /** Where a batch ends. */
    private record End(UUID topic, int partition, long producerId, short epoch, int lastSequence) {
        End(UUID topic, int partition, BatchHeader batch, int lastSequence) {
            this(topic, partition, batch.producerId(), batch.producerEpoch(), lastSequence);
        }

        End(UUID topic, int partition, BatchHeader batch) {
            this(topic, partition, batch, batch.lastSequence());
        }
    }

    private final Clock clock;
    private final BooleanSupplier severalBrokers;
    /** When each batch was last not stored, oldest first. */
    private final SequencedMap<End, Long> missing = new LinkedHashMap<>();

    private final SequencedSet<End> reported = new LinkedHashSet<>();

    public BatchOrder(Clock clock, BooleanSupplier severalBrokers) {
        this.clock = clock;
        this.severalBrokers = severalBrokers;
    }

    /** Notes a batch for a topic or partition that does not exist; the bytes need not be valid. */
    public void notStored(int partition, ByteBuffer batch) {
        header(batch).ifPresent(header -> note(ANY_TOPIC, partition, header));
    }

    /** Notes a batch that was rejected or is held up; the bytes need not be valid. */
    public void notStored(TopicPartition partition, ByteBuffer batch) {
        header(batch).ifPresent(header -> notStored(partition, header));
    }

    void notStored(TopicPartition partition, BatchHeader batch) {
        note(ANY_TOPIC, partition.partition(), batch);
        note(partition.topicId(), partition.partition(), batch);
    }

    private void note(UUID topic, int partition, BatchHeader batch) {
        if (batch.hasProducerId()) {
            synchronized (this) {
                missing.putLast(new End(topic, partition, batch), clock.nanos());
                if (missing.size() > MAX_ENTRIES) {
                    missing.pollFirstEntry();
                }
            }
        }
    }

    /** Notes that the producer gets an error for the batch: if it arrives again, it is a retry. */
    public synchronized void reported(TopicPartition partition, ByteBuffer batch) {
        header(batch).filter(BatchHeader::hasProducerId).ifPresent(header -> {
            reported.addLast(new End(partition.topicId(), partition.partition(), header));
            if (reported.size() > MAX_ENTRIES) {
                reported.removeFirst();
            }
        });
    }

    /**
     * Whether the producer has no earlier batch that still needs to be stored. A retry follows that of the earlier batch,
     * so only a failure in the same topic holds it up.
     */
    synchronized boolean isOldest(TopicPartition partition, BatchHeader batch) {
        return reported.contains(new End(partition.topicId(), partition.partition(), batch))
                ? !followsFailure(partition.topicId(), partition.partition(), batch)
                : !severalBrokers.getAsBoolean() && !followsFailure(ANY_TOPIC, partition.partition(), batch);
    }

    private boolean followsFailure(UUID topic, int partition, BatchHeader batch) {
        Long failedNanos = missing.get(new End(topic, partition, batch, batch.baseSequence() - 1));
        return failedNanos != null && clock.nanos() - failedNanos < KEEP_NANOS;
    }

    private static Optional<BatchHeader> header(ByteBuffer batch) {
        try {
            return Optional.of(BatchHeader.read(batch, batch.position()));
        } catch (BadBatch withoutHeader) {
            return Optional.empty();
        }
    }
}
