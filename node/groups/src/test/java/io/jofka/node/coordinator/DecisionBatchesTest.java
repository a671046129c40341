package io.jofka.node.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.coordinator.GroupKind;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DecisionBatchesTest {
    private static List<GroupRecord> decision(int records, int bytes) {
        return IntStream.range(0, records)
                .mapToObj(i ->
                        new NewOffset(new TopicPartition(new UUID(1, 1), i), 5, OptionalInt.empty(), "x".repeat(bytes)))
                .<GroupRecord>map(offset -> new GroupRecord.Offset("g", offset, 0, OptionalLong.empty()))
                .toList();
    }

    private static List<BatchReader> batches(List<List<GroupRecord>> decisions) {
        List<BatchReader> batches = new ArrayList<>();
        for (ByteBuffer batch : DecisionBatches.of(GroupKind.CODEC, decisions, 1)) {
            BatchSequence.of(batch, InflationLimits.defaults()).forEach(batches::add);
        }
        return batches;
    }

    private static List<Integer> records(List<List<GroupRecord>> decisions) {
        return batches(decisions).stream()
                .map(batch -> batch.header().recordCount())
                .toList();
    }

    @Test
    void smallDecisionsShareABatch() {
        assertThat(records(List.of(decision(2, 10), decision(3, 10))), contains(5));
    }

    @Test
    void batchEndsBetweenDecisions() {
        assertThat(records(List.of(decision(6, 100_000), decision(6, 100_000), decision(1, 1))), contains(6, 7));
        assertThat(records(List.of(decision(1, 1), decision(30, 100_000))), contains(1, 30));
    }

    /** Together, they are larger than a segment, and the log would refuse them all. */
    @Test
    void decisionsOfManyWaitingRequestsAreSeveralAppends() {
        List<List<GroupRecord>> decisions = Collections.nCopies(200, decision(1, 100_000));
        List<Integer> sizes = DecisionBatches.of(GroupKind.CODEC, decisions, 1).stream()
                .map(ByteBuffer::remaining)
                .toList();
        assertThat(sizes, everyItem(lessThanOrEqualTo(DecisionBatches.TARGET_BYTES)));
    }

    @Test
    void onlyADecisionThatNoBatchCanHoldIsSplit() {
        List<List<GroupRecord>> decisions = List.of(decision(70, 100_000));
        assertThat(batches(decisions), hasSize(2));
        assertThat(
                batches(decisions).stream()
                        .map(batch -> batch.header().sizeBytes())
                        .toList(),
                everyItem(lessThanOrEqualTo(DecisionBatches.MAX_BYTES)));
    }
}
