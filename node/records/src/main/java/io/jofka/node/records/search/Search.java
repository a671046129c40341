package io.jofka.node.records.search;

import io.jofka.node.broker.FetchService.FetchOutcome.Rejected;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.records.read.MultiPartitionReader;
import io.jofka.node.records.read.PagedRead;
import io.jofka.node.records.read.Position;
import io.jofka.node.records.read.ReadOptions;
import io.jofka.node.records.read.RecordSink;
import io.jofka.node.records.read.Searches;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A search that lasts as long as one request. Not thread-safe. */
final class Search implements PagedRead {
    static final int MAX_TIMEOUT_MS = 60_000;
    private static final int PAGE_MS = 1_000;
    /** A stream sends its matches at least this often. */
    private static final long STREAM_PAGE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The web server does not tell when a client closes an HTTP/2 stream. */
    private static final long HTTP_2_MS = TimeUnit.MINUTES.toMillis(5);

    private final DataContext context;
    private final WindowScanner scanner;
    private final ScanOrder order;
    private final Supplier<String> cursor;
    private final boolean isTail;
    private final boolean reportsProgress;
    private final long startNanos;
    private final long timeoutNanos;
    private final long pageNanos;
    private Consumer<JsonOut> events = _ -> {};
    private long reportedNanos;
    private boolean madeNoProgress;

    Search(
            DataContext context,
            Searches.Request request,
            WindowScanner scanner,
            ScanOrder order,
            Supplier<String> cursor) {
        this.context = context;
        this.scanner = scanner;
        this.order = order;
        this.cursor = cursor;
        this.isTail = request.type().equals(MediaTypes.SSE);
        this.reportsProgress = request.params().flag("progress").orElse(false);
        boolean isPage = request.type().equals(MediaTypes.JSON);
        long streamMs = request.http().prologue().protocolVersion().startsWith("1.") ? Long.MAX_VALUE : HTTP_2_MS;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(
                request.params().integer("timeoutMs", 1, MAX_TIMEOUT_MS, isPage ? PAGE_MS : streamMs));
        this.pageNanos = isPage ? timeoutNanos : Math.min(timeoutNanos, STREAM_PAGE_NANOS);
        this.startNanos = context.clock().nanos();
        this.reportedNanos = startNanos;
        if (order.isBounded() || (!isTail && request.options().waitMs() == 0)) {
            scanner.budget.admit();
        }
    }

    @Override
    public MultiPartitionReader.Result next(ReadOptions options, RecordSink sink) {
        long leftMs = TimeUnit.NANOSECONDS.toMillis(remainingNanos());
        ReadOptions limits = isTail ? options.withWait(Math.clamp(leftMs, 1, options.waitMs())) : options;
        SearchPage page = new SearchPage(context, scanner, limits, sink, pageNanos);
        try {
            scanner.budget.checkCancelled();
            order.fill(page);
        } catch (ProblemException ended) {
            if (page.advancedOffsets() == 0 && page.records() == 0 && page.deletedRanges.isEmpty()) {
                throw ended;
            }
            // A part of the response may have been sent.
            Rejected rejected =
                    new Rejected(ended.problem().fault(), ended.problem().detail(), PartitionOffsets.UNKNOWN);
            positions().stream()
                    .filter(position -> !order.isAtEnd(position))
                    .forEach(position -> position.rejected(rejected));
        } finally {
            scanner.budget.releaseSlot();
        }
        madeNoProgress = page.advancedOffsets() == 0 && page.deletedRanges.isEmpty();
        if (isTail && isFinished()) {
            report();
        }
        return MultiPartitionReader.requireAvailable(
                positions(),
                MultiPartitionReader.result(positions(), page.records(), page.advancedOffsets(), page.deletedRanges));
    }

    private long remainingNanos() {
        return timeoutNanos - (context.clock().nanos() - startNanos);
    }

    @Override
    public void onProgress(Consumer<JsonOut> send) {
        events = send;
        if (reportsProgress) {
            scanner.budget.onCheck(() -> {
                if (context.clock().nanos() - reportedNanos >= PROGRESS_NANOS) {
                    report();
                }
            });
        }
    }

    private void report() {
        reportedNanos = context.clock().nanos();
        JsonOut json = new JsonOut(256).raw('{');
        progress().orElseThrow().write(json);
        events.accept(json.ascii(",\"resumeCursor\":").string(cursor()).raw('}'));
    }

    @Override
    public Optional<Progress> progress() {
        return Optional.of(scanner.progress(
                positions().stream().mapToLong(order::remaining).sum()));
    }

    @Override
    public List<Position> positions() {
        return order.positions();
    }

    @Override
    public String cursor() {
        return cursor.get();
    }

    @Override
    public boolean isAtEnd() {
        return positions().stream().allMatch(order::isAtEnd);
    }

    @Override
    public boolean isFinished() {
        return remainingNanos() <= 0 || (order.isBounded() && (madeNoProgress || isAtEnd()));
    }

    @Override
    public void close() {
        scanner.budget.close();
    }
}
