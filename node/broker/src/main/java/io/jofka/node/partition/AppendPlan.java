package io.jofka.node.partition;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Appends that are accepted and not yet written, with the resulting producer states and answers. Dropping the plan
 * undoes all of it, so a full disk leaves no trace in the machine.
 */
final class AppendPlan<T> {
    /** An accepted append, or the retry of one in this plan, with the resulting producer state and the transaction that it ends. */
    record Item<T>(
            T ticket,
            LeaderEvent.Ack ack,
            AppendResponse.Done done,
            long deadlineNanos,
            @Nullable ProducerEntry producer,
            @Nullable EndedTransaction ended) {}

    private final List<Item<T>> items = new ArrayList<>(2);
    private final List<LeaderEvent.Copied<T>> copied = new ArrayList<>(0);
    private Map<Long, ProducerEntry> producers = Map.of();
    private long end;

    AppendPlan(long logEnd) {
        end = logEnd;
    }

    /** The end of the log once the plan is written. */
    long end() {
        return end;
    }

    void extendTo(long offset) {
        end = offset;
    }

    boolean isEmpty() {
        return items.isEmpty();
    }

    List<Item<T>> items() {
        return items;
    }

    /** The copied batches among the items, with their local epoch. Their producers are replayed once they are written. */
    List<LeaderEvent.Copied<T>> copied() {
        return copied;
    }

    void add(Item<T> item) {
        items.add(item);
        ProducerEntry entry = item.producer();
        if (entry != null) {
            if (producers.isEmpty()) {
                producers = new HashMap<>(4);
            }
            producers.put(entry.producerId(), entry);
        }
    }

    /** State of the producer once the plan is written. */
    @Nullable
    ProducerEntry producer(long id, ProducerState written) {
        ProducerEntry planned = producers.isEmpty() ? null : producers.get(id);
        return planned == null ? written.entry(id) : planned;
    }

    void clear(long logEnd) {
        end = logEnd;
        items.clear();
        copied.clear();
        producers = Map.of();
    }
}
