package io.jofka.node.controller.runtime;

import io.jofka.node.common.Clock;
import io.jofka.node.consensus.MetadataLog;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.codec.ImageTables;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.storage.snapshot.DamagedImage;
import io.jofka.node.storage.snapshot.H2Images;
import io.jofka.node.storage.snapshot.ImageDatabase;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/**
 * Takes snapshots of the metadata image in the background, and loads the latest one at startup. A snapshot consists of
 * the engine's checkpoint, which replaces the start of the log, and an H2 image with the same index and term. At
 * startup, the H2 image is read while the log is being opened, and used if it matches the log's checkpoint. If it is
 * missing or damaged, the checkpoint is used and the image is written again.
 *
 * <p>The controller's loop calls {@link #takeIfDue}, {@link #take} and {@link #applied}, the engine's thread {@link
 * #load}; a separate thread writes the snapshots.
 */
final class SnapshotStore implements ImageSnapshots, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SnapshotStore.class.getName());

    /** Maximum number of snapshots waiting to be written. */
    private static final int MAX_WAITING = 16;

    private static final int IDLE_SECONDS = 10;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final MetadataLog log;
    private final H2Images images;
    private final MetadataEvents events;
    private final Clock clock;
    private final long maxBytes;
    private final long intervalNanos;
    private final ThreadPoolExecutor writer;
    /** Emptied when it is used, so that the first image does not stay in memory. */
    private volatile CompletableFuture<Optional<MetadataImage>> prefetched;

    private final AtomicBoolean busy = new AtomicBoolean();
    private final LongAdder taken = new LongAdder();

    // confined to the loop's thread
    private long bytesSince;
    private long lastNanos;
    private long scrubNanos;
    private String reportedDamage = "";

    SnapshotStore(
            MetadataLog log, H2Images images, MetadataEvents events, Clock clock, long maxBytes, long intervalMs) {
        this.log = log;
        this.images = images;
        this.events = events;
        this.clock = clock;
        this.maxBytes = maxBytes;
        this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(intervalMs);
        this.lastNanos = clock.nanos();
        this.scrubNanos = lastNanos + intervalNanos;
        this.writer = new ThreadPoolExecutor(
                1,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_WAITING),
                Thread.ofPlatform().name("jofka-snapshot").daemon().factory());
        this.writer.allowCoreThreadTimeOut(true);
        this.prefetched = images.stored().isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : CompletableFuture.supplyAsync(this::readNewest, writer);
    }

    long snapshotsTaken() {
        return taken.sum();
    }

    /** Uses the H2 image if it is valid and matches, otherwise the checkpoint's records. */
    @Override
    public MetadataImage load(long index, int term, Iterator<byte[]> records) {
        if (index < 0) {
            return MetadataImage.empty();
        }
        Optional<MetadataImage> read = prefetched.join();
        prefetched = CompletableFuture.completedFuture(Optional.empty());
        if (read.isPresent()
                && read.get().index() == index
                && read.get().term() == term
                && read.get().clusterId().equals(log.clusterId())) {
            LOG.log(System.Logger.Level.INFO, "Loaded metadata up to index {0} from its H2 image", index);
            return read.get();
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "No usable H2 image for index {0}, term {1}; loading metadata from the checkpoint and rewriting the"
                        + " image",
                index,
                term);
        MetadataImage image = decode(index, term, records);
        submit(() -> writeImage(image));
        return image;
    }

    static MetadataImage decode(long index, int term, Iterator<byte[]> records) {
        Iterator<MetadataRecord> each = new Iterator<>() {
            @Override
            public boolean hasNext() {
                return records.hasNext();
            }

            @Override
            public MetadataRecord next() {
                return RecordCodec.record(records.next());
            }
        };
        return ImageRecords.image(() -> each, index, term);
    }

    private Optional<MetadataImage> readNewest() {
        for (H2Images.Stored stored : images.stored()) {
            try (ImageDatabase database = images.open(stored)) {
                return Optional.of(ImageTables.read(database));
            } catch (DamagedImage | RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "Ignoring the H2 image {0}: {1}", stored.file(), e.getMessage());
            }
        }
        return Optional.empty();
    }

    @Override
    public void applied(long bytes) {
        bytesSince += bytes;
    }

    @Override
    public void takeIfDue(MetadataImage image) {
        boolean due = bytesSince >= maxBytes || (bytesSince > 0 && clock.nanos() - lastNanos >= intervalNanos);
        if ((due || isDamaged()) && !busy.get()) {
            take(image, new CompletableFuture<>());
        } else if (clock.nanos() - scrubNanos >= 0) {
            scrubNanos = clock.nanos() + intervalNanos;
            submit(log::scrub);
        }
    }

    /** Reports new damage, and returns whether to try to cure it now. */
    private boolean isDamaged() {
        String damage = log.damage().orElse("");
        boolean isNew = !damage.equals(reportedDamage);
        reportedDamage = damage;
        if (isNew && !damage.isEmpty()) {
            String message = "The metadata is damaged (" + damage + "). A new snapshot replaces it.";
            LOG.log(System.Logger.Level.WARNING, message);
            events.damaged(message, damage);
        }
        return !damage.isEmpty() && (isNew || clock.nanos() - lastNanos >= RETRY_NANOS);
    }

    /** Completes when both the checkpoint and the H2 image are on disk. */
    @Override
    public void take(MetadataImage image, CompletableFuture<Long> done) {
        bytesSince = 0;
        lastNanos = clock.nanos();
        busy.set(true);
        boolean accepted = submit(() -> {
            try {
                long began = clock.nanos();
                boolean fresh = image.index() >= 0 && log.snapshot(image.index(), image.term(), encode(image));
                if (fresh
                        || (image.index() >= 0
                                && images.find(image.index(), image.term()).isEmpty())) {
                    writeImage(image);
                    taken.increment();
                    events.snapshot(image.index(), image.term(), TimeUnit.NANOSECONDS.toMillis(clock.nanos() - began));
                }
                done.complete(image.index());
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "Metadata snapshot up to index " + image.index() + " failed", e);
                events.snapshotFailed(image.index(), String.valueOf(e.getMessage()));
                done.completeExceptionally(e);
            } finally {
                busy.set(false);
            }
        });
        if (!accepted) {
            busy.set(false);
            done.completeExceptionally(
                    new IllegalStateException("too many snapshots are queued, or the node is shutting down"));
        }
    }

    static Iterator<byte[]> encode(MetadataImage image) {
        return ImageRecords.of(image).stream().map(RecordCodec::bytes).iterator();
    }

    private void writeImage(MetadataImage image) {
        images.write(ImageTables.header(image), ImageTables.tables(image));
    }

    private boolean submit(Runnable work) {
        try {
            writer.execute(() -> {
                try {
                    work.run();
                } catch (RuntimeException e) {
                    LOG.log(System.Logger.Level.WARNING, "Cannot write an H2 image", e);
                }
            });
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** Waits for a running snapshot to finish. */
    @Override
    public void close() {
        writer.shutdown();
        try {
            if (!writer.awaitTermination(30, TimeUnit.SECONDS)) {
                writer.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
