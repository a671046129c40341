package io.jofka.node.groups.machine;

import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import io.jofka.node.groups.machine.GroupWorld.Planted;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Groups under faults, reproducible from a seed. Members of both protocols join, leave, crash, pause and return while
 * coordinators crash with uncommitted records, requests are lost, delayed or duplicated, and topics change. {@link
 * GroupChecks} and {@link GroupRun} check the invariants.
 *
 * <p>{@code -Dseed=} runs one seed, {@code -Dseeds=} sets their number, {@code -Dfirst=} the first one; {@code
 * -Dtrace=true} prints every request, record and response.
 */
class GroupSim {
    /** Seeds that once found a bug. */
    private static final long[] FOUND = {
        10, 42, 4_132, 6_977, 18_343, 21_382, 21_833, 22_471, 99_304, 103_801, 5_546_467, 3_876_473_985L
    };

    private static final long[] FOUND_WITH_STREAMS = {140_920_336, 223_951_306, 2_748_750_236L, 2_748_750_515L};

    /** The timeout detects steps that never end. */
    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void promisesHoldUnderFaults() {
        Seeds.of(1_000, FOUND).forEach(seed -> GroupRun.of(seed, Planted.NOTHING));
    }

    /** The same with Kafka Streams: no task is ever active twice, or in two roles in one process. */
    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void promisesToStreamsGroupsHoldUnderFaults() {
        Seeds.of(333, FOUND_WITH_STREAMS).forEach(seed -> GroupRun.ofStreams(seed, Planted.NOTHING));
    }

    @ParameterizedTest
    @EnumSource(value = Planted.class, mode = EnumSource.Mode.EXCLUDE, names = "NOTHING")
    void plantedFaultIsFound(Planted planted) {
        long pinned = switch (planted) {
            case RESPONSES_BEFORE_COMMIT -> 168;
            default -> 1;
        };
        PinnedSeeds.assertFinds(planted, "", seed -> GroupRun.of(seed, planted), pinned);
    }
}
