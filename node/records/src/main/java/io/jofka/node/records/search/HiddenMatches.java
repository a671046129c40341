package io.jofka.node.records.search;

import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.records.read.OpenTransactions;
import io.jofka.node.records.read.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Keeps a search from omitting acknowledged records that an open transaction hides. It looks at the hidden records first, so that a
 * transaction delays only the searches that it affects. Serves one request.
 *
 * @param filter is created only if records are hidden
 */
record HiddenMatches(SearchContext node, SearchBudget budget, Supplier<RecordFilter> filter, TimeRange times) {
    /** After this time, it takes all remaining records for matches. */
    private static final long SCAN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Waits until no match between the positions and their bounds is hidden, or throws a problem. The search itself reports the
     * partitions that are unavailable.
     */
    void await(List<Position> positions) {
        List<Position> hidden = hiddenRanges(positions);
        if (hidden.isEmpty()) {
            return;
        }
        budget.admit();
        WindowScanner scanner = new WindowScanner(node, budget, filter.get(), Isolation.READ_UNCOMMITTED, times);
        long deadlineNanos = node.data().clock().nanos() + SCAN_NANOS;
        List<Position> matches = new ArrayList<>();
        for (Position range : hidden) {
            BackwardScan scan = new BackwardScan(scanner, range, 0);
            while (scan.isOpen() && !scan.hasMatch() && !budget.isPast(deadlineNanos)) {
                scan.scan(1, _ -> {});
            }
            if (range.next() > range.bound()) {
                matches.add(new Position(range.topic(), range.partition(), range.next() - 1));
            }
            scan.discard();
        }
        scanner.releaseBuffer();
        budget.markIdle();
        new OpenTransactions(node.data().clock(), node.log().fetch(), node.log().offsets()).awaitVisible(matches);
    }

    /** Returns positions for reading backwards. It takes one request to each leader. */
    private List<Position> hiddenRanges(List<Position> positions) {
        List<FetchPosition> wanted = positions.stream()
                .map(position -> new FetchPosition(position.partition(), position.next(), 1))
                .toList();
        List<FetchOutcome> outcomes =
                node.log().fetch().fetchReady(new FetchRequest(wanted, 0, 1, 0, Isolation.READ_COMMITTED));
        FetchOutcome.close(outcomes);
        List<Position> hidden = new ArrayList<>();
        for (int i = 0; i < outcomes.size(); i++) {
            Position position = positions.get(i);
            PartitionOffsets now = switch (outcomes.get(i)) {
                case FetchOutcome.Data data -> data.offsets();
                case FetchOutcome.Rejected rejected -> rejected.offsets();
                case FetchOutcome.Diverged _ -> PartitionOffsets.UNKNOWN;
            };
            Position range = new Position(
                    position.topic(), position.partition(), Math.min(now.highWatermark(), position.bound()));
            range.bound(Math.max(now.lastStableOffset(), position.next()));
            if (range.next() > range.bound()) {
                hidden.add(range);
            }
        }
        return hidden;
    }
}
