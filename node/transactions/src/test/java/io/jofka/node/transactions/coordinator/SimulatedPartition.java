package io.jofka.node.transactions.coordinator;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionAdmission.Response;
import io.jofka.node.partition.AppendResponse;
import io.jofka.node.partition.CommittedReplicas;
import io.jofka.node.partition.EndedTransaction;
import io.jofka.node.partition.LeaderEffect;
import io.jofka.node.partition.LeaderEvent;
import io.jofka.node.partition.LeaderMachine;
import io.jofka.node.partition.LeaderRules;
import io.jofka.node.partition.LeaderStart;
import io.jofka.node.partition.ProducerState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A partition with two replicas, whose leader changes; what the follower has not fetched is lost then. */
final class SimulatedPartition {
    private static final UUID FOLLOWER = new UUID(0, 2);
    private static final Set<Integer> NODES = Set.of(1, 2);

    /** What a client has sent. */
    private record Sent(
            String text,
            Optional<ControlRecord> marker,
            Supplier<CompletableFuture<Response>> admission,
            CompletableFuture<ProduceOutcome> response) {}

    /** A batch in the log with one record. */
    record Stored(BatchHeader header, Optional<ControlRecord> marker, String text) {}

    private final VirtualTime time;
    private final Random random;
    private List<Stored> log = new ArrayList<>();
    private List<EndedTransaction> ended = new ArrayList<>();
    private Map<Long, Sent> tickets = new HashMap<>();
    private long lastTicket;
    private int epoch = 1;
    private long replicated;
    private LeaderMachine<Long> machine;

    SimulatedPartition(VirtualTime time, Random random) {
        this.time = time;
        this.random = random;
        this.machine = lead(0);
        time.every(7, this::replicate);
    }

    int epoch() {
        return epoch;
    }

    private LeaderMachine<Long> lead(long highWatermark) {
        ProducerState producers = new ProducerState(10_000);
        ended = new ArrayList<>();
        log.forEach(one ->
                producers.replay(one.header(), one.marker(), time.nowMs()).ifPresent(ended::add));
        return new LeaderMachine<>(
                1,
                new LeaderStart(
                        epoch,
                        0,
                        log.size(),
                        log.size(),
                        highWatermark,
                        Set.of(),
                        ended.stream()
                                .filter(one -> one.lastOffset() >= highWatermark)
                                .toList()),
                new LeaderRules(false, 1, false),
                producers,
                new CommittedReplicas(epoch, NODES, NODES));
    }

    /** The follower leads from now on. */
    void move() {
        long highWatermark = machine.highWatermark();
        step(new LeaderEvent.Stopped<>(Fault.NOT_LEADER, "another node leads"));
        long kept = replicated + random.nextInt((int) (log.size() - replicated) + 1);
        log = new ArrayList<>(log.subList(0, (int) Math.max(kept, highWatermark)));
        tickets = new HashMap<>();
        epoch++;
        replicated = highWatermark;
        machine = lead(highWatermark);
    }

    private void replicate() {
        if (machine.highWatermark() == log.size() && tickets.isEmpty()) {
            return;
        }
        if (random.nextBoolean()) {
            replicated = log.size();
            step(new LeaderEvent.FollowerFetched<>(2, FOLLOWER, epoch, replicated, time.clock.nanos()));
        }
        step(new LeaderEvent.TimePassed<>(time.clock.nanos()));
    }

    private long deadline() {
        return time.clock.nanos() + TimeUnit.SECONDS.toNanos(2);
    }

    /** @param admission asks the coordinator of the transaction */
    CompletableFuture<ProduceOutcome> produce(
            BatchHeader batch, String text, Supplier<CompletableFuture<Response>> admission) {
        Sent sent = new Sent(text, Optional.empty(), admission, new CompletableFuture<>());
        tickets.put(++lastTicket, sent);
        step(new LeaderEvent.Proposed<>(
                lastTicket, List.of(batch), LeaderEvent.Ack.ALL, deadline(), time.clock.wallMs()));
        return sent.response();
    }

    CompletableFuture<ProduceOutcome> mark(BatchHeader batch, ControlRecord marker, long number) {
        Sent sent = new Sent("", Optional.of(marker), () -> new CompletableFuture<>(), new CompletableFuture<>());
        tickets.put(++lastTicket, sent);
        step(new LeaderEvent.MarkerProposed<>(lastTicket, batch, marker, number, -1, deadline(), time.clock.wallMs()));
        return sent.response();
    }

    private void step(LeaderEvent<Long> event) {
        List<LeaderEffect<Long>> effects = new ArrayList<>();
        machine.step(event, effects);
        effects.forEach(this::carryOut);
        if (machine.isPlanning()) {
            step(new LeaderEvent.Written<>());
        }
    }

    private void carryOut(LeaderEffect<Long> effect) {
        switch (effect) {
            case LeaderEffect.Store<Long>(Long ticket, List<BatchHeader> batches) -> {
                Sent sent = java.util.Objects.requireNonNull(tickets.get(ticket));
                batches.forEach(batch -> log.add(new Stored(batch, sent.marker(), sent.text())));
            }
            case LeaderEffect.Admit<Long> admit -> admit(admit);
            case LeaderEffect.Response<Long>(Long ticket, AppendResponse response) -> {
                Sent sent = tickets.remove(ticket);
                if (sent != null) {
                    sent.response().complete(outcome(response));
                }
            }
            case LeaderEffect.Aborted<Long>(var aborted) ->
                ended.add(
                        new EndedTransaction(aborted.producerId(), aborted.firstOffset(), aborted.lastOffset(), true));
            case LeaderEffect<Long> _ -> {}
        }
    }

    private void admit(LeaderEffect.Admit<Long> admit) {
        LeaderMachine<Long> asking = machine;
        Sent sent = java.util.Objects.requireNonNull(tickets.get(admit.ticket()));
        var _ = sent.admission()
                .get()
                .thenAccept(response -> time.after(0, () -> {
                    if (asking == machine) {
                        step(
                                switch (response) {
                                    case Response.Admitted(long number) ->
                                        new LeaderEvent.Admitted<>(admit.request(), number);
                                    case Response.Rejected(Fault fault, String detail) ->
                                        new LeaderEvent.NotAdmitted<>(admit.request(), fault, detail);
                                });
                    }
                }));
    }

    private static ProduceOutcome outcome(AppendResponse response) {
        return switch (response) {
            case AppendResponse.Done done ->
                new ProduceOutcome.Appended(done.baseOffset(), done.lastOffset(), -1, 0, done.duplicate());
            case AppendResponse.Rejected(Fault fault, String detail) -> new ProduceOutcome.Rejected(fault, detail);
            case AppendResponse.Unknown unknown -> new ProduceOutcome.Unknown(unknown.fault(), unknown.detail());
        };
    }

    boolean isStable() {
        return machine.lastStableOffset() == log.size();
    }

    /** What readers of committed records get from an offset on. */
    List<String> read(long from) {
        return log.subList((int) Math.min(from, stableOffset()), (int) stableOffset()).stream()
                .filter(one -> one.marker().isEmpty() && !isAborted(one.header()))
                .map(Stored::text)
                .toList();
    }

    long stableOffset() {
        return machine.lastStableOffset();
    }

    private boolean isAborted(BatchHeader batch) {
        return ended.stream()
                .anyMatch(one -> one.aborted()
                        && one.producerId() == batch.producerId()
                        && one.firstOffset() <= batch.baseOffset()
                        && batch.baseOffset() <= one.lastOffset());
    }

    @Override
    public String toString() {
        return log.size() + " batches, stable to " + machine.lastStableOffset() + ", high watermark "
                + machine.highWatermark() + ": "
                + log.subList((int) Math.min(log.size(), machine.lastStableOffset()), log.size());
    }
}
