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
 * and has not rejected the previous batch. Otherwise it is held up, and the producer's retry is stored. Requests have an
 * order only within their connection: those of one that the producer has closed may arrive at any later time.
 *
 * <p>Only for producers that send their batches in order and retry the oldest one first, as Kafka clients do.
 * Thread-safe.
 */
public final class BatchOrder {
    /** Limit of each map; an entry takes about 150 bytes. */
    private static final int MAX_ENTRIES = 50_000;

    /** Wildcard topic id, because the topic may be created or recreated before the next batch arrives. */
    private static final UUID ANY_TOPIC = new UUID(0, 0);

    private static final long ANY_CONNECTION = Long.MIN_VALUE;

    /** Where a batch ends. */
    private record End(UUID topic, int partition, long producerId, short epoch, int lastSequence) {
        End(UUID topic, int partition, BatchHeader batch, int lastSequence) {
            this(topic, partition, batch.producerId(), batch.producerEpoch(), lastSequence);
        }
    }

    private record Failure(End batch, long connection) {}

    private record Hold(long connection, long time) {}

    /** How a batch reaches the leader's queue. */
    public enum Arrival {
        /** Directly, and all earlier requests of its connection are answered. */
        ALONE,
        /** Directly, behind requests of its connection that are not answered yet. */
        PIPELINED,
        /** After a wait or as a retry of the node, and so in any order. */
        DELAYED
    }

    /**
     * The check of one attempt to store a batch.
     *
     * @param connection when its connection was opened, by the monotonic clock
     */
    public record Check(BatchOrder order, long connection, Arrival arrival) {
        /** Notes a batch for a topic or partition that does not exist; the bytes need not be valid. */
        public void notStored(int partition, ByteBuffer batch) {
            if (partition >= 0) {
                notStored(new TopicPartition(ANY_TOPIC, partition), batch);
            }
        }

        /** Notes a batch that was rejected or is held up; the bytes need not be valid. */
        public void notStored(TopicPartition partition, ByteBuffer batch) {
            header(batch).ifPresent(header -> notStored(partition, header));
        }

        public void notStored(TopicPartition partition, BatchHeader batch) {
            if (batch.hasProducerId()) {
                order.failed(partition, batch, connection);
            }
        }

        /** Whether the producer has no earlier batch that still needs to be stored. If not, the caller holds the batch up. */
        public boolean admits(TopicPartition partition, BatchHeader batch) {
            return arrival != Arrival.DELAYED && order.admits(partition, batch, connection, arrival == Arrival.ALONE);
        }

        Check delayed() {
            return new Check(order, connection, Arrival.DELAYED);
        }
    }

    private final BooleanSupplier severalBrokers;
    /** When each batch was last not stored, oldest first. */
    private final SequencedMap<Failure, Long> failures = new LinkedHashMap<>();
    /** Where and when each batch that arrived directly was last held up, oldest first. */
    private final SequencedMap<End, Hold> held = new LinkedHashMap<>();
    /** The batches that have found a gap in the sequences of their producer, oldest first. */
    private final SequencedMap<End, Boolean> gaps = new LinkedHashMap<>();

    /** Logical clock that advances with each failure and each hold. */
    private long events;

    public BatchOrder(BooleanSupplier severalBrokers) {
        this.severalBrokers = severalBrokers;
    }

    /**
     * Whether a producer may be told that sequences are missing before this batch. It may then send all its unacknowledged
     * batches again under a new epoch, even those that are stored. Between several brokers, a batch can overtake others, so
     * only its retry proves a gap: all earlier batches have an outcome by then.
     */
    public synchronized boolean confirmsGap(TopicPartition partition, ByteBuffer batch) {
        BatchHeader header = header(batch).orElse(null);
        if (header == null || header.isTransactional() || !severalBrokers.getAsBoolean()) {
            return true;
        }
        End end = new End(partition.topicId(), partition.partition(), header, header.lastSequence());
        boolean isRetry = gaps.containsKey(end);
        add(gaps, end, true);
        return isRetry;
    }

    private synchronized void failed(TopicPartition partition, BatchHeader batch, long connection) {
        End anywhere = new End(ANY_TOPIC, partition.partition(), batch, batch.lastSequence());
        End here = new End(partition.topicId(), partition.partition(), batch, batch.lastSequence());
        events++;
        add(failures, new Failure(anywhere, ANY_CONNECTION), events);
        add(failures, new Failure(anywhere, connection), events);
        add(failures, new Failure(here, connection), events);
        add(failures, anyFailure(partition, batch), events);
    }

    /** Stands for all batches of the producer to the partition. */
    private static Failure anyFailure(TopicPartition partition, BatchHeader batch) {
        return new Failure(
                new End(partition.topicId(), partition.partition(), batch.producerId(), (short) -1, -1),
                ANY_CONNECTION);
    }

    private static <K, V> void add(SequencedMap<K, V> entries, K key, V value) {
        entries.putLast(key, value);
        if (entries.size() > MAX_ENTRIES) {
            entries.pollFirstEntry();
        }
    }

    private synchronized boolean admits(TopicPartition partition, BatchHeader batch, long connection, boolean alone) {
        End end = new End(partition.topicId(), partition.partition(), batch, batch.lastSequence());
        Hold hold = held.get(end);
        boolean oldest;
        if (hold != null && hold.connection() == connection) {
            // a retry follows that of the previous batch, unless the producer has given that one up
            oldest = previousFailure(partition.topicId(), partition, batch, connection) < hold.time();
        } else if (!alone || previousFailure(ANY_TOPIC, partition, batch, connection) > 0) {
            oldest = false;
        } else if (hold != null) {
            // on a newer connection, a producer starts again with its oldest batch
            oldest = connection - hold.connection() > 0;
        } else if (batch.producerEpoch() > 0 && failures.containsKey(anyFailure(partition, batch))) {
            // after a rejected batch, a producer numbers those in flight again under a new epoch, and sends new ones
            // first
            oldest = false;
        } else {
            oldest =
                    !severalBrokers.getAsBoolean() && previousFailure(ANY_TOPIC, partition, batch, ANY_CONNECTION) == 0;
        }
        if (!oldest) {
            add(held, end, new Hold(connection, ++events));
        }
        return oldest;
    }

    /** When the batch before this one was last not stored, or 0. */
    private long previousFailure(UUID topic, TopicPartition partition, BatchHeader batch, long connection) {
        End previous = new End(topic, partition.partition(), batch, batch.baseSequence() - 1);
        return failures.getOrDefault(new Failure(previous, connection), 0L);
    }

    private static Optional<BatchHeader> header(ByteBuffer batch) {
        try {
            return Optional.of(BatchHeader.read(batch, batch.position()));
        } catch (BadBatch withoutHeader) {
            return Optional.empty();
        }
    }
}
