package io.jofka.node.broker;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchHeader;
import io.jofka.node.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Decides whether a producer that a partition does not know may start with a sequence above 0, as it does after its topic
 * was deleted and created again (KIP-360). The risk is that the batch overtakes an earlier one, which could then never be
 * stored. So the first attempt is stored only by a single broker that has answered all earlier requests of the connection,
 * and has not rejected the previous batch. Otherwise it is held up, and the producer's retry is stored.
 *
 * <p>Only for producers that send their batches in order and retry the oldest one first, as Kafka clients do.
 * Thread-safe.
 */
public final class BatchOrder {
    /** Of each kind; an entry takes about 120 bytes. */
    private static final int MAX_ENTRIES = 50_000;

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

    /** How a batch reaches the leader's queue. */
    public enum Arrival {
        /** Directly, and all earlier requests of its connection are answered. */
        ALONE,
        /** Directly, behind requests of its connection that are not answered yet. */
        PIPELINED,
        /** After a wait or as a retry of the node, and so in any order. */
        DELAYED
    }

    /** The check of one attempt to store a batch. */
    public record Check(BatchOrder order, Arrival arrival) {}

    private final BooleanSupplier severalBrokers;
    /** When each batch was last not stored, oldest first. */
    private final SequencedMap<End, Long> missing = new LinkedHashMap<>();
    /** When each batch that arrived directly was last held up, oldest first. */
    private final SequencedMap<End, Long> held = new LinkedHashMap<>();
    /** Counts the entries of both kinds; it is their time. */
    private long events;

    public BatchOrder(BooleanSupplier severalBrokers) {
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
            add(missing, new End(topic, partition, batch));
        }
    }

    private synchronized void add(SequencedMap<End, Long> entries, End batch) {
        entries.putLast(batch, ++events);
        if (entries.size() > MAX_ENTRIES) {
            entries.pollFirstEntry();
        }
    }

    /**
     * Whether the producer has no earlier batch that still needs to be stored; if it may have one, the caller holds the batch
     * up. A retry follows that of the earlier batch, so it is held up only if that has failed again, in the same topic.
     * Otherwise the producer has given it up.
     */
    synchronized boolean admits(TopicPartition partition, BatchHeader batch, Arrival arrival) {
        if (arrival == Arrival.DELAYED) {
            return false;
        }
        End end = new End(partition.topicId(), partition.partition(), batch);
        Long lastHeld = held.get(end);
        boolean oldest = lastHeld == null
                ? arrival == Arrival.ALONE
                        && !severalBrokers.getAsBoolean()
                        && previousFailure(ANY_TOPIC, partition, batch) == 0
                : previousFailure(partition.topicId(), partition, batch) < lastHeld;
        if (!oldest) {
            add(held, end);
        }
        return oldest;
    }

    /** When the batch before this one was last not stored, or 0. */
    private long previousFailure(UUID topic, TopicPartition partition, BatchHeader batch) {
        return missing.getOrDefault(new End(topic, partition.partition(), batch, batch.baseSequence() - 1), 0L);
    }

    private static Optional<BatchHeader> header(ByteBuffer batch) {
        try {
            return Optional.of(BatchHeader.read(batch, batch.position()));
        } catch (BadBatch withoutHeader) {
            return Optional.empty();
        }
    }
}
