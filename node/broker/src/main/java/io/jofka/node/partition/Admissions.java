package io.jofka.node.partition;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.partition.LeaderEffect.Response;
import io.jofka.node.partition.LeaderEvent.Proposed;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Transactional batches that wait until the coordinator admits their transaction to the partition. Batches of one
 * producer epoch wait together, in their order. An answer counts only for the newest request, so that a late one cannot
 * admit batches of another transaction.
 */
final class Admissions<T> {
    private record Producer(long id, short epoch) {}

    private record Waiting<T>(long request, List<Proposed<T>> batches) {}

    private @Nullable Map<Producer, Waiting<T>> waiting;
    private long lastRequest;

    boolean isEmpty() {
        return waiting == null || waiting.isEmpty();
    }

    private static Producer producer(BatchHeader batch) {
        return new Producer(batch.producerId(), batch.producerEpoch());
    }

    /** Lets the batch wait behind earlier ones of its producer epoch; returns false if there are none. */
    boolean join(Proposed<T> batch) {
        Map<Producer, Waiting<T>> all = waiting;
        Waiting<T> earlier =
                all == null ? null : all.get(producer(batch.batches().getFirst()));
        return earlier != null && earlier.batches().add(batch);
    }

    /** Whether a batch of this producer epoch waits for the coordinator. */
    boolean has(BatchHeader batch) {
        return waiting != null && waiting.containsKey(producer(batch));
    }

    /** Asks the coordinator about the transaction that this batch would start here. */
    void request(Proposed<T> batch, List<LeaderEffect<T>> effects) {
        BatchHeader header = batch.batches().getFirst();
        Map<Producer, Waiting<T>> all = waiting == null ? new LinkedHashMap<>() : waiting;
        waiting = all;
        lastRequest++;
        all.put(producer(header), new Waiting<>(lastRequest, new ArrayList<>(List.of(batch))));
        effects.add(new LeaderEffect.Admit<>(lastRequest, batch.ticket(), header.producerId(), header.producerEpoch()));
    }

    /** Removes the batches that wait for the answer to this request; none if they no longer do. */
    List<Proposed<T>> take(long request) {
        if (waiting != null) {
            for (Iterator<Waiting<T>> i = waiting.values().iterator(); i.hasNext(); ) {
                Waiting<T> one = i.next();
                if (one.request() == request) {
                    i.remove();
                    return one.batches();
                }
            }
        }
        return List.of();
    }

    /** Rejects the batches whose deadline has passed. */
    void expired(long nowNanos, List<LeaderEffect<T>> effects) {
        if (waiting != null) {
            waiting.values().removeIf(one -> {
                one.batches().removeIf(batch -> {
                    boolean late = batch.deadlineNanos() - nowNanos <= 0;
                    if (late) {
                        reject(
                                batch,
                                Fault.COORDINATOR_NOT_AVAILABLE,
                                "The transaction's coordinator did not respond in time; nothing was stored.",
                                effects);
                    }
                    return late;
                });
                return one.batches().isEmpty();
            });
        }
    }

    /** Rejects all batches. */
    void stopped(Fault fault, String detail, List<LeaderEffect<T>> effects) {
        if (waiting != null) {
            waiting.values().forEach(one -> one.batches().forEach(batch -> reject(batch, fault, detail, effects)));
            waiting = null;
        }
    }

    private static <T> void reject(Proposed<T> batch, Fault fault, String detail, List<LeaderEffect<T>> effects) {
        effects.add(new Response<>(batch.ticket(), new AppendResponse.Rejected(fault, detail)));
    }
}
