package io.jofka.node.records.produce;

import io.jofka.node.access.QuotaKey;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Problem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Consecutive lines that are appended together. Each line is either a record in the {@link BatchCollector} or a
 * problem. Not thread-safe.
 */
final class LineBatch {
    private final BatchCollector records;
    private final List<Problem> problems = new ArrayList<>(0);
    private final List<CompletableFuture<ProduceOutcome>> pendingAppends = new ArrayList<>(2);
    private long[] numbers = new long[64];
    private int[] slots = new int[64];
    private int size;
    private int bytes;

    LineBatch(BatchCollector records) {
        this.records = records;
    }

    BatchCollector records() {
        return records;
    }

    int size() {
        return size;
    }

    /** Total size of the lines. */
    int bytes() {
        return bytes;
    }

    /** Adds a line whose record was just added to the collector. */
    void addRecord(long number, int lineBytes) {
        add(number, records.size() - 1, lineBytes);
    }

    void addFailure(long number, Problem problem, int lineBytes) {
        problems.add(problem);
        add(number, -problems.size(), lineBytes);
    }

    private void add(long number, int slot, int lineBytes) {
        if (size == numbers.length) {
            numbers = Arrays.copyOf(numbers, size * 2);
            slots = Arrays.copyOf(slots, size * 2);
        }
        numbers[size] = number;
        slots[size] = slot;
        size++;
        bytes += lineBytes;
    }

    long number(int index) {
        return numbers[index];
    }

    /** Index of the record in the collector, or -1 if the line failed. */
    int slot(int index) {
        return Math.max(-1, slots[index]);
    }

    Problem problem(int index) {
        return problems.get(-slots[index] - 1);
    }

    void start(TopicTarget target, BatchAppends appends, ProduceOptions options) {
        CallerAccess.current().awaitQuota(QuotaKey.PRODUCER_BYTE_RATE);
        pendingAppends.addAll(appends.startAll(target, records, options));
    }

    /** In the order of {@link BatchCollector#batches}. */
    List<CompletableFuture<ProduceOutcome>> pendingAppends() {
        return pendingAppends;
    }
}
