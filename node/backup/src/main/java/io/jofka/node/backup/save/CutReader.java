package io.jofka.node.backup.save;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.ControlRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reads the batches of a partition that were committed at the cut of a backup. It does not wait for transactions: those
 * without a commit marker before the end of the cut are left out. Not thread-safe.
 */
public final class CutReader {
    /**
     * @param nextOffset above the requested one
     * @param isDeleted whether the records before it no longer exist
     */
    public record Page(Iterable<BatchReader> batches, long nextOffset, boolean isDeleted) {}

    @FunctionalInterface
    public interface Source {
        /** @param committed whether to leave out aborted transactions; otherwise the page must have the markers */
        Page read(long offset, boolean committed);
    }

    private final Source source;
    private boolean hasMissed;

    public CutReader(Source source) {
        this.source = source;
    }

    /** Whether records were deleted before they were read, so that the backup needs a later cut. */
    public boolean hasMissedRecords() {
        return hasMissed;
    }

    /** Reads up to the last stable offset of the cut. These batches also belong to every later cut. */
    public void readStable(long from, long stableOffset, Consumer<BatchReader> sink) {
        scan(from, stableOffset, true, batch -> {
            if (hasRecords(batch.header())) {
                sink.accept(batch);
            }
        });
    }

    /** Reads the rest of the cut. */
    public void readUnstable(long stableOffset, long endOffset, Consumer<BatchReader> sink) {
        Map<Long, Long> openSince = new HashMap<>();
        Set<Long> excludedStarts = new HashSet<>();
        scan(stableOffset, endOffset, false, batch -> {
            BatchHeader header = batch.header();
            Long start = header.isControl() ? openSince.remove(header.producerId()) : null;
            if (start != null && !isCommit(batch)) {
                excludedStarts.add(start);
            } else if (header.isTransactional() && !header.isControl()) {
                openSince.putIfAbsent(header.producerId(), header.baseOffset());
            }
        });
        excludedStarts.addAll(openSince.values());
        Set<Long> excluded = new HashSet<>();
        scan(stableOffset, endOffset, false, batch -> {
            BatchHeader header = batch.header();
            if (header.isControl()) {
                excluded.remove(header.producerId());
            } else if (excludedStarts.contains(header.baseOffset())) {
                excluded.add(header.producerId());
            } else if (hasRecords(header) && !(header.isTransactional() && excluded.contains(header.producerId()))) {
                sink.accept(batch);
            }
        });
    }

    private void scan(long from, long to, boolean committed, Consumer<BatchReader> sink) {
        for (long next = from; next < to; ) {
            Page page = source.read(next, committed);
            hasMissed |= page.isDeleted();
            for (BatchReader batch : page.batches()) {
                if (batch.header().nextOffset() > next && batch.header().baseOffset() < to) {
                    sink.accept(batch);
                }
            }
            next = page.nextOffset();
        }
    }

    private static boolean hasRecords(BatchHeader header) {
        return !header.isControl() && header.recordCount() > 0;
    }

    private static boolean isCommit(BatchReader marker) {
        return marker.toList().stream()
                .flatMap(record -> ControlRecord.parse(record).stream())
                .anyMatch(control -> control.outcome() == ControlRecord.Outcome.COMMIT);
    }
}
