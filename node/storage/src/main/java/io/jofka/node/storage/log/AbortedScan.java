package io.jofka.node.storage.log;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.batch.InflationLimits;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogSlice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Finds the aborted transactions of a log in its batches, for an {@link AbortedIndex} whose file is damaged. */
final class AbortedScan implements Log.BatchVisitor {
    private final Log log;
    private final InflationLimits limits;
    /** First offset of each open transaction by producer id, oldest first. */
    private final SequencedMap<Long, Long> open = new LinkedHashMap<>();

    private final List<Log.AbortedTransaction> found = new ArrayList<>();

    private AbortedScan(Log log, InflationLimits limits) {
        this.log = log;
        this.limits = limits;
    }

    /** Returns the aborted transactions that start at or after the offset, ordered by their markers. */
    static List<Log.AbortedTransaction> from(long offset, Log log, InflationLimits limits) {
        AbortedScan scan = new AbortedScan(log, limits);
        log.scan(offset, scan);
        return scan.found;
    }

    @Override
    public boolean visit(BatchHeader header) {
        if (header.isControl()) {
            Long first = open.remove(header.producerId());
            if (first != null && header.lastOffset() >= log.logStartOffset() && isAbort(header)) {
                long stable =
                        open.isEmpty() ? header.nextOffset() : open.firstEntry().getValue();
                found.add(new Log.AbortedTransaction(header.producerId(), first, header.lastOffset(), stable));
            }
        } else if (header.isTransactional()) {
            open.putIfAbsent(header.producerId(), header.baseOffset());
        }
        return true;
    }

    private boolean isAbort(BatchHeader header) {
        try (LogSlice slice =
                log.load(header.baseOffset(), header.sizeBytes(), header.nextOffset(), Integer.MAX_VALUE)) {
            return BatchReader.of(slice.toBuffer(), 0, limits).toList().stream()
                    .flatMap(record -> ControlRecord.parse(record).stream())
                    .anyMatch(marker -> marker.outcome() == ControlRecord.Outcome.ABORT);
        }
    }
}
