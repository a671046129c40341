package io.jofka.node.partition;

import io.jofka.api.fault.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * Requests to delete records. They are answered when all in-sync replicas have moved their log start, so that the records
 * do not return with the next leader (KIP-107). While too few replicas are in sync, they wait, because others may then be elected
 * (KIP-966). Owned by the leader machine.
 *
 * @param <T> the caller's ticket
 */
final class Deletions<T> {
    private record Waiting<T>(T ticket, long offset, long deadlineNanos) {}

    private final InSyncReplicas replicas;
    private final IntSupplier minIsr;
    private final List<Waiting<T>> waiting = new ArrayList<>(0);
    private long requiredStart;

    Deletions(InSyncReplicas replicas, IntSupplier minIsr, long logStart) {
        this.replicas = replicas;
        this.minIsr = minIsr;
        requiredStart = logStart;
    }

    /** The log start that a replica needs to be in sync. Retention does not raise it. */
    long requiredStart() {
        return requiredStart;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void asked(LeaderEvent.DeleteRequested<T> e, long logStart, long highWatermark, List<LeaderEffect<T>> effects) {
        long to = e.beforeOffset() == -1 ? highWatermark : e.beforeOffset();
        if (to < 0 || to > highWatermark) {
            effects.add(new LeaderEffect.StartRejected<>(
                    e.ticket(),
                    Fault.OFFSET_OUT_OF_RANGE,
                    "Records before " + to + " cannot be deleted: the high watermark is " + highWatermark + "."));
        } else if (to <= logStart) {
            requiredStart = Math.max(requiredStart, to);
            waiting.add(new Waiting<>(e.ticket(), to, e.deadlineNanos()));
            confirm(logStart, effects);
        } else {
            effects.add(new LeaderEffect.MoveStart<>(e.ticket(), to));
        }
    }

    void confirm(long logStart, List<LeaderEffect<T>> effects) {
        if (!waiting.isEmpty() && replicas.meetsMinIsr(minIsr.getAsInt())) {
            long common = replicas.commonStart(logStart);
            respond(
                    one -> one.offset() <= common,
                    ticket -> new LeaderEffect.StartConfirmed<>(ticket, logStart),
                    effects);
        }
    }

    void expired(long nowNanos, List<LeaderEffect<T>> effects) {
        respond(
                one -> nowNanos - one.deadlineNanos() >= 0,
                ticket -> new LeaderEffect.StartRejected<>(
                        ticket,
                        Fault.OUTCOME_UNKNOWN,
                        replicas.meetsMinIsr(minIsr.getAsInt())
                                ? "The leader has deleted the records, but not all in-sync replicas have confirmed it in time."
                                : "The leader has deleted the records, but the partition has fewer than min.insync.replicas in sync,"
                                        + " so they can return with another leader."),
                effects);
    }

    void stopped(Fault fault, String detail, List<LeaderEffect<T>> effects) {
        respond(_ -> true, ticket -> new LeaderEffect.StartRejected<>(ticket, fault, detail), effects);
    }

    private void respond(
            Predicate<Waiting<T>> due, Function<T, LeaderEffect<T>> response, List<LeaderEffect<T>> effects) {
        waiting.stream().filter(due).forEach(one -> effects.add(response.apply(one.ticket())));
        waiting.removeIf(due);
    }
}
