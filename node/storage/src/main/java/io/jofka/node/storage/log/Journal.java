package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.DeferredWork;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Makes the appends to many logs durable with one flush (group commit). Its thread copies the new bytes of all logs that
 * wait into a frame, and flushes that. The segments are flushed later, in large pieces; after a crash, {@link
 * JournalReplay} completes them. A log that the journal cannot take is flushed itself, by the {@link FlushPool}.
 *
 * <p>Thread-safe. The queue holds each log at most once.
 */
final class Journal {
    private static final System.Logger LOG = System.getLogger(Journal.class.getName());

    private record Request(SegmentLog log, JournalLink.UnflushedRange range, CompletableFuture<Long> done) {}

    private final LogContext context;
    private final FlushPool pool;
    private final FlushPool writer;
    private final JournalSizes sizes;
    private final JournalRing ring;

    /** The requests whose bytes are in the frame. Only the writer thread uses this list and the frame. */
    private final List<Request> framed = new ArrayList<>();

    private final JournalFrame frame;

    @GuardedBy("this")
    private Map<SegmentLog, CompletableFuture<Long>> waiting = new LinkedHashMap<>();

    @GuardedBy("this")
    private boolean rotationCheckDue;

    @GuardedBy("this")
    private boolean writing;

    private volatile boolean accepting;

    Journal(LogContext context, FlushPool pool, DirectoryMeta meta, JournalSizes sizes) {
        this.context = context;
        this.pool = pool;
        this.sizes = sizes;
        this.accepting = sizes.isEnabled();
        this.frame = new JournalFrame(Math.max(sizes.frameBytes(), sizes.blockBytes()), sizes.blockBytes());
        this.writer = new FlushPool(accepting ? Math.min(1, context.config().forceThreads()) : 0, "journal");
        this.ring = new JournalRing(context, pool, meta, sizes);
    }

    FlushPool writer() {
        return writer;
    }

    /** See {@link LogDirectory#flushAsync}. */
    CompletableFuture<Long> commit(SegmentLog log) {
        CompletableFuture<Long> done;
        synchronized (this) {
            done = accepting ? waiting.computeIfAbsent(log, _ -> new CompletableFuture<>()) : null;
        }
        if (done == null) {
            return pool.flushAsync(log);
        }
        DeferredWork.submit(this::wake);
        return done;
    }

    /** Rotates the journal if it has entries older than {@code flushMs}, which flushes their logs. */
    void rotateIfExpired() {
        synchronized (this) {
            rotationCheckDue = accepting;
        }
        wake();
    }

    /**
     * Flushes the logs whose entries a replay would miss, because somebody has deleted or replaced a file. Without a file of its own,
     * the journal is not used again before the next start.
     */
    void checkFiles(List<SegmentLog> logs) {
        Optional<Path> lost = accepting ? ring.lostFile() : Optional.empty();
        lost.ifPresent(file -> {
            synchronized (this) {
                accepting = false;
            }
            String message =
                    "A file of the journal was deleted or replaced; until the next start, each log is flushed by itself";
            LOG.log(System.Logger.Level.ERROR, message + ": " + file);
            context.events()
                    .publish("log.journal-damaged", message, Map.of("detail", file.getFileName() + " is missing"));
        });
        for (SegmentLog log : logs) {
            if (log.internals().journal.detachIfIdIsDeleted()
                    || (lost.isPresent() && log.internals().isUnflushed())) {
                var _ = pool.flushAsync(log);
            }
        }
    }

    private void wake() {
        synchronized (this) {
            if (writing || (waiting.isEmpty() && !rotationCheckDue)) {
                return;
            }
            writing = true;
        }
        writer.runInBackground(this::serve);
    }

    private void serve() {
        while (true) {
            Map<SegmentLog, CompletableFuture<Long>> taken;
            boolean checksRotation;
            synchronized (this) {
                if (waiting.isEmpty() && !rotationCheckDue) {
                    writing = false;
                    return;
                }
                taken = waiting;
                checksRotation = rotationCheckDue;
                waiting = new LinkedHashMap<>();
                rotationCheckDue = false;
            }
            try {
                taken.forEach(this::add);
                writeFrame();
                if (checksRotation && accepting) {
                    ring.rotateIfStartedBefore(
                            context.clock().nanos() - context.config().flushMs() * 1_000_000);
                }
            } catch (RuntimeException failure) {
                clear();
                taken.values().forEach(done -> done.completeExceptionally(failure));
            }
        }
    }

    private void clear() {
        framed.clear();
        frame.clear();
    }

    private void add(SegmentLog log, CompletableFuture<Long> done) {
        JournalLink.UnflushedRange range = log.internals().journal.unflushedRange();
        if (range == null || !accepting || range.entry().sizeBytes() > sizes.maxEntryBytes()) {
            flushDirectly(log, done);
            return;
        }
        if (!frame.hasSpaceFor(range.entry())) {
            writeFrame();
        }
        if (range.entry().sizeBytes() == 0 || copy(range)) {
            framed.add(new Request(log, range, done));
        } else {
            flushDirectly(log, done);
        }
    }

    /** Copies the bytes into the frame. Returns false on any failure; the caller then flushes the log directly. */
    private boolean copy(JournalLink.UnflushedRange range) {
        try {
            OpenFile file = context.files().acquire(range.segment());
            if (file == null) {
                return false;
            }
            try {
                return frame.add(range.entry(), file.file());
            } finally {
                file.release();
            }
        } catch (IOException | StorageFailure unreadable) {
            return false;
        }
    }

    private void writeFrame() {
        if (framed.isEmpty()) {
            return;
        }
        context.health().requireOnline();
        boolean written = frame.isEmpty() || store();
        DeferredWork.collect(() -> complete(written));
        clear();
    }

    private void complete(boolean written) {
        for (Request request : framed) {
            if (written && request.log().internals().journal.markJournaled(request.range())) {
                request.done().complete(request.range().extent().endOffset());
            } else {
                flushDirectly(request.log(), request.done());
            }
        }
    }

    private boolean store() {
        long began = context.clock().nanos();
        try {
            if (!ring.write(frame, framed.stream().map(Request::log).toList())) {
                return false;
            }
        } catch (IOException failure) {
            throw context.health().takeOffline("write the journal", failure);
        }
        context.metrics().flushTimer.record(context.clock().nanos() - began, TimeUnit.NANOSECONDS);
        context.metrics().journalFlushes.increment();
        context.metrics().journalBytes.add(frame.lengthBytes());
        return true;
    }

    private void flushDirectly(SegmentLog log, CompletableFuture<Long> done) {
        var _ = pool.flushAsync(log).whenComplete((offset, failure) -> {
            if (failure == null) {
                done.complete(offset);
            } else {
                done.completeExceptionally(failure);
            }
        });
    }

    /** Ends the thread. Pending and later requests flush their logs directly. */
    void stop() {
        synchronized (this) {
            accepting = false;
        }
        writer.close();
    }

    /** Called after {@link #stop}, when the flush threads have ended. */
    void closeFiles() {
        ring.close();
    }

    /** Called when the files are closed and all logs are flushed. */
    void deleteFiles() throws IOException {
        ring.delete();
    }
}
