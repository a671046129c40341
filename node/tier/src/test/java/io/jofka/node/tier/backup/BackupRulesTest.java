package io.jofka.node.tier.backup;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.node.tier.proto.Chunk;
import io.jofka.node.tier.proto.SavedLog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupRulesTest {
    private static final long MINUTE_MS = 60_000;
    private static final long DAY_MS = 1_440 * MINUTE_MS;

    @Test
    void everyTimeWithinThePeriodKeepsItsBackup() {
        List<BackupStore.Listed> kept = new ArrayList<>();
        for (long nowMs = 0; nowMs <= 10 * DAY_MS; nowMs += 5 * MINUTE_MS) {
            kept.addFirst(new BackupStore.Listed("", nowMs, true, 1, "complete"));
            kept.removeAll(BackupRules.expired(kept, nowMs + MINUTE_MS - 7 * DAY_MS, _ -> true)
                    .toList());
        }

        assertThat(kept, hasSize(7 * 288 + 1));
        assertThat(kept.getLast().timeMs(), is(3 * DAY_MS));
        assertThat(
                "the last one stays for good",
                BackupRules.expired(kept, 100 * DAY_MS, _ -> true).toList(),
                is(kept.subList(1, kept.size())));
        assertThat(
                "a damaged one stands for no other",
                BackupRules.expired(kept, 100 * DAY_MS, one -> !one.equals(kept.getFirst()))
                        .toList(),
                is(kept.subList(2, kept.size())));
    }

    @Test
    void aQuietPartitionKeepsFewChunksAndIsUploadedOnlyAFewTimes() {
        SavedLog log = SavedLog.getDefaultInstance();
        long uploaded = 0;
        for (int end = 1; end <= 10_000; end++) {
            List<Chunk> reused = BackupRules.reusable(log, 0, _ -> true);
            long from = reused.isEmpty() ? 0 : reused.getLast().getEndOffset();
            uploaded += end - from;
            log = SavedLog.newBuilder()
                    .setStableOffset(end)
                    .addAllChunks(reused)
                    .addChunks(chunk(from, end))
                    .build();
        }

        assertThat(log.getChunksCount(), lessThan(50));
        assertThat(uploaded, lessThan(60_000L));
    }

    @Test
    void chunksBehindAnOpenTransactionOrALostChunkAreNotUsedAgain() {
        SavedLog log = SavedLog.newBuilder()
                .setStableOffset(4)
                .addAllChunks(List.of(chunk(1, 2), chunk(2, 3), chunk(3, 4), chunk(4, 9)))
                .build();

        assertThat(BackupRules.reusable(log, 2, _ -> true), contains(chunk(2, 3), chunk(3, 4)));
        assertThat(BackupRules.reusable(log, 1, one -> one.getBaseOffset() != 2), contains(chunk(1, 2)));
        assertThat(BackupRules.reusable(log, 0, _ -> true), hasSize(0));
    }

    private static Chunk chunk(long from, long to) {
        return Chunk.newBuilder()
                .setBaseOffset(from)
                .setEndOffset(to)
                .setBytes(100 * (int) (to - from))
                .build();
    }
}
