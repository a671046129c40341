package io.jofka.node.tier.backup;

import io.jofka.node.tier.proto.Chunk;
import io.jofka.node.tier.proto.SavedLog;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Which backups stay, and which chunks the next one uses again. Pure. */
final class BackupRules {
    static final int CHUNK_BYTES = 4 << 20;
    private static final int MERGED_CHUNKS = 16;

    private BackupRules() {}

    /** A restore can go back to any time from {@code oldestMs} on, so the newest usable backup up to that time stays too. */
    static Stream<BackupStore.Listed> expired(
            List<BackupStore.Listed> newestFirst, long oldestMs, Predicate<BackupStore.Listed> isUsable) {
        return newestFirst.stream()
                .dropWhile(backup -> backup.timeMs() > oldestMs || !isUsable.test(backup))
                .skip(1);
    }

    /** The intact chunks from an offset on. Many small ones at the end are left out, so that they are merged. */
    static List<Chunk> reusable(SavedLog earlier, long from, Predicate<Chunk> isIntact) {
        List<Chunk> chunks = earlier.getChunksList().stream()
                .filter(chunk -> chunk.getEndOffset() > from && chunk.getEndOffset() <= earlier.getStableOffset())
                .takeWhile(isIntact)
                .toList();
        if (chunks.isEmpty() || chunks.getFirst().getBaseOffset() > from) {
            return List.of();
        }
        int kept = chunks.size();
        long laterBytes = 0;
        for (int i = chunks.size() - 1; i >= 0 && laterBytes + chunks.get(i).getBytes() <= CHUNK_BYTES; i--) {
            // each byte is copied only a few times, since its chunk grows fivefold
            if (chunks.size() - i >= MERGED_CHUNKS && 4L * chunks.get(i).getBytes() <= laterBytes) {
                kept = i;
            }
            laterBytes += chunks.get(i).getBytes();
        }
        return chunks.subList(0, kept);
    }
}
