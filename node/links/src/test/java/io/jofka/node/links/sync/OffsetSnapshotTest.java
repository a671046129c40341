package io.jofka.node.links.sync;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.links.kafka.SourcePartition;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class OffsetSnapshotTest {
    private static final SourcePartition RESULTS = new SourcePartition("results", 0);
    private static final OffsetSnapshot STRICT = snapshot(Set.of());
    private static final OffsetSnapshot UNRELATED = snapshot(Set.of(RESULTS));

    private static OffsetSnapshot snapshot(Set<SourcePartition> unrelated) {
        return new OffsetSnapshot(0, Set.of(), Map.of(), Map.of(RESULTS, 10L), unrelated::contains);
    }

    private static Map<SourcePartition, PartitionOffsets> copy(long lastStable, long highWatermark) {
        return Map.of(RESULTS, new PartitionOffsets(0, lastStable, highWatermark, highWatermark, 0));
    }

    @Test
    void aTransactionCountsOnlyWithItsMarkerUnlessItIsUnrelated() {
        assertThat(STRICT.isReached(copy(10, 10)), is(true));
        assertThat(STRICT.isReached(copy(9, 12)), is(false));
        assertThat(STRICT.obstacles(copy(9, 12)).errors(), contains(containsString("open transactions in results-0")));
        assertThat(UNRELATED.isReached(copy(9, 10)), is(true));
        assertThat(UNRELATED.isReached(copy(9, 9)), is(false));
        assertThat(UNRELATED.isReached(Map.of()), is(false));
    }

    @Test
    void onlyASnapshotThatWaitsForUnrelatedTransactionsIsReplaced() {
        assertThat(STRICT.isOutdatedBy(UNRELATED, copy(9, 10)), is(true));
        assertThat(STRICT.isOutdatedBy(STRICT, copy(9, 10)), is(false));
        assertThat(STRICT.isOutdatedBy(UNRELATED, copy(8, 9)), is(false));
    }
}
