package io.jofka.node.backup.restore;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.Finding;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.Chunk;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.BackupStore;
import io.jofka.node.backup.save.DamageMarkers;
import io.jofka.node.backup.save.NamedObjects;
import io.jofka.node.backup.save.VerifiedObjects;
import io.jofka.node.records.read.AbortedFilter;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Trailer;
import io.jofka.node.tier.store.ReadAhead;
import io.jofka.node.tier.store.VerifiedReads;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A backup that is being read. Thread-safe; blocks. The notes come from the choice among the backups. */
record SourceBackup(
        BackupSource source, BackupStore directory, BackupStore.Listed listed, Backup backup, List<Finding> notes) {
    private static final int WINDOW_BYTES = 4 << 20;

    /** No node has checked the batches of a folder. */
    private static final InflationLimits OF_FOLDER =
            new InflationLimits(BackupStore.MAX_OBJECT_BYTES, Integer.MAX_VALUE);

    /**
     * A tiered object, a chunk, or the file of a converted folder.
     *
     * @param random the random part of the key
     * @param chunk the default instance unless it is a chunk
     * @param object null unless it is tiered
     */
    record BackupObject(
            SavedLog log,
            String key,
            long baseOffset,
            long endOffset,
            long bytes,
            long random,
            Chunk chunk,
            @Nullable DataObject object) {
        boolean isChunk() {
            return object == null && log.getFile().isEmpty();
        }

        Finding damage() {
            return unreadable(
                    log,
                    "Offsets " + Math.max(baseOffset, log.getStartOffset()) + " to " + (endOffset - 1)
                            + " are unreadable: " + key + " is missing or damaged.");
        }
    }

    static Finding unreadable(SavedLog log, String why) {
        String partition = log.getTopic() + "-" + log.getPartition();
        return Finding.error("records-unreadable", partition, partition + ": " + why, "");
    }

    /** @param bytes of a chunk; other objects are too large to be read ahead */
    record Fetched(BackupObject piece, CompletableFuture<Optional<ByteBuffer>> bytes) {}

    /** The objects of a partition, in the order of their offsets. */
    List<BackupObject> pieces(SavedLog log) {
        if (!log.getFile().isEmpty()) {
            return List.of(new BackupObject(
                    log,
                    log.getFile(),
                    log.getStartOffset(),
                    log.getEndOffset(),
                    log.getFileSize(),
                    0,
                    Chunk.getDefaultInstance(),
                    null));
        }
        return Stream.concat(
                        log.getTiered().getObjectsList().stream()
                                .map(object -> new BackupObject(
                                        log,
                                        ObjectKey.of(log.getTiered(), object),
                                        object.getBaseOffset(),
                                        object.getEndOffset(),
                                        VerifiedObjects.size(object),
                                        object.getRandom(),
                                        Chunk.getDefaultInstance(),
                                        object)),
                        log.getChunksList().stream()
                                .map(chunk -> new BackupObject(
                                        log,
                                        directory.key(chunk),
                                        chunk.getBaseOffset(),
                                        chunk.getEndOffset(),
                                        chunk.getBytes(),
                                        chunk.getRandom(),
                                        chunk,
                                        null)))
                .toList();
    }

    /** @param readsAll otherwise it reads only the objects that the listings lack, or show with another size or as damaged */
    List<BackupObject> missing(BackupContext cluster, List<SavedLog> logs, boolean readsAll) {
        List<BackupObject> pieces =
                logs.stream().flatMap(log -> pieces(log).stream()).toList();
        Set<String> known = pieces.stream()
                .map(BackupObject::key)
                .distinct()
                .filter(source.isKnownDamaged())
                .collect(Collectors.toSet());
        Set<String> unlisted = NamedObjects.unlisted(cluster, directory, backup, logs).stream()
                .map(NamedObjects.Named::key)
                .collect(Collectors.toSet());
        Set<Long> marked = DamageMarkers.of(directory).list();
        // the checksum of a chunk shows whether the damage of its pack is within it
        Map<Boolean, List<BackupObject>> isCertain = pieces.stream()
                .filter(piece -> readsAll
                        || known.contains(piece.key())
                        || unlisted.contains(piece.key())
                        || marked.contains(piece.random()))
                .collect(Collectors.partitioningBy(piece -> known.contains(piece.key()) && !piece.isChunk()));
        return Stream.concat(
                        isCertain.getOrDefault(true, List.of()).stream(),
                        readAll(cluster, isCertain.getOrDefault(false, List.of()), _ -> {}).stream())
                .toList();
    }

    /** Passes on the committed batches, on several threads. Returns the objects that are missing or damaged. */
    List<BackupObject> readAll(BackupContext cluster, List<BackupObject> pieces, Consumer<BatchReader> sink) {
        int share = Math.max(1, Math.ceilDiv(pieces.size(), RestoreRun.THREADS));
        return cluster
                .inParallel(
                        RestoreRun.THREADS,
                        Lists.partition(pieces, share),
                        some -> Streams.stream(fetch(some))
                                .filter(fetched -> !read(fetched, sink))
                                .map(Fetched::piece)
                                .toList())
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Reads ahead of the caller. */
    Iterable<Fetched> fetch(List<BackupObject> pieces) {
        return ReadAhead.of(
                pieces,
                piece -> piece.chunk().getBytes(),
                piece -> new Fetched(
                        piece,
                        piece.isChunk()
                                ? new VerifiedReads(directory.store())
                                        .read(
                                                piece.key(),
                                                piece.chunk().getPosition(),
                                                piece.chunk().getBytes(),
                                                read -> Frame.verified(
                                                        piece.key(),
                                                        read,
                                                        piece.chunk().getCrc()),
                                                _ -> {})
                                : CompletableFuture.completedFuture(Optional.empty())));
    }

    /** Passes on the committed batches. Returns false if the object is missing or damaged, perhaps after some of them. */
    boolean read(Fetched fetched, Consumer<BatchReader> sink) {
        BackupObject piece = fetched.piece();
        VerifiedReads store = new VerifiedReads(directory.store());
        DataObject object = piece.object();
        try {
            if (object != null) {
                return VerifiedObjects.trailer(store, piece.key(), object)
                        .map(trailer -> readTiered(store, piece, trailer, sink))
                        .orElse(false);
            } else if (!piece.log().getFile().isEmpty()) {
                return readFile(store, piece, sink);
            }
            Optional<ByteBuffer> bytes = fetched.bytes().join();
            bytes.ifPresent(batches -> pass(piece, batches, sink));
            return bytes.isPresent();
        } catch (BadBatch damaged) {
            return false;
        }
    }

    private boolean readTiered(VerifiedReads store, BackupObject piece, Trailer trailer, Consumer<BatchReader> sink) {
        AbortedFilter aborted = new AbortedFilter(trailer.getAbortedList().stream()
                .map(range -> new AbortedTransaction(
                        range.getProducerId(), range.getFirstOffset(), range.getLastOffset(), -1))
                .toList());
        return VerifiedObjects.readBlocks(
                store,
                piece.key(),
                trailer,
                bytes -> BatchSequence.of(bytes, limits()).forEach(batch -> {
                    if (!aborted.excludes(batch) && !batch.header().isControl()) {
                        sink.accept(batch);
                    }
                }));
    }

    /** Reads windows of whole batches. */
    private boolean readFile(VerifiedReads store, BackupObject piece, Consumer<BatchReader> sink) {
        long from = 0;
        int length = WINDOW_BYTES;
        do {
            ByteBuffer window = store.read(piece.key(), from, length, ByteBuffer::wrap, _ -> {})
                    .join()
                    .orElse(ByteBuffer.allocate(0));
            int whole = 0;
            int size = BatchFields.sizeAt(window, 0);
            while (size > 0 && size <= window.limit() - whole) {
                whole += size;
                size = BatchFields.sizeAt(window, whole);
            }
            if (whole == 0 && size <= length) {
                return false;
            }
            pass(piece, window.limit(whole), sink);
            from += whole;
            length = Math.max(WINDOW_BYTES, size);
        } while (from < piece.bytes());
        return true;
    }

    private void pass(BackupObject piece, ByteBuffer batches, Consumer<BatchReader> sink) {
        for (BatchReader batch : BatchSequence.of(batches, limits())) {
            if (source.isFolder()
                    && (!BatchFields.crcMatches(batch.bytes().slice(), 0)
                            || batch.header().nextOffset() > piece.log().getEndOffset())) {
                throw new BadBatch(Fault.CORRUPT_BATCH, "The batch is damaged.");
            } else if (!batch.header().isControl()) {
                sink.accept(batch);
            }
        }
    }

    private InflationLimits limits() {
        return source.isFolder() ? OF_FOLDER : InflationLimits.ANY_SIZE;
    }
}
