package io.jofka.node.backup.save;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.node.backup.proto.Chunk;
import io.jofka.node.backup.proto.Pack;
import io.jofka.node.backup.proto.SavedLog;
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
        List<Pack> packs = new ArrayList<>();
        long uploaded = 0;
        for (long number = 1; number <= 10_000; number++) {
            int bytes = 1;
            while (!packs.isEmpty() && BackupRules.isMerged(packs.getLast(), number)) {
                bytes += packs.removeLast().getBytes();
            }
            packs.add(Pack.newBuilder().setNumber(number).setBytes(bytes).build());
            uploaded += bytes;
            assertThat(packs.size(), lessThan(50));
        }

        assertThat(uploaded, lessThan(40_000L));
    }

    @Test
    void chunksBehindAnOpenTransactionAreNotUsedAgain() {
        SavedLog log = SavedLog.newBuilder()
                .setStableOffset(4)
                .addAllChunks(List.of(chunk(1, 2), chunk(2, 3), chunk(3, 4), chunk(4, 9)))
                .build();

        assertThat(BackupRules.reusable(log, 2), contains(chunk(2, 3), chunk(3, 4)));
        assertThat(BackupRules.reusable(log, 0), hasSize(0));
    }

    private static Chunk chunk(long from, long to) {
        return Chunk.newBuilder()
                .setBaseOffset(from)
                .setEndOffset(to)
                .setBytes(100 * (int) (to - from))
                .build();
    }
}
