package io.jofka.node.records.search;

import io.jofka.node.records.read.Position;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Reads partitions backwards and merges them by timestamp. A partition that cannot be read is left out for the rest of the
 * request, so that a response is never out of order without saying why. Not thread-safe.
 */
final class NewestFirst implements ScanOrder {
    /** Memory for the matches that wait for their turn, in all partitions. */
    private static final int WAITING_BYTES = 2 << 20;

    private final List<Position> positions;
    private final PriorityQueue<BackwardScan> scans = new PriorityQueue<>(BackwardScan.NEWEST_FIRST);
    /** Windows before the timeout applies: no match can be returned until every partition was read. */
    private int untimedWindows;

    NewestFirst(WindowScanner scanner, List<Position> positions) {
        this.positions = positions;
        positions.stream()
                .map(position -> new BackwardScan(scanner, position, WAITING_BYTES / positions.size()))
                .filter(BackwardScan::isOpen)
                .forEach(scans::add);
        this.untimedWindows = scans.size() + 1;
    }

    @Override
    public void fill(SearchPage page) {
        while (!scans.isEmpty()
                && !page.isFull()
                && (scans.element().hasMatch() || untimedWindows > 0 || page.mayScan())) {
            BackwardScan scan = scans.remove();
            if (!scan.isOpen()) {
                continue;
            } else if (scan.hasMatch()) {
                page.send(scan.position, scan.match());
                var _ = scan.take();
            } else {
                untimedWindows = Math.max(0, untimedWindows - 1);
                scan.scan(page.remainingRecords(), page.deletedRanges::add);
                if (!scans.isEmpty() && BackwardScan.NEWEST_FIRST.compare(scan, scans.element()) > 0) {
                    scan.trim();
                }
            }
            if (scan.isOpen()) {
                scans.add(scan);
            }
        }
    }

    @Override
    public List<Position> positions() {
        return positions;
    }

    @Override
    public long remaining(Position position) {
        return Math.max(0, position.next() - position.bound());
    }

    @Override
    public boolean isBounded() {
        return true;
    }
}
