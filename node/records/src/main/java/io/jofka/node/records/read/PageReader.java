package io.jofka.node.records.read;

import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Clock;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.DataMetrics;
import io.jofka.node.storage.LogSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads pages of records from one or more partitions, waiting for records if requested. Thread-safe; blocks. */
final class PageReader {
    /** Minimum share of each partition when a page covers many, so that not too much of each read is wasted. */
    private static final int MIN_SHARE_BYTES = 64 << 10;
    /** How long a page waits for other partitions before it reports a failure of the object store. The next one retries. */
    private static final int STORE_RETRY_MS = 1_000;

    private final FetchService log;
    private final AdmissionLimit budget;
    private final Clock clock;
    private final InflationLimits inflation;
    private final DataMetrics metrics;

    PageReader(DataContext context, FetchService log) {
        this.log = log;
        this.budget = context.admission().readBytes();
        this.clock = context.clock();
        this.metrics = context.metrics();
        this.inflation = inflation(context);
    }

    static InflationLimits inflation(DataContext context) {
        return new InflationLimits(
                Math.max(context.limits().maxReadBytes(), 64 << 20),
                InflationLimits.defaults().maxRatio());
    }

    /**
     * Reads from the positions in the given order and advances them. Positions whose fetch is rejected are marked and
     * skipped. Returns the number of records when the page is full, when all visible records were read, or when the wait ends without
     * records.
     */
    int read(List<Position> positions, ReadOptions options, RecordSink sink) {
        CallerAccess caller = CallerAccess.current();
        caller.awaitQuota(QuotaKey.CONSUMER_BYTE_RATE);
        int maxBytes = (int) Math.min(options.maxBytes(), caller.burst(QuotaKey.CONSUMER_BYTE_RATE));
        BatchScanner scanner = new BatchScanner(options, inflation, budget, sink);
        long deadline = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(options.waitMs());
        long bytes = 0;
        checkAccess(positions);
        while (true) {
            List<Position> open = positions.size() == 1 && positions.getFirst().rejected() == null
                    ? positions
                    : positions.stream().filter(p -> p.rejected() == null).toList();
            if (open.isEmpty()) {
                break;
            }
            if (open.size() < positions.size()
                    && remainingMs(deadline) > STORE_RETRY_MS
                    && positions.stream().map(Position::rejected).anyMatch(why -> why != null && why.needsStore())) {
                deadline = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(STORE_RETRY_MS);
            }
            int waitMs = scanner.records() > 0 ? 0 : remainingMs(deadline);
            long fetched = fetch(open, options, scanner, (int) Math.max(1, maxBytes - bytes), waitMs);
            bytes += fetched;
            boolean done = scanner.isFull()
                    || bytes >= maxBytes
                    || Thread.currentThread().isInterrupted();
            // The caller continues after deleted records without waiting for the other partitions.
            boolean gap = scanner.records() == 0 && positions.stream().anyMatch(Position::isBeforeStart);
            // A rejection ends a fetch at once, even if the records of other partitions are still being loaded.
            boolean atEnd =
                    (fetched == 0 && open.stream().allMatch(p -> p.rejected() == null)) || isAtEnd(open, options);
            if (done || gap || (atEnd && (scanner.records() > 0 || remainingMs(deadline) == 0))) {
                break;
            }
        }
        metrics.read(scanner.records(), bytes);
        caller.recordUsage(QuotaKey.CONSUMER_BYTE_RATE, (double) bytes);
        return scanner.records();
    }

    /** At every page, since cursors come from the client, and ACLs may change while it reads. */
    private static void checkAccess(List<Position> positions) {
        CallerAccess access = CallerAccess.current();
        String last = "";
        boolean permitted = false;
        for (Position position : positions) {
            if (!position.topic().equals(last)) {
                last = position.topic();
                permitted = access.permits(AclOperation.READ, ResourceType.TOPIC, last);
            }
            position.rejected(
                    permitted
                            ? null
                            : new FetchOutcome.Rejected(
                                    Fault.FORBIDDEN,
                                    "The caller has no right to read topic '" + last + "'.",
                                    PartitionOffsets.UNKNOWN));
        }
    }

    private static boolean isAtEnd(List<Position> open, ReadOptions options) {
        for (Position position : open) {
            if (!position.isAtEnd(options.isolation())) {
                return false;
            }
        }
        return true;
    }

    private int remainingMs(long deadline) {
        return (int) Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadline - clock.nanos()));
    }

    private long fetch(List<Position> open, ReadOptions options, BatchScanner scanner, int maxBytes, int waitMs) {
        int share = open.size() == 1 ? maxBytes : Math.max(MIN_SHARE_BYTES, maxBytes / open.size());
        List<FetchPosition> requested = new ArrayList<>(open.size());
        for (Position position : open) {
            requested.add(new FetchPosition(position.partition(), position.next(), Math.min(share, maxBytes)));
        }
        FetchRequest request = new FetchRequest(requested, waitMs > 0 ? 1 : 0, maxBytes, waitMs, options.isolation());
        List<FetchOutcome> outcomes = scanner.records() > 0 ? log.fetchReady(request) : log.fetchLoaded(request);
        long bytes = 0;
        try {
            if (waitMs > 0) {
                CallerAccess.current().requireValid();
                checkAccess(open);
            }
            for (int i = 0; i < outcomes.size(); i++) {
                Position position = open.get(i);
                if (position.rejected() != null) {
                    continue;
                }
                switch (outcomes.get(i)) {
                    case FetchOutcome.Data data -> bytes += scan(position, data, options.group(), scanner);
                    case FetchOutcome.Rejected rejected -> {
                        position.offsets(rejected.offsets());
                        position.rejected(rejected);
                    }
                    case FetchOutcome.Diverged diverged ->
                        throw new IllegalStateException("no leader epoch was sent, yet " + diverged);
                }
            }
        } finally {
            for (FetchOutcome outcome : outcomes) {
                if (outcome instanceof FetchOutcome.Data data) {
                    data.slice().close();
                }
            }
        }
        return bytes;
    }

    private long scan(Position position, FetchOutcome.Data data, String group, BatchScanner scanner) {
        position.offsets(data.offsets());
        LogSlice slice = data.slice();
        if (slice.isEmpty()) {
            // the leader passes deleted offsets that never had records
            position.moveTo(Math.max(
                    position.next(), Math.min(slice.nextOffset(), data.offsets().logStartOffset())));
            return 0;
        } else if (scanner.isFull()) {
            return 0;
        }
        int size = slice.sizeBytes();
        if (scanner.records() > 0 && !budget.hasCapacityFor(size)) {
            return 0;
        }
        budget.acquire(size);
        long from = position.next();
        try {
            scanner.scan(position, slice.toBuffer(), data.aborted(), slice.nextOffset());
        } catch (ProblemException stopped) {
            Fault fault = stopped.problem().fault();
            if (fault != Fault.METADATA_BEHIND && fault != Fault.OVERLOADED) {
                throw stopped;
            }
            position.rejected(new FetchOutcome.Rejected(fault, stopped.problem().detail(), data.offsets()));
        } finally {
            budget.release(size);
        }
        recordMetrics(position, from, slice, group);
        return position.rejected() != null && position.next() == from ? 0 : size;
    }

    /** If the page ends inside a batch, only its share of the bytes counts. */
    private void recordMetrics(Position position, long from, LogSlice slice, String group) {
        long returned = position.next() - from;
        long available = slice.nextOffset() - from;
        if (returned > 0 && available > 0) {
            long bytes = (long) (slice.sizeBytes() * Math.min(1.0, (double) returned / available));
            metrics.read(position.partition(), group, returned, bytes);
        }
    }
}
