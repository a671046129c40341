package io.jofka.node.records.read;

import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome.Rejected;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads pages from many partitions. If records were deleted before the reader reached them, it reports the gap and
 * continues after it. If a partition is currently unreadable, it reports that and reads the others. Thread-safe.
 */
public final class MultiPartitionReader {
    private final PageReader pages;

    MultiPartitionReader(PageReader pages) {
        this.pages = pages;
    }

    /** Creates a reader for this node's data path. */
    public static MultiPartitionReader of(DataContext context, FetchService log) {
        return new MultiPartitionReader(new PageReader(context, log));
    }

    /** Records from {@code fromOffset} to {@code toOffset}, exclusive, were deleted before they were read. */
    public record DeletedRange(Position position, long fromOffset, long toOffset) {}

    public record Unavailable(Position position, Problem problem) {}

    /** @param scanned number of records that were returned, or of offsets that a search has passed */
    public record Result(int records, int scanned, List<DeletedRange> deletedRanges, List<Unavailable> unavailable) {}

    /**
     * Reads the next part of a stream. If records were deleted, returns without records, so that the gap is reported
     * before the records after it. Throws a problem if nothing was read and all partitions are unavailable.
     */
    Result next(Positions positions, ReadOptions options, RecordSink sink) {
        List<Position> ordered = positions.nextRotation();
        int records = pages.read(ordered, options, sink);
        List<DeletedRange> deletedRanges = new ArrayList<>(0);
        skipDeleted(ordered, deletedRanges);
        return requireAvailable(ordered, result(ordered, records, records, deletedRanges));
    }

    /**
     * Reads a separate page, continuing after deleted records. Throws a problem under the same condition as {@link
     * #next}.
     */
    Result read(Positions positions, ReadOptions options, RecordSink sink) {
        List<Position> ordered = positions.nextRotation();
        return requireAvailable(ordered, read(ordered, options, sink));
    }

    /** Reads a page from the positions in the given order. Never throws a problem for unavailable partitions. */
    public Result read(List<Position> ordered, ReadOptions options, RecordSink sink) {
        List<DeletedRange> deletedRanges = new ArrayList<>(0);
        int records = pages.read(ordered, options, sink);
        if (records == 0 && skipDeleted(ordered, deletedRanges)) {
            records = pages.read(ordered, options, sink);
        } else {
            skipDeleted(ordered, deletedRanges);
        }
        return result(ordered, records, records, deletedRanges);
    }

    /** Reports the positions whose last fetch was rejected as unavailable. */
    public static Result result(List<Position> ordered, int records, int scanned, List<DeletedRange> deletedRanges) {
        List<Unavailable> unavailable = new ArrayList<>(0);
        for (Position position : ordered) {
            Rejected rejected = position.rejected();
            if (rejected != null) {
                unavailable.add(new Unavailable(position, PartitionRead.problem(rejected)));
            }
        }
        return new Result(records, scanned, deletedRanges, unavailable);
    }

    /** Throws a problem if nothing was read and all partitions are unavailable. */
    public static Result requireAvailable(List<Position> ordered, Result result) {
        if (!ordered.isEmpty()
                && result.scanned() == 0
                && result.records() == 0
                && result.unavailable().size() == ordered.size()
                && result.deletedRanges().isEmpty()) {
            throw new ProblemException(result.unavailable().getFirst().problem());
        }
        return result;
    }

    /** Moves positions whose records were deleted to the start of their logs. Returns whether there were any. */
    public static boolean skipDeleted(List<Position> ordered, List<DeletedRange> deletedRanges) {
        boolean moved = false;
        for (Position position : ordered) {
            Rejected rejected = position.rejected();
            if (rejected != null && position.isBeforeStart()) {
                deletedRanges.add(new DeletedRange(
                        position, position.next(), rejected.offsets().logStartOffset()));
                position.moveTo(rejected.offsets().logStartOffset());
                position.rejected(null);
                moved = true;
            }
        }
        return moved;
    }
}
