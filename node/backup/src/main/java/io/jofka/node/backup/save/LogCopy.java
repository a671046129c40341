package io.jofka.node.backup.save;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchRewriter;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.node.backup.proto.Chunk;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.common.Invariant;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.proto.Manifest;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Saves the records of one partition that neither its tiered objects nor earlier chunks have. Blocks; single use.
 *
 * <pre>
 * start offset                                             stable offset      end offset
 *      |[ tiered objects ][ earlier chunks ][ new chunks ]       |[ new chunks ]   |
 * </pre>
 *
 * A <em>chunk</em> has whole committed batches. One that ends at or below the stable offset belongs to every
 * later backup too. Above it, a transaction that was open at this cut may be committed at the next.
 *
 * <p>Invariant: batches are saved in the order of their offsets, each once, and none that begins after the cut.
 */
final class LogCopy {
    private static final int FETCH_BYTES = 1 << 20;
    private static final int TIMEOUT_MS = 60_000;

    /** The partition cannot be read, and waiting has not helped or cannot. */
    static final class Unreadable extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final boolean isDamage;

        Unreadable(String why, boolean isDamage) {
            super(why, null, false, false);
            this.isDamage = isDamage;
        }

        boolean isDamage() {
            return isDamage;
        }
    }

    private final BackupContext cluster;
    private final BackupTarget target;
    private final ChunkWriter writer;
    private final EarlierChunks earlierChunks;
    private final Cuts.Part part;
    private final SavedLog.Builder saved;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private final CutReader reader = new CutReader(this::read);
    private Chunk.Builder currentChunk = Chunk.newBuilder();
    private long addedEnd;

    /** Of the pack for the current chunk. */
    private long packNumber;

    /** Whether the current chunk continues a full one. */
    private boolean isRemainder;

    LogCopy(
            BackupContext cluster,
            BackupTarget target,
            ChunkWriter writer,
            EarlierChunks earlierChunks,
            Cuts.Part part) {
        this.writer = writer;
        this.earlierChunks = earlierChunks;
        this.packNumber = earlierChunks.number();
        this.cluster = cluster;
        this.target = target;
        this.part = part;
        this.saved = SavedLog.newBuilder()
                .setTopic(part.topic().name())
                .setPartition(part.id().partition())
                .setStartOffset(part.offsets().logStartOffset())
                .setStableOffset(part.offsets().lastStableOffset())
                .setEndOffset(part.offsets().highWatermark());
    }

    /** Has only the tiered objects, which cost nothing. */
    SavedLog withoutChunks(Manifest remote) {
        long end = addTiered(remote);
        return saved.hasTiered()
                ? saved.setStableOffset(end).setEndOffset(end).build()
                : saved.setStartOffset(saved.getEndOffset()).build();
    }

    /** Returns the first offset that they lack. */
    private long addTiered(Manifest remote) {
        Manifest tiered = Manifests.startingAt(remote, saved.getStartOffset());
        return tiered.getObjectsCount() == 0
                ? saved.getStartOffset()
                : saved.setTiered(tiered).getTiered().getObjectsList().getLast().getEndOffset();
    }

    /**
     * An earlier chunk is used again without reading the log, unless its object is replaced or the log may have lost some of its records.
     *
     * @param mayHaveLostRecords whether to compare all chunks with the log
     */
    SavedLog run(Manifest remote, SavedLog earlier, boolean mayHaveLostRecords) {
        long first = addTiered(remote);
        List<Chunk> reusable = BackupRules.reusable(earlier, first).stream()
                .takeWhile(chunk -> chunk.getEndOffset() <= saved.getStableOffset())
                .toList();
        long nowMs = cluster.wallMs();
        TopicSettings topic = cluster.settings(part.topic());
        // a replaced chunk could lose a tombstone, while a kept one has the value that it has deleted
        boolean mayLoseTombstones = topic.compact()
                && reusable.stream().anyMatch(earlierChunks::isReplaced)
                && Math.abs(nowMs - earlier.getComparedMs()) >= topic.deleteRetentionMs() / 2;
        boolean comparesAll =
                mayHaveLostRecords || mayLoseTombstones || reusable.isEmpty() || !isStillInLog(reusable.getLast());
        saved.setComparedMs(
                comparesAll || earlier.getComparedMs() == 0 ? (topic.compact() ? nowMs : 0) : earlier.getComparedMs());
        currentChunk.setBaseOffset(first);
        reader.readStable(addEarlier(reusable, first, comparesAll), saved.getStableOffset(), this::add);
        flush(Chunk.getDefaultInstance(), true);
        reader.readUnstable(saved.getStableOffset(), saved.getEndOffset(), this::add);
        flush(Chunk.getDefaultInstance(), true);
        return saved.build();
    }

    /** Returns the first offset that the chunks lack. Replaced ones are joined with each other, and the last with the new records. */
    private long addEarlier(List<Chunk> chunks, long first, boolean comparesAll) {
        long from = first;
        for (int i = 0; i < chunks.size(); i++) {
            Chunk chunk = chunks.get(i);
            boolean isReplaced = earlierChunks.isReplaced(chunk);
            if (isReplaced || comparesAll || chunk.getBaseOffset() < first) {
                packNumber = Math.min(packNumber, earlierChunks.packNumber(chunk));
                reader.readStable(from, chunk.getEndOffset(), this::add);
                boolean isLast = i + 1 == chunks.size();
                if (!isReplaced || !(isLast || earlierChunks.isReplaced(chunks.get(i + 1)))) {
                    flush(isReplaced ? Chunk.getDefaultInstance() : chunk, isLast || isPacked(chunks.get(i + 1)));
                }
            } else {
                saved.addChunks(chunk);
                currentChunk.setBaseOffset(chunk.getEndOffset());
            }
            from = Math.max(chunk.getEndOffset(), currentChunk.getBaseOffset());
        }
        return from;
    }

    private boolean isPacked(Chunk chunk) {
        return earlierChunks.isPacked(chunk) || writer.hasPacked(chunk);
    }

    boolean hasMissedRecords() {
        return reader.hasMissedRecords();
    }

    /** An unclean election or a disk rollback can reuse offsets. If the batch is damaged in the log, the chunk is the better copy. */
    private boolean isStillInLog(Chunk chunk) {
        try {
            Iterator<BatchReader> found =
                    fetch(chunk.getEndOffset() - 1, false, 1).batches().iterator();
            return found.hasNext() && Frame.crc(found.next().bytes()) == chunk.getLastBatchCrc();
        } catch (Unreadable e) {
            if (!e.isDamage) {
                throw e;
            }
            return true;
        }
    }

    private CutReader.Page read(long offset, boolean committed) {
        CutReader.Page page = fetch(offset, committed, FETCH_BYTES);
        if (page.isDeleted()) {
            buffer.reset();
            saved.clearChunks();
            currentChunk = Chunk.newBuilder().setBaseOffset(page.nextOffset());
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
        long startNanos = cluster.platform().clock().nanos();
        return cluster.withRetries(TIMEOUT_MS, () -> {
            target.pin().renew();
            Optional<PartitionImage> partition = cluster.currentImage().partition(part.id());
            if (partition.isEmpty()) {
                return new CutReader.Page(List.of(), saved.getEndOffset(), true);
            } else if (partition.get().leader() < 0) {
                throw new Unreadable("It has no leader.", false);
            }
            return switch (cluster.platform()
                    .partitions()
                    .fetch()
                    .fetchLoaded(request)
                    .getFirst()) {
                case FetchOutcome.Data data
                when data.slice().nextOffset() > offset -> BackupContext.page(data, committed);
                case FetchOutcome.Rejected rejected
                when rejected.offsets().logStartOffset() > offset ->
                    new CutReader.Page(List.of(), rejected.offsets().logStartOffset(), true);
                case FetchOutcome.Rejected rejected ->
                    throw failure(rejected.detail(), rejected.fault() == Fault.RECORDS_DAMAGED, startNanos);
                default -> throw failure("It has no records at offset " + offset + ".", false, startNanos);
            };
        });
    }

    private RuntimeException failure(String why, boolean isDamage, long startNanos) {
        return isDamage
                        || cluster.platform().clock().nanos() - startNanos
                                >= TimeUnit.MILLISECONDS.toNanos(BackupTarget.PATIENCE_MS)
                ? new Unreadable(why, isDamage)
                : Cuts.unreadable(part.topic(), part.id(), why);
    }

    private void add(BatchReader stored) {
        BatchHeader header = stored.header();
        BatchReader batch = header.baseOffset() < saved.getStartOffset() ? withoutDeletedRecords(stored) : stored;
        ByteBuffer bytes = batch.bytes();
        if (batch.header().recordCount() == 0) {
            return;
        }
        Invariant.check(
                header.nextOffset() > addedEnd && header.baseOffset() < saved.getEndOffset(),
                "the batch at offset %s is saved twice, or lies after the cut",
                header.baseOffset());
        addedEnd = header.nextOffset();
        if (buffer.size() + bytes.remaining() > BackupRules.OBJECT_BYTES) {
            flush(Chunk.getDefaultInstance(), false);
            isRemainder = true;
        }
        target.observer().accept(batch);
        currentChunk
                .setRecords(currentChunk.getRecords() + batch.header().recordCount())
                .setEndOffset(stored.header().nextOffset())
                .setLastBatchCrc(Frame.crc(stored.bytes()));
        buffer.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
    }

    /** The log starts within this batch. */
    private BatchReader withoutDeletedRecords(BatchReader batch) {
        ByteBuffer rest = new BatchRewriter(batch.header().compression(), -1, InflationLimits.ANY_SIZE)
                .rewrite(batch.bytes(), 0, record -> record.offset() >= saved.getStartOffset(), OptionalLong.empty());
        return BatchReader.of(ByteBuffer.allocate(rest.remaining()).put(rest).flip(), 0, InflationLimits.ANY_SIZE);
    }

    /**
     * Ends the current chunk. Only one that later merges can enlarge goes into a pack, since they write all of a pack again.
     *
     * @param earlier is used again if it has the same bytes
     * @param canGrow false if the next chunk is an object of its own
     */
    private void flush(Chunk earlier, boolean canGrow) {
        if (buffer.size() > 0) {
            byte[] bytes = buffer.toByteArray();
            Chunk chunk = currentChunk
                    .setBytes(bytes.length)
                    .setCrc(Frame.crc(bytes, 0, bytes.length))
                    .build();
            if (earlier.getBytes() == bytes.length
                    && earlier.getCrc() == chunk.getCrc()
                    && earlier.getEndOffset() == chunk.getEndOffset()) {
                saved.addChunks(currentChunk.setRandom(earlier.getRandom()).setPosition(earlier.getPosition()));
            } else if (canGrow && !isRemainder && bytes.length < BackupRules.LARGE_CHUNK_BYTES) {
                saved.addChunks(writer.writePacked(chunk, bytes, packNumber));
            } else {
                saved.addChunks(writer.writeAlone(chunk, bytes));
            }
            currentChunk = Chunk.newBuilder().setBaseOffset(chunk.getEndOffset());
            buffer.reset();
        }
        packNumber = earlierChunks.number();
        isRemainder = false;
    }
}
