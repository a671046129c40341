package io.jofka.node.backup.save;

import io.jofka.node.backup.proto.Chunk;
import io.jofka.node.backup.proto.Pack;
import io.jofka.node.backup.proto.SavedLog;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which backups stay, and which chunks the next one uses again. Pure. */
final class BackupRules {
    /** The limit of a chunk and of a pack. */
    static final int OBJECT_BYTES = 4 << 20;

    /** A chunk of this size is worth a call of its own. */
    static final int LARGE_CHUNK_BYTES = 1 << 20;

    private static final int MERGE_FACTOR = 16;

    private BackupRules() {}

    /** A restore can go back to any time from {@code oldestMs} on, so the newest usable backup up to that time stays too. */
    static Stream<BackupStore.Listed> expired(
            List<BackupStore.Listed> newestFirst, long oldestMs, Predicate<BackupStore.Listed> isUsable) {
        return newestFirst.stream()
                .dropWhile(backup -> backup.timeMs() > oldestMs || !isUsable.test(backup))
                .skip(1);
    }

    /** The chunks from an offset on that belong to later cuts too. */
    static List<Chunk> reusable(SavedLog earlier, long from) {
        List<Chunk> chunks = earlier.getChunksList().stream()
                .filter(chunk -> chunk.getEndOffset() > from && chunk.getEndOffset() <= earlier.getStableOffset())
                .toList();
        return chunks.isEmpty() || chunks.getFirst().getBaseOffset() > from ? List.of() : chunks;
    }

    /**
     * Whether the backup with this number replaces the pack, to join the chunks of each partition. Every 16th backup merges the packs
     * of the last 16, every 256th those of the last 256, and so on. So a partition has few chunks, and a record is written only a few times.
     */
    static boolean isMerged(Pack pack, long number) {
        long span = 1;
        while (number % (span * MERGE_FACTOR) == 0) {
            span *= MERGE_FACTOR;
        }
        return pack.getNumber() > number - span;
    }

    /** The packs that hold chunks of these logs, but also other bytes. Those may be records that were deleted. */
    static Stream<Pack> partlyUsed(Collection<Pack> packs, Collection<SavedLog> logs) {
        Map<Long, Long> used = logs.stream()
                .flatMap(log -> log.getChunksList().stream())
                .collect(Collectors.groupingBy(Chunk::getRandom, Collectors.summingLong(Chunk::getBytes)));
        return packs.stream().filter(pack -> used.getOrDefault(pack.getRandom(), Long.MAX_VALUE) < pack.getBytes());
    }
}
