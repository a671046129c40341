package io.jofka.node.tier.restore;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.CutReader;
import io.jofka.node.records.read.AbortedFilter;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.tier.backup.BackupStore;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.Backup;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.SavedLog;
import io.jofka.node.tier.proto.Trailer;
import io.jofka.node.tier.store.VerifiedReads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A backup that is being read. Thread-safe; blocks. */
record SourceBackup(String url, BackupStore directory, BackupStore.Listed listed, Backup backup) {
    private static final int REQUEST_BYTES = 4 << 20;

    /** @param object null for a chunk */
    record BackupObject(
            SavedLog log,
            String key,
            long baseOffset,
            long endOffset,
            long bytes,
            int crc,
            @Nullable DataObject object) {
        String damage() {
            return log.getTopic() + "-" + log.getPartition() + ": Offsets " + Math.max(baseOffset, log.getStartOffset())
                    + " to " + (endOffset - 1) + " are unreadable: " + key + " is missing or damaged.";
        }
    }

    /** The objects of a partition, in the order of their offsets. */
    List<BackupObject> pieces(SavedLog log) {
        return Stream.concat(
                        log.getTiered().getObjectsList().stream()
                                .map(object -> new BackupObject(
                                        log,
                                        ObjectKey.of(log.getTiered(), object),
                                        object.getBaseOffset(),
                                        object.getEndOffset(),
                                        size(object),
                                        0,
                                        object)),
                        log.getChunksList().stream()
                                .map(chunk -> new BackupObject(
                                        log,
                                        directory.key(chunk),
                                        chunk.getBaseOffset(),
                                        chunk.getEndOffset(),
                                        chunk.getBytes(),
                                        chunk.getCrc(),
                                        null)))
                .toList();
    }

    static long size(DataObject object) {
        return (long) object.getBatchBytes() + object.getTrailerBytes() + Integer.BYTES;
    }

    String damageMarker(BackupObject piece) {
        DataObject object = piece.object();
        return object == null ? piece.key() + BackupStore.DAMAGED : directory.damageMarker(object.getRandom());
    }

    /** @param readsAll otherwise it reads only the objects that the listings lack, or show with another size or as damaged */
    List<BackupObject> missing(List<SavedLog> logs, boolean readsAll) {
        VerifiedReads store = new VerifiedReads(directory.store());
        Map<String, Long> sizes = store.sizes(directory.chunkDirectory());
        logs.forEach(log -> log.getTiered().getFoldersList().forEach(tiered -> sizes.putAll(store.sizes(tiered))));
        return logs.stream()
                .flatMap(log -> pieces(log).stream())
                .filter(piece -> readsAll
                        || sizes.getOrDefault(piece.key(), -1L) != piece.bytes()
                        || sizes.containsKey(damageMarker(piece)))
                .filter(piece -> !read(piece, _ -> {}))
                .toList();
    }

    /** Passes on the committed batches. Returns false if the object is missing or damaged, perhaps after some of them. */
    boolean read(BackupObject piece, Consumer<BatchReader> sink) {
        VerifiedReads store = new VerifiedReads(directory.store());
        DataObject object = piece.object();
        if (object == null) {
            Optional<ByteBuffer> bytes = store.read(
                            piece.key(),
                            0,
                            (int) piece.bytes(),
                            read -> Frame.verified(piece.key(), read, piece.crc()),
                            _ -> {})
                    .join();
            bytes.ifPresent(
                    batches -> BatchSequence.of(batches, CutReader.ANY_SIZE).forEach(sink));
            return bytes.isPresent();
        }
        return trailer(store, piece.key(), object)
                .map(trailer -> {
                    AbortedFilter aborted = new AbortedFilter(trailer.getAbortedList().stream()
                            .map(range -> new AbortedTransaction(
                                    range.getProducerId(), range.getFirstOffset(), range.getLastOffset(), -1))
                            .toList());
                    return readBlocks(
                            store,
                            piece.key(),
                            trailer,
                            bytes -> BatchSequence.of(bytes, CutReader.ANY_SIZE).forEach(batch -> {
                                if (!aborted.excludes(batch) && !batch.header().isControl()) {
                                    sink.accept(batch);
                                }
                            }));
                })
                .orElse(false);
    }

    static Optional<Trailer> trailer(VerifiedReads store, String key, DataObject object) {
        return store.read(
                        key,
                        object.getBatchBytes(),
                        object.getTrailerBytes(),
                        bytes -> Frame.TRAILER.decode(key, bytes, object.getTrailerCrc()),
                        _ -> {})
                .join();
    }

    /** Passes on verified blocks, several at a time. Returns whether all are intact. */
    static boolean readBlocks(VerifiedReads store, String key, Trailer trailer, Consumer<ByteBuffer> sink) {
        return trailer.getBlocksList().stream()
                .collect(Collectors.groupingBy(
                        block -> block.getPosition() / REQUEST_BYTES, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .allMatch(blocks -> {
                    int from = blocks.getFirst().getPosition();
                    int length =
                            blocks.getLast().getPosition() + blocks.getLast().getBytes() - from;
                    Optional<ByteBuffer> read = store.read(
                                    key,
                                    from,
                                    length,
                                    bytes -> {
                                        if (bytes.length != length
                                                || blocks.stream()
                                                        .anyMatch(block -> Frame.crc(
                                                                        bytes,
                                                                        block.getPosition() - from,
                                                                        block.getBytes())
                                                                != block.getCrc())) {
                                            throw new IOException("Object " + key + " is damaged");
                                        }
                                        return ByteBuffer.wrap(bytes);
                                    },
                                    _ -> {})
                            .join();
                    read.ifPresent(sink);
                    return read.isPresent();
                });
    }
}
