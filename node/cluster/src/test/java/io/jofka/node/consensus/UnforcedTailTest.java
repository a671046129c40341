package io.jofka.node.consensus;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/**
 * A process is killed after it has appended and before it has forced: what it left is in the page cache only, and its next
 * life would acknowledge it (found by seed 9214 of {@link ConsensusSim}).
 */
final class UnforcedTailTest {
    private static final byte[] VALUE = "appended, not forced".getBytes(StandardCharsets.UTF_8);

    @Test
    void whatAKilledProcessDidNotForceIsForcedBeforeTheEngineRuns() {
        for (long seed = 1; seed <= 20; seed++) {
            var quorum = new SimulatedQuorum(seed, true, SimulatedQuorum.Planted.NOTHING, Optional.empty(), node -> {});
            quorum.found(List.of(0, 1, 2), List.of(0, 1, 2), 1_000, 2_000);
            SimulatedVoter node = quorum.nodes.getFirst();
            node.disk.membership = MetadataDirectory.Membership.SETTLED;
            node.start();
            SimulatedRaftLog log = node.disk.log;
            long end = log.endOffset().offset() + 1;
            log.appendAsFollower(MemoryRecords.withRecords(end - 1, Compression.NONE, 1, new SimpleRecord(VALUE)), 1);
            node.crash(0, false);
            node.start();
            node.crash(0, true);
            assertThat("seed " + seed, log.endOffset().offset(), is(end));
        }
    }
}
