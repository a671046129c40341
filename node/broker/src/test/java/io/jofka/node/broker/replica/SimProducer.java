package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.partition.LeaderEvent.Ack;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A client that behaves like Kafka's producer. With a producer id, it has at most five batches in flight, retries
 * batches with an unknown outcome in order, and continues with a new id when the partition no longer knows its sequence
 * numbers. Without a producer id, it never retries.
 */
final class SimProducer {
    private static final int IN_FLIGHT = 5;

    private final RandomGenerator random;
    private final SimHistory history;
    private final String name;
    private final boolean idempotent;
    private final boolean transactional;
    /** Whether the topic may lose acknowledged records, so that sequence numbers may be missing. */
    private final boolean mayLose;

    private final ArrayDeque<Sent> unresolved = new ArrayDeque<>();
    private final List<String> inTransaction = new ArrayList<>();
    private long producerId;
    private int sequence;
    private int counter;
    private boolean isTransactionOpen;
    private long transaction;
    private boolean resetWanted;
    private int ids;

    /** A batch that has no final outcome yet. */
    private static final class Sent {
        final List<String> values;
        final int sequence;
        final Ack ack;
        final @Nullable ControlRecord marker;

        @Nullable
        CompletableFuture<ProduceOutcome> future;

        Sent(List<String> values, int sequence, Ack ack, @Nullable ControlRecord marker) {
            this.values = values;
            this.sequence = sequence;
            this.ack = ack;
            this.marker = marker;
        }
    }

    SimProducer(
            RandomGenerator random,
            SimHistory history,
            int number,
            boolean idempotent,
            boolean transactional,
            boolean mayLose) {
        this.random = random;
        this.history = history;
        this.name = "p" + number;
        this.idempotent = idempotent || transactional;
        this.transactional = transactional;
        this.mayLose = mayLose;
        this.producerId = number * 1_000L;
    }

    /** Performs one step of the client. */
    void act(LeaderReplica leader, long nowMs, long deadlineNanos) {
        resolve();
        if (resetWanted) {
            reset();
        }
        Sent unresolvedBatch =
                unresolved.stream().filter(s -> s.future == null).findFirst().orElse(null);
        if (unresolvedBatch != null) {
            if (idempotent) {
                // in order: all batches after the first one with an unknown outcome are also retried
                for (Sent sent : unresolved) {
                    if (sent.future == null) {
                        history.sentAgain(sent.values);
                        send(leader, sent, nowMs, deadlineNanos);
                    }
                }
            } else {
                unresolved.remove(unresolvedBatch);
            }
        } else if (unresolved.size() < IN_FLIGHT) {
            sendNew(leader, nowMs, deadlineNanos);
        }
    }

    private void sendNew(LeaderReplica leader, long nowMs, long deadlineNanos) {
        if (transactional && isTransactionOpen && unresolved.isEmpty() && random.nextInt(3) == 0) {
            ControlRecord.Outcome outcome =
                    random.nextBoolean() ? ControlRecord.Outcome.COMMIT : ControlRecord.Outcome.ABORT;
            // decided now: whenever the marker reaches the log, the transaction has this outcome
            history.transactionEnded(inTransaction, outcome == ControlRecord.Outcome.COMMIT);
            Sent marker = new Sent(List.of(), -1, Ack.ALL, new ControlRecord(outcome, 0));
            unresolved.add(marker);
            send(leader, marker, nowMs, deadlineNanos);
            return;
        }
        if (isTransactionOpen && unresolved.stream().anyMatch(s -> s.marker != null)) {
            return;
        }
        List<String> values = new ArrayList<>();
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            values.add(name + "-" + counter++ + "x".repeat(random.nextInt(60)));
        }
        if (transactional) {
            isTransactionOpen = true;
            inTransaction.addAll(values);
        }
        Sent sent = new Sent(values, sequence, idempotent || random.nextBoolean() ? Ack.ALL : Ack.LEADER, null);
        sequence += values.size();
        unresolved.add(sent);
        send(leader, sent, nowMs, deadlineNanos);
    }

    private void send(LeaderReplica leader, Sent sent, long nowMs, long deadlineNanos) {
        ControlRecord marker = sent.marker;
        if (marker != null) {
            ByteBuffer batch = marker.toBatch(0, -1, producerId, (short) 0, nowMs);
            sent.future = leader.appendMarker(
                    batch,
                    BatchHeader.read(batch, 0),
                    new LeaderCommand.Marker(marker, transaction, -1),
                    deadlineNanos);
            return;
        }
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        if (idempotent) {
            builder.producer(producerId, (short) 0, sent.sequence);
        }
        if (transactional) {
            builder.transactional();
        }
        for (String value : sent.values) {
            builder.append(nowMs, null, ByteBuffer.wrap(value.getBytes(StandardCharsets.UTF_8)), List.of());
        }
        ByteBuffer batch = builder.build(0, -1);
        sent.future = leader.append(
                batch,
                List.of(BatchHeader.read(batch, 0)),
                new ProduceService.ProduceOptions(
                        sent.ack == Ack.ALL ? ProduceService.Acks.ALL : ProduceService.Acks.LEADER,
                        1,
                        true,
                        Optional.of(new ProduceService.Transaction(Long.toString(transaction), false))
                                .filter(_ -> transactional)),
                deadlineNanos);
    }

    /** Handles the responses that have arrived. */
    void resolve() {
        for (Sent sent : List.copyOf(unresolved)) {
            CompletableFuture<ProduceOutcome> future = sent.future;
            if (future != null && future.isDone()) {
                sent.future = null;
                switch (future.resultNow()) {
                    case ProduceOutcome.Appended a -> appended(sent, a);
                    case ProduceOutcome.Unknown u -> {}
                    case ProduceOutcome.Rejected r -> rejected(sent, r);
                }
            }
        }
    }

    private void appended(Sent sent, ProduceOutcome.Appended appended) {
        unresolved.remove(sent);
        if (sent.marker != null) {
            isTransactionOpen = false;
            transaction++;
            inTransaction.clear();
        } else if (sent.ack == Ack.ALL) {
            SimHistory.check(
                    appended.lastOffset() - appended.baseOffset() + 1 == sent.values.size(),
                    "wrong offsets: %s",
                    appended);
            history.acknowledged(appended.baseOffset(), sent.values);
        }
    }

    private void rejected(Sent sent, ProduceOutcome.Rejected rejected) {
        if (!idempotent) {
            history.rejected(sent.values);
            unresolved.remove(sent);
            return;
        }
        boolean forgotten = rejected.fault() == Fault.SEQUENCE_GAP || rejected.fault() == Fault.DUPLICATE_SEQUENCE;
        Sent first = unresolved.peek();
        if (forgotten && first == sent) {
            SimHistory.check(mayLose || history.mayHaveDeleted(), "a producer that behaved correctly got %s", rejected);
            resetWanted = true;
        }
    }

    /** Gives up unresolved batches, like a client that increments its epoch. */
    private void reset() {
        resetWanted = false;
        unresolved.clear();
        producerId += ++ids;
        sequence = 0;
        if (isTransactionOpen) {
            // a coordinator would abort it; here the transaction stays open forever
            isTransactionOpen = false;
            inTransaction.clear();
        }
    }

    /** Called when the node has stopped: requests in flight get no response. */
    void disconnected() {
        resolve();
        unresolved.forEach(sent -> sent.future = null);
    }

    /** Called when a power cut may have lost the records of an open transaction, and thus the transaction. */
    void transactionMayBeLost() {
        if (transactional) {
            resetWanted = true;
        }
    }
}
