package io.jofka.node.partition;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.partition.LeaderEvent.Ack;
import io.jofka.node.storage.Log.AbortedTransaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** A leader machine with tickets that are words; keeps what it answered and asked for. */
final class Leader {
    static final long DEADLINE = 1_000;
    static final UUID LIFE = new UUID(1, 1);

    final LeaderMachine<String> machine;
    final Map<String, AppendResponse> responses = new HashMap<>();
    final List<String> order = new ArrayList<>();
    final List<AbortedTransaction> aborted = new ArrayList<>();
    final List<LeaderEffect<String>> last = new ArrayList<>();
    final List<Set<Integer>> proposed = new ArrayList<>();
    final List<Long> requests = new ArrayList<>();
    int forces;
    long nowMs = 5_000;

    Leader(LeaderRules rules) {
        this(rules, Set.of(1), 1, 0);
    }

    Leader(LeaderRules rules, Set<Integer> isr, int replicas, long end) {
        this(rules, isr, replicas, new LeaderStart(7, 0, end, end, 0, Set.of(), List.of()), new ProducerState(1_000));
    }

    Leader(LeaderRules rules, Set<Integer> isr, int replicas, LeaderStart start, ProducerState producers) {
        machine = new LeaderMachine<>(
                1,
                start,
                rules,
                producers,
                new CommittedReplicas(
                        0,
                        isr,
                        java.util.stream.IntStream.rangeClosed(1, replicas)
                                .boxed()
                                .collect(java.util.stream.Collectors.toSet())));
    }

    static LeaderRules forced() {
        return new LeaderRules(true, 1, false);
    }

    static LeaderRules replicated() {
        return new LeaderRules(false, 1, false);
    }

    void step(LeaderEvent<String> event) {
        last.clear();
        machine.step(event, last);
        for (LeaderEffect<String> effect : last) {
            switch (effect) {
                case LeaderEffect.Response<String> a -> {
                    responses.put(a.ticket(), a.response());
                    order.add(a.ticket());
                }
                case LeaderEffect.Admit<String> a -> requests.add(a.request());
                case LeaderEffect.Aborted<String> a -> aborted.add(a.transaction());
                case LeaderEffect.Flush<String> f -> forces++;
                case LeaderEffect.Store<String> s -> {}
                case LeaderEffect.OffsetsChanged<String> m -> {}
                case LeaderEffect.ProposeIsr<String> p -> proposed.add(p.isr());
                case LeaderEffect.MoveStart<String> m -> {}
                case LeaderEffect.StartConfirmed<String> m -> {}
                case LeaderEffect.StartRejected<String> m -> {}
            }
        }
    }

    void propose(String ticket, BatchHeader header, Ack ack) {
        step(new LeaderEvent.Proposed<>(ticket, List.of(header), ack, DEADLINE, nowMs));
    }

    void written() {
        step(new LeaderEvent.Written<>());
    }

    /** Proposes and writes at once. */
    void append(String ticket, BatchHeader header, Ack ack) {
        propose(ticket, header, ack);
        if (machine.isPlanning()) {
            written();
        }
    }

    void mark(String ticket, long producer, int epoch, ControlRecord.Outcome outcome) {
        mark(ticket, producer, epoch, outcome, -1);
    }

    void mark(String ticket, long producer, int epoch, ControlRecord.Outcome outcome, long number) {
        proposeMarker(ticket, producer, epoch, outcome, number);
        if (machine.isPlanning()) {
            written();
        }
    }

    void proposeMarker(String ticket, long producer, int epoch, ControlRecord.Outcome outcome, long number) {
        step(new LeaderEvent.MarkerProposed<>(
                ticket, Headers.marker(producer, epoch), new ControlRecord(outcome, 0), number, -1, DEADLINE, nowMs));
    }

    /** Ends a transaction that no coordinator knows, unless the producer has written more than this. */
    void markHanging(String ticket, long producer, int epoch, long lastOffset) {
        step(new LeaderEvent.MarkerProposed<>(
                ticket,
                Headers.marker(producer, epoch),
                new ControlRecord(ControlRecord.Outcome.ABORT, 0),
                -1,
                lastOffset,
                DEADLINE,
                nowMs));
        if (machine.isPlanning()) {
            written();
        }
    }

    /** Answers the newest request for the coordinator. */
    void admit(long number) {
        step(new LeaderEvent.Admitted<>(requests.getLast(), number));
        if (machine.isPlanning()) {
            written();
        }
    }

    void forcedTo(long offset) {
        step(new LeaderEvent.Flushed<>(offset));
    }

    AppendResponse.Done done(String ticket) {
        return (AppendResponse.Done) Objects.requireNonNull(responses.get(ticket), ticket);
    }

    Optional<Fault> rejection(String ticket) {
        return responses.get(ticket) instanceof AppendResponse.Rejected r ? Optional.of(r.fault()) : Optional.empty();
    }

    Optional<Fault> unknown(String ticket) {
        return responses.get(ticket) instanceof AppendResponse.Unknown u ? Optional.of(u.fault()) : Optional.empty();
    }
}
