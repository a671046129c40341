package io.jofka.node.queues.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.MemoryBudget;
import org.junit.jupiter.api.Test;

class NodeLimitsTest {
    @Test
    void fullQueuesLeaveRoomForOthers() {
        NodeLimits limits = new NodeLimits(1, MemoryBudget.ofHeap().account(MemoryBudget.Part.QUEUES));
        for (int queue = 0; queue < 20; queue++) {
            for (long own = 0; limits.hasMemory(own, 0); own += 10_000) {
                limits.use(10_000, 0);
            }
        }
        assertThat(limits.hasMemory(50_000, 0), is(true));
    }

    @Test
    void openRecordsDoNotTakeTheShareOfFinishedOnes() {
        MemoryBudget.Account memory = MemoryBudget.ofHeap().account(MemoryBudget.Part.QUEUES);
        NodeLimits limits = new NodeLimits(1, memory);
        limits.use(memory.maxBytes() / 2, 0);
        assertThat(limits.hasSpareMemory(), is(true));
        limits.use(0, memory.maxBytes() / 4);
        assertThat(limits.hasSpareMemory(), is(false));
    }
}
