package io.jofka.node.tier.backup;

import io.jofka.node.tier.proto.Chunk;
import io.jofka.node.tier.proto.SavedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Which backups stay, and which chunks the next one uses again. Pure. */
final class BackupRules {
    static final int CHUNK_BYTES = 4 << 20;
    private static final int MERGED_CHUNKS = 16;
    private static final long HOUR_MS = 3_600_000;
    private static final long DAY_MS = 24 * HOUR_MS;

    private BackupRules() {}

    /**
     * The newest two stay in any case. Of the scheduled ones, only the last of each hour stays after an hour, and the last
     * of each day after a day.
     */
    static List<BackupStore.Listed> expired(List<BackupStore.Listed> newestFirst, long nowMs, long keepMs) {
        List<BackupStore.Listed> expired = new ArrayList<>();
        for (int i = 2; i < newestFirst.size(); i++) {
            BackupStore.Listed backup = newestFirst.get(i);
            long ageMs = nowMs - backup.timeMs();
            long periodMs = ageMs > DAY_MS ? DAY_MS : ageMs > HOUR_MS ? HOUR_MS : 1;
            boolean hasNewerInPeriod = newestFirst.get(i - 1).timeMs() / periodMs == backup.timeMs() / periodMs;
            if (ageMs > keepMs || (backup.isScheduled() && hasNewerInPeriod)) {
                expired.add(backup);
            }
        }
        return expired;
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
