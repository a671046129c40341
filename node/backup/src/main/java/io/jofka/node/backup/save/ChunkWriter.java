package io.jofka.node.backup.save;

import com.google.common.primitives.Bytes;
import io.jofka.node.backup.proto.Chunk;
import io.jofka.node.backup.proto.Pack;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Stores the new chunks of one backup, alone or in packs. Thread-safe; blocks, and throws problems. */
final class ChunkWriter {
    /** Of all packs that are still being filled. */
    private static final int MAX_OPEN_BYTES = 4 * BackupRules.OBJECT_BYTES;

    private record OpenPack(Pack.Builder pack, List<byte[]> chunks) {}

    private final BackupContext cluster;
    private final Uploads uploads;
    /** By the random part of each new object. */
    private final Map<Long, Boolean> isPack = new ConcurrentHashMap<>();

    private final List<Pack> packs = new ArrayList<>();

    /** By their numbers. */
    private final Map<Long, OpenPack> open = new TreeMap<>();

    ChunkWriter(BackupContext cluster, BackupTarget target) {
        this.cluster = cluster;
        this.uploads = new Uploads(cluster, target);
    }

    /** Returns the chunk with its place. */
    Chunk writeAlone(Chunk chunk, byte[] bytes) {
        long random = newObject(false);
        uploads.start(random, bytes);
        return chunk.toBuilder().setRandom(random).build();
    }

    /** Adds the chunk to a pack with this number, and returns it with its place. */
    Chunk writePacked(Chunk chunk, byte[] bytes, long number) {
        Chunk placed;
        Optional<OpenPack> full;
        synchronized (this) {
            full = withoutRoom(number, bytes.length).map(this::close);
            OpenPack into = open.computeIfAbsent(
                    number,
                    _ -> new OpenPack(
                            Pack.newBuilder().setRandom(newObject(true)).setNumber(number), new ArrayList<>()));
            placed = chunk.toBuilder()
                    .setRandom(into.pack().getRandom())
                    .setPosition(into.pack().getBytes())
                    .build();
            into.chunks().add(bytes);
            into.pack().setBytes(placed.getPosition() + bytes.length);
        }
        full.ifPresent(this::upload);
        return placed;
    }

    private Optional<OpenPack> withoutRoom(long number, int bytes) {
        OpenPack own = open.get(number);
        if (own != null && own.pack().getBytes() + bytes > BackupRules.OBJECT_BYTES) {
            return Optional.of(own);
        }
        return open.values().stream().mapToInt(one -> one.pack().getBytes()).sum() > MAX_OPEN_BYTES
                ? Optional.of(Collections.max(
                        open.values(), Comparator.comparingInt(one -> one.pack().getBytes())))
                : Optional.empty();
    }

    private OpenPack close(OpenPack full) {
        open.remove(full.pack().getNumber());
        packs.add(full.pack().setWrittenMs(cluster.wallMs()).build());
        return full;
    }

    private void upload(OpenPack full) {
        uploads.start(full.pack().getRandom(), Bytes.concat(full.chunks().toArray(byte[][]::new)));
    }

    private long newObject(boolean asPack) {
        long random = cluster.platform().node().random().nextLong();
        isPack.put(random, asPack);
        return random;
    }

    boolean hasWritten(Chunk chunk) {
        return isPack.containsKey(chunk.getRandom());
    }

    boolean hasPacked(Chunk chunk) {
        return isPack.getOrDefault(chunk.getRandom(), false);
    }

    /** Waits until the store has all chunks, and returns the new packs. */
    synchronized List<Pack> finish() {
        List.copyOf(open.values()).forEach(rest -> upload(close(rest)));
        uploads.awaitAll();
        return List.copyOf(packs);
    }
}
