package io.jofka.node.partition;

import io.jofka.api.fault.Fault;
import io.jofka.node.partition.LeaderEffect.Response;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Appends that wait for the high watermark. New records are ordered by offset; retries of records that still wait are
 * unordered and rare. The caller bounds the length: every entry belongs to one open request.
 */
final class PendingAcks<T> {
    /** An append that waits until the high watermark is at least {@code done.lastOffset() + 1}. */
    private record Entry<T>(T ticket, AppendResponse.Done done, long deadlineNanos) {}

    private @Nullable ArrayDeque<Entry<T>> inOrder;
    private @Nullable ArrayDeque<Entry<T>> retries;

    void add(T ticket, AppendResponse.Done done, long deadlineNanos) {
        Entry<T> entry = new Entry<>(ticket, done, deadlineNanos);
        if (done.duplicate()) {
            retries = retries == null ? new ArrayDeque<>(2) : retries;
            retries.add(entry);
        } else {
            inOrder = inOrder == null ? new ArrayDeque<>(4) : inOrder;
            inOrder.add(entry);
        }
    }

    boolean isEmpty() {
        return (inOrder == null || inOrder.isEmpty()) && (retries == null || retries.isEmpty());
    }

    /** Answers all appends below the high watermark; if not {@code enough}, too few replicas are in sync by now. */
    void completeBelow(long highWatermark, boolean enough, List<LeaderEffect<T>> effects) {
        ArrayDeque<Entry<T>> first = inOrder;
        while (first != null && !first.isEmpty() && first.peek().done().lastOffset() < highWatermark) {
            effects.add(response(first.remove(), enough));
        }
        ArrayDeque<Entry<T>> second = retries;
        if (second != null && !second.isEmpty()) {
            for (Iterator<Entry<T>> i = second.iterator(); i.hasNext(); ) {
                Entry<T> entry = i.next();
                if (entry.done().lastOffset() < highWatermark) {
                    i.remove();
                    effects.add(response(entry, enough));
                }
            }
        }
    }

    void expired(long nowNanos, List<LeaderEffect<T>> effects) {
        expired(inOrder, nowNanos, effects);
        expired(retries, nowNanos, effects);
    }

    private void expired(@Nullable ArrayDeque<Entry<T>> queue, long nowNanos, List<LeaderEffect<T>> effects) {
        if (queue == null || queue.isEmpty()) {
            return;
        }
        for (Iterator<Entry<T>> i = queue.iterator(); i.hasNext(); ) {
            Entry<T> entry = i.next();
            if (entry.deadlineNanos() - nowNanos <= 0) {
                i.remove();
                effects.add(unknown(
                        entry,
                        Fault.OUTCOME_UNKNOWN,
                        "The records from offset " + entry.done().baseOffset()
                                + " are written, but not all in-sync replicas acknowledged them in time."));
            }
        }
    }

    /** Answers all appends with an unknown outcome. */
    void stopped(Fault fault, String detail, List<LeaderEffect<T>> effects) {
        if (inOrder != null) {
            inOrder.forEach(entry -> effects.add(unknown(entry, fault, detail)));
            inOrder = null;
        }
        if (retries != null) {
            retries.forEach(entry -> effects.add(unknown(entry, fault, detail)));
            retries = null;
        }
    }

    private LeaderEffect<T> response(Entry<T> entry, boolean enough) {
        return enough
                ? new Response<>(entry.ticket(), entry.done())
                : unknown(
                        entry,
                        Fault.NOT_ENOUGH_REPLICAS,
                        "The records from offset " + entry.done().baseOffset()
                                + " are written, but too few replicas are in sync now for min.insync.replicas.");
    }

    private LeaderEffect<T> unknown(Entry<T> entry, Fault fault, String detail) {
        return new Response<>(entry.ticket(), new AppendResponse.Unknown(fault, detail, Optional.of(entry.done())));
    }
}
