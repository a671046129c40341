package io.jofka.node.tier.backup;

import com.google.common.base.Throwables;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.CutReader;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.records.read.AbortedFilter;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.proto.Chunk;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.proto.SavedLog;
import io.jofka.node.tier.store.ObjectStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/** Saves the records of one partition that neither its tiered objects nor earlier chunks have. Blocks; single use. */
final class LogCopy {
    private static final int FETCH_BYTES = 1 << 20;
    private static final int TIMEOUT_MS = 60_000;

    private final BackupContext cluster;
    private final BackupStore target;
    private final StorePin pin;
    private final Cuts.Part part;
    private final SavedLog.Builder saved;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private final CutReader reader = new CutReader(this::read);
    private final Chunk.Builder currentChunk = Chunk.newBuilder();

    LogCopy(BackupContext cluster, BackupStore target, StorePin pin, Cuts.Part part) {
        this.cluster = cluster;
        this.target = target;
        this.pin = pin;
        this.part = part;
        this.saved = SavedLog.newBuilder()
                .setTopic(part.topic().name())
                .setPartition(part.id().partition())
                .setStartOffset(part.offsets().logStartOffset())
                .setStableOffset(part.offsets().lastStableOffset())
                .setEndOffset(part.offsets().highWatermark());
    }

    SavedLog withoutRecords() {
        return saved.setStartOffset(saved.getEndOffset()).build();
    }

    SavedLog run(Manifest remote, SavedLog earlier, Predicate<Chunk> isIntact) {
        Manifest tiered = Manifests.startingAt(remote, saved.getStartOffset());
        long from = saved.getStartOffset();
        if (tiered.getObjectsCount() > 0) {
            from = saved.setTiered(tiered)
                    .getTiered()
                    .getObjectsList()
                    .getLast()
                    .getEndOffset();
        }
        List<Chunk> reused = BackupRules.reusable(earlier, from, isIntact);
        if (!reused.isEmpty() && isStillInLog(reused.getLast())) {
            saved.addAllChunks(reused);
            from = reused.getLast().getEndOffset();
        }
        currentChunk.setBaseOffset(from);
        try {
            reader.readStable(from, saved.getStableOffset(), this::add);
            flush();
            reader.readUnstable(saved.getStableOffset(), saved.getEndOffset(), this::add);
            flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return saved.build();
    }

    boolean hasMissedRecords() {
        return reader.hasMissedRecords();
    }

    /** Checks that the chunk's last batch is unchanged: an unclean election or a disk rollback can reuse offsets. */
    private boolean isStillInLog(Chunk chunk) {
        if (chunk.getEndOffset() > saved.getStableOffset()) {
            return false;
        }
        Iterator<BatchReader> found =
                fetch(chunk.getEndOffset() - 1, false, 1).batches().iterator();
        return found.hasNext() && Frame.crc(found.next().bytes()) == chunk.getLastBatchCrc();
    }

    private CutReader.Page read(long offset, boolean committed) {
        CutReader.Page page = fetch(offset, committed, FETCH_BYTES);
        if (page.isDeleted()) {
            buffer.reset();
            saved.clearChunks();
            currentChunk.setBaseOffset(page.nextOffset());
        }
        return page;
    }

    private CutReader.Page fetch(long offset, boolean committed, int maxBytes) {
        var request = new FetchService.FetchRequest(
                List.of(new FetchService.FetchPosition(part.id(), offset, maxBytes)),
                0,
                maxBytes,
                0,
                committed ? FetchService.Isolation.READ_COMMITTED : FetchService.Isolation.READ_UNCOMMITTED);
        return cluster.withRetries(TIMEOUT_MS, () -> {
            pin.renew();
            if (cluster.currentImage().topic(part.id().topicId()).isEmpty()) {
                return new CutReader.Page(List.of(), saved.getEndOffset(), true);
            }
            return switch (cluster.platform()
                    .partitions()
                    .fetch()
                    .fetchLoaded(request)
                    .getFirst()) {
                case FetchOutcome.Data data when data.slice().nextOffset() > offset -> page(data, committed);
                case FetchOutcome.Rejected rejected
                when rejected.offsets().logStartOffset() > offset ->
                    new CutReader.Page(List.of(), rejected.offsets().logStartOffset(), true);
                case FetchOutcome.Rejected rejected ->
                    throw Cuts.unreadable(part.topic(), part.id(), rejected.detail());
                default ->
                    throw Cuts.unreadable(part.topic(), part.id(), "It has no records at offset " + offset + ".");
            };
        });
    }

    static CutReader.Page page(FetchOutcome.Data data, boolean committed) {
        try (LogSlice slice = data.slice()) {
            AbortedFilter aborted = new AbortedFilter(data.aborted());
            List<BatchReader> batches = new ArrayList<>();
            for (BatchReader batch : BatchSequence.of(
                    ByteBuffer.allocate(slice.sizeBytes()).put(slice.toBuffer()).flip(), CutReader.ANY_SIZE)) {
                if (!committed || !aborted.excludes(batch)) {
                    batches.add(batch);
                }
            }
            return new CutReader.Page(batches, slice.nextOffset(), false);
        }
    }

    private void add(BatchReader batch) {
        ByteBuffer bytes = batch.bytes();
        if (buffer.size() + bytes.remaining() > BackupRules.CHUNK_BYTES) {
            flush();
        }
        buffer.write(bytes.array(), bytes.arrayOffset(), bytes.remaining());
        currentChunk.setEndOffset(batch.header().nextOffset()).setLastBatchCrc(Frame.crc(bytes));
    }

    private void flush() {
        if (buffer.size() > 0) {
            byte[] bytes = buffer.toByteArray();
            Chunk chunk = currentChunk
                    .setRandom(cluster.platform().node().random().nextLong())
                    .setBytes(bytes.length)
                    .setCrc(Frame.crc(bytes, 0, bytes.length))
                    .build();
            var _ = cluster.withRetries(BackupContext.TIMEOUT_MS, () -> put(chunk, bytes));
            saved.addChunks(chunk);
            currentChunk.setBaseOffset(chunk.getEndOffset());
            buffer.reset();
        }
    }

    /** Uploads the chunk. A failure of the store becomes a retriable error, so that it does not end a long backup. */
    private Chunk put(Chunk chunk, byte[] bytes) {
        pin.renew();
        try {
            target.store().put(target.key(chunk), ObjectStore.Content.of(bytes)).join();
            return chunk;
        } catch (CompletionException e) {
            throw new ProblemException(
                    Fault.REMOTE_UNAVAILABLE,
                    "The store failed: " + Throwables.getRootCause(e).getMessage());
        }
    }
}
