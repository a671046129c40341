package io.jofka.node.records.produce;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Timeouts;
import io.jofka.node.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Gives single batches a producer id and a sequence number, so that they can be sent again to a new leader without being stored
 * twice. Each batch in flight has a producer to itself, so requests neither wait for nor overtake each other. Thread-safe.
 */
final class SequencedProduce implements ProduceService {
    private static final int MAX_IDLE_PRODUCERS = 50_000;

    /** Long enough for the election of a controller. */
    private static final int ID_WAIT_MS = 10_000;

    /** After this time, the partition may have forgotten a producer. It always accepts the start of an epoch. */
    private static final long MAX_IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ProduceService log;
    private final ProducerIds ids;
    private final Clock clock;

    /** The least recently used partition comes first. */
    private final SequencedMap<TopicPartition, Deque<Idle>> idle = new LinkedHashMap<>(16, 0.75f, true);

    private int idleCount;
    private volatile boolean areIdsUnavailable;

    private record Idle(Producer producer, long sinceNanos) {}

    SequencedProduce(ProduceService log, ProducerIds ids, Clock clock) {
        this.log = log;
        this.ids = ids;
        this.clock = clock;
    }

    /** May block for a producer id. Without one, the batch is sent again only if it is certainly not stored. */
    @Override
    public CompletableFuture<ProduceOutcome> produce(
            TopicPartition partition, ByteBuffer batch, ProduceOptions options) {
        Producer producer = acquire(partition);
        return producer == null ? log.produce(partition, batch, options) : send(partition, batch, options, producer);
    }

    private CompletableFuture<ProduceOutcome> send(
            TopicPartition partition, ByteBuffer batch, ProduceOptions options, Producer producer) {
        int records = batch.getInt(batch.position() + BatchFields.RECORD_COUNT);
        BatchFields.setProducer(batch, batch.position(), producer.id(), producer.epoch(), producer.sequence());
        return log.produce(partition, batch.duplicate(), options).thenCompose(outcome -> {
            Fault fault = outcome instanceof ProduceOutcome.Rejected rejected ? rejected.fault() : null;
            if (fault == Fault.SEQUENCE_GAP && producer.sequence() != 0) {
                // the partition has lost the earlier batches of the producer, and has not stored this one
                return send(partition, batch, options, nextEpoch(producer));
            }
            if (outcome instanceof ProduceOutcome.Appended) {
                int next = (producer.sequence() + records) & Integer.MAX_VALUE;
                release(partition, new Producer(producer.id(), producer.epoch(), next));
            } else if (fault != Fault.FENCED_PRODUCER) {
                // or the next batch could be taken for a retry of this one
                release(partition, nextEpoch(producer));
            }
            return CompletableFuture.completedFuture(outcome);
        });
    }

    private static Producer nextEpoch(Producer producer) {
        return new Producer(producer.id(), (short) (producer.epoch() + 1), 0);
    }

    private @Nullable Producer acquire(TopicPartition partition) {
        Idle used = poll(partition);
        if (used != null) {
            return clock.nanos() - used.sinceNanos() < MAX_IDLE_NANOS ? used.producer() : nextEpoch(used.producer());
        }
        CompletableFuture<Outcome<Long>> id = ids.next();
        try {
            // only the first requests of an outage of the controllers wait
            if (Timeouts.get(id, areIdsUnavailable ? 0 : ID_WAIT_MS) instanceof Outcome.Ok<Long>(Long given)) {
                areIdsUnavailable = false;
                return new Producer(given, (short) 0, 0);
            }
            areIdsUnavailable = true;
        } catch (TimeoutException late) {
            areIdsUnavailable = true;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a producer id request ended without an outcome", bug.getCause());
        }
        return null;
    }

    private synchronized @Nullable Idle poll(TopicPartition partition) {
        Deque<Idle> producers = idle.get(partition);
        if (producers == null) {
            return null;
        }
        Idle latest = producers.pop();
        idleCount--;
        if (producers.isEmpty()) {
            idle.remove(partition);
        }
        return latest;
    }

    private synchronized void release(TopicPartition partition, Producer producer) {
        // the next use may take two more epochs
        if (producer.epoch() < Short.MAX_VALUE - 3) {
            idle.computeIfAbsent(partition, _ -> new ArrayDeque<>(2)).push(new Idle(producer, clock.nanos()));
            if (++idleCount > MAX_IDLE_PRODUCERS) {
                idleCount -= idle.pollFirstEntry().getValue().size();
            }
        }
    }
}
