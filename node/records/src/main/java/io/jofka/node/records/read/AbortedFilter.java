package io.jofka.node.records.read;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.storage.Log.AbortedTransaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Detects batches of aborted transactions within one fetched range (KIP-98), like Kafka's consumer. Call for every
 * batch in offset order. Not thread-safe.
 */
public final class AbortedFilter {
    private final List<AbortedTransaction> waiting;
    private final Set<Long> abortedProducerIds = new HashSet<>(0);
    private int next;

    public AbortedFilter(List<AbortedTransaction> aborted) {
        if (aborted.size() > 1) {
            waiting = new ArrayList<>(aborted);
            waiting.sort(Comparator.comparingLong(AbortedTransaction::firstOffset));
        } else {
            waiting = aborted;
        }
    }

    /** Whether the batch belongs to an aborted transaction or is the marker that ends one. */
    public boolean excludes(BatchReader reader) {
        BatchHeader batch = reader.header();
        while (next < waiting.size() && waiting.get(next).firstOffset() <= batch.lastOffset()) {
            abortedProducerIds.add(waiting.get(next).producerId());
            next++;
        }
        if (batch.isControl() && isAbort(reader)) {
            abortedProducerIds.remove(batch.producerId());
            return true;
        }
        return batch.isTransactional() && abortedProducerIds.contains(batch.producerId());
    }

    private static boolean isAbort(BatchReader batch) {
        for (LogRecord marker : batch) {
            return ControlRecord.parse(marker)
                    .filter(control -> control.outcome() == ControlRecord.Outcome.ABORT)
                    .isPresent();
        }
        return false;
    }
}
