package io.jofka.node.records.search;

import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.common.Clock;
import io.jofka.node.records.read.MultiPartitionReader;
import io.jofka.node.records.read.Position;
import io.jofka.node.records.read.Searches;
import io.jofka.node.rest.data.exchange.MediaTypes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Scans the partitions forwards, in turns. Without bounds, it can wait for new records. Not thread-safe. */
final class OldestFirst implements ScanOrder {
    private static final int MATCH_BYTES = 512 << 10;
    /** A wait is interrupted this often to check that the client is still connected and to report progress. */
    private static final int WAIT_STEP_MS = 1_000;

    private final SearchContext node;
    private final WindowScanner scanner;
    private final Supplier<List<Position>> nextTurn;
    private final Isolation isolation;
    private final boolean isStream;
    private final boolean skipsDeleted;

    /** A long poll does not wait for hidden records before it scans, so it is not at the end while there are any. */
    private final boolean awaitsHidden;

    private List<Position> positions;

    /** @param nextTurn the positions for the next page */
    OldestFirst(
            SearchContext node,
            WindowScanner scanner,
            Searches.Request request,
            List<Position> positions,
            Supplier<List<Position>> nextTurn,
            boolean skipsDeleted) {
        this.node = node;
        this.scanner = scanner;
        this.positions = positions;
        this.nextTurn = nextTurn;
        this.isolation = request.options().isolation();
        this.isStream = !request.type().equals(MediaTypes.JSON);
        this.skipsDeleted = skipsDeleted;
        this.awaitsHidden =
                !isStream && request.options().waitMs() > 0 && !request.params().has("isolation");
    }

    @Override
    public void fill(SearchPage page) {
        positions = nextTurn.get();
        positions.forEach(position -> position.rejected(null));
        Clock clock = node.data().clock();
        long waitMs = isBounded() ? 0 : page.options.waitMs();
        long waitEndNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        while (awaitRecords((int) Math.min(waitMs, WAIT_STEP_MS))) {
            if (skipsDeleted && MultiPartitionReader.skipDeleted(positions, page.deletedRanges) && isStream) {
                return;
            }
            page.restartTimeout();
            if (!scanToEnds(page)) {
                return;
            }
            if (waitMs > 0) {
                scanner.releaseBuffer();
                scanner.budget.markIdle();
            }
            waitMs = TimeUnit.NANOSECONDS.toMillis(waitEndNanos - clock.nanos());
            if (waitMs <= 0 || page.records() > 0 || (isStream && page.advancedOffsets() > 0)) {
                return;
            }
        }
    }

    /** Learns where the partitions end, with one request to each leader. Returns false if none is left to ask about. */
    private boolean awaitRecords(int waitMs) {
        List<Position> open = positions.stream()
                .filter(position -> position.rejected() == null && position.next() < position.bound())
                .toList();
        if (open.isEmpty()) {
            return false;
        }
        List<FetchPosition> wanted = open.stream()
                .map(position -> new FetchPosition(position.partition(), position.next(), 1))
                .toList();
        scanner.budget.releaseSlot();
        List<FetchOutcome> outcomes =
                node.log().fetch().fetchReady(new FetchRequest(wanted, waitMs > 0 ? 1 : 0, 1, waitMs, isolation));
        FetchOutcome.close(outcomes);
        for (int i = 0; i < outcomes.size(); i++) {
            Position position = open.get(i);
            FetchOutcome.Data data = WindowScanner.dataOf(position, outcomes.get(i));
            position.offsets(
                    data == null ? Objects.requireNonNull(position.rejected()).offsets() : data.offsets());
        }
        scanner.budget.checkCancelled();
        return true;
    }

    /** Returns false if the page ends first. */
    private boolean scanToEnds(SearchPage page) {
        Deque<Position> turns = new ArrayDeque<>(positions);
        while (!turns.isEmpty()) {
            Position position = turns.remove();
            if (position.rejected() == null && remaining(position) > 0) {
                if (!page.mayScan()) {
                    return false;
                }
                scan(position, page);
                if (skipsDeleted && MultiPartitionReader.skipDeleted(List.of(position), page.deletedRanges)) {
                    return false;
                }
                turns.add(position);
            }
        }
        return true;
    }

    private void scan(Position position, SearchPage page) {
        Window window = new Window(
                scanner.budget,
                position,
                position.next(),
                position.next() + remaining(position),
                false,
                page.remainingRecords(),
                MATCH_BYTES);
        try {
            scanner.scan(window, WindowScanner.FETCH_BYTES, page::isPastDeadline);
            Window.Mark reached = window.start;
            while (!window.matches.isEmpty() && !page.isFull()) {
                Window.Match match = window.take(false);
                page.send(position, match);
                scanner.move(position, reached, match.after());
                reached = match.after();
            }
            scanner.move(
                    position,
                    reached,
                    window.matches.isEmpty()
                            ? window.mark()
                            : window.matches.getFirst().before());
        } finally {
            window.clear();
        }
    }

    @Override
    public List<Position> positions() {
        return positions;
    }

    @Override
    public long remaining(Position position) {
        return Math.max(
                0, (isBounded() ? position.bound() : Position.end(position.offsets(), isolation)) - position.next());
    }

    @Override
    public boolean isAtEnd(Position position) {
        return isBounded()
                ? remaining(position) == 0
                : position.rejected() == null
                        && position.isAtEnd(awaitsHidden ? Isolation.READ_UNCOMMITTED : isolation);
    }

    @Override
    public boolean isBounded() {
        return positions.getFirst().bound() != Long.MAX_VALUE;
    }
}
