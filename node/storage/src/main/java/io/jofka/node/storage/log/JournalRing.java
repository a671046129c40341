package io.jofka.node.storage.log;

import io.jofka.node.common.DiskFullException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The two files of the {@link Journal}, which take turns. While one is written, the logs with entries in the other are
 * flushed, which frees it for reuse. The files are created on first use and deleted at a clean stop. Used only
 * by the journal's thread; the spare file belongs to a flush thread while it is being freed.
 */
final class JournalRing {
    private static final System.Logger LOG = System.getLogger(JournalRing.class.getName());
    private static final long RETRY_NANOS = 1_000_000_000L;

    private final LogContext context;
    private final FlushPool pool;
    private final JournalSizes sizes;
    private final AtomicLong generations = new AtomicLong();

    /** The current file, then the spare one; empty before the first use. */
    private final List<JournalFile> files = new ArrayList<>(2);

    private volatile List<JournalFile> inUse = List.of();
    private DirectoryMeta meta;
    private CompletableFuture<?> freeing = CompletableFuture.completedFuture(null);
    private long nextAttemptNanos;
    private long firstFrameNanos;

    JournalRing(LogContext context, FlushPool pool, DirectoryMeta meta, JournalSizes sizes) {
        this.context = context;
        this.pool = pool;
        this.meta = meta;
        this.sizes = sizes;
        this.nextAttemptNanos = context.clock().nanos();
    }

    /** Makes the frame durable. Returns false if there is no room for it now. */
    boolean write(JournalFrame frame, List<SegmentLog> logs) throws IOException {
        if (files.isEmpty() && !create()) {
            return false;
        }
        if (!files.getFirst().hasSpaceFor(frame)) {
            rotate();
        }
        JournalFile current = files.getFirst();
        if (!current.hasSpaceFor(frame)) {
            return false;
        }
        if (current.logs().isEmpty()) {
            firstFrameNanos = context.clock().nanos();
        }
        current.logs().addAll(logs);
        try {
            current.append(frame);
            return true;
        } catch (DiskFullException full) {
            return false;
        }
    }

    private boolean create() throws IOException {
        if (context.clock().nanos() - nextAttemptNanos < 0) {
            return false;
        }
        long id = meta.journalId() != 0 ? meta.journalId() : context.newId();
        try {
            for (String name : JournalFile.NAMES) {
                files.add(new JournalFile(context, name, id, sizes));
                files.getLast().startGeneration(generations.incrementAndGet());
            }
            context.disk().flushDirectory(context.root());
            // also if only one of the two copies is written, the next clean stop has to reset both
            meta = meta.withJournal(id);
            meta.store(context.disk(), context.root());
            inUse = List.copyOf(files);
        } catch (DiskFullException shortage) {
            nextAttemptNanos = context.clock().nanos() + RETRY_NANOS;
        } finally {
            if (inUse.isEmpty()) {
                close();
            }
        }
        return !inUse.isEmpty();
    }

    /** See {@link JournalFile#isLost}. Any thread may call this. */
    Optional<Path> lostFile() {
        return inUse.stream().filter(JournalFile::isLost).map(JournalFile::path).findFirst();
    }

    /** Rotates the files if the first frame is older than this time, which keeps replays short and files small. */
    void rotateIfStartedBefore(long nanos) {
        if (!files.isEmpty() && (firstFrameNanos - nanos <= 0 || freeing.isCompletedExceptionally())) {
            rotate();
        }
    }

    /** Swaps the files if the spare one is free. */
    private void rotate() {
        if (freeing.isCompletedExceptionally()) {
            free(files.getLast());
        } else if (freeing.isDone()
                && (!files.getFirst().logs().isEmpty() || files.stream().anyMatch(JournalFile::isErasureDue))) {
            Collections.reverse(files);
            free(files.getLast());
        }
    }

    private void free(JournalFile spare) {
        CompletableFuture<?>[] flushes = spare.logs().stream().map(this::flush).toArray(CompletableFuture[]::new);
        freeing = CompletableFuture.allOf(flushes).thenRun(() -> {
            try {
                // a log that could not be flushed when it was closed has taken the directory offline
                context.health().requireOnline();
                spare.startGeneration(generations.incrementAndGet());
            } catch (DiskFullException full) {
                throw DirectoryHealth.full("No space left to write the journal", full);
            } catch (IOException failure) {
                throw context.health().takeOffline("write the journal", failure);
            }
        });
    }

    private CompletableFuture<Long> flush(SegmentLog log) {
        return pool.flushAsync(log)
                .exceptionallyCompose(failure -> log.internals().isClosed()
                        ? CompletableFuture.completedFuture(log.flushedOffset())
                        : CompletableFuture.failedFuture(failure));
    }

    /** Closes the files; they stay on disk. */
    void close() {
        inUse = List.of();
        for (JournalFile file : files) {
            try {
                file.close();
            } catch (IOException failure) {
                LOG.log(System.Logger.Level.WARNING, "cannot close the journal of " + context.root(), failure);
            }
        }
        files.clear();
    }

    /** Deletes the closed files, so that versions without a journal can open the directory. All logs must be flushed. */
    void delete() throws IOException {
        JournalFile.emptyAll(context.disk(), context.root());
        if (meta.journalId() != 0) {
            meta = meta.withJournal(0);
            meta.store(context.disk(), context.root());
        }
        for (String name : JournalFile.NAMES) {
            context.disk().deleteIfExists(context.root().resolve(name));
        }
    }
}
