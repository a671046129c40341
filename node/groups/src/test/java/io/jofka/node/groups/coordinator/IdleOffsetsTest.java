package io.jofka.node.groups.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.common.SystemClock;
import io.jofka.node.groups.machine.ExpiryAction;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ExpireOffsets;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class IdleOffsetsTest {
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private final List<String> events = new ArrayList<>();
    private final List<GroupRequest<?>> results = new ArrayList<>();
    private final IdleOffsets idle = new IdleOffsets(
            new NodeContext(
                    1,
                    new SystemClock(),
                    new SecureRandomSource(),
                    (type, _, _) -> events.add(type),
                    metrics,
                    new MemoryBudget(10_000)),
            _ -> 0,
            Runnable::run);

    private long evictUntilMs(MemoryLog shard, long bytes, Map<Long, Long> idleBytes) {
        idle.execute(new ExpiryAction.Check(Set.of(), bytes, idleBytes), shard, results::add);
        return ((ExpireOffsets) results.getLast()).evictUntilMs();
    }

    @Test
    void onlyTheOldestOffsetsOfAllShardsMakeRoom() {
        MemoryLog one = new MemoryLog();
        MemoryLog other = new MemoryLog();
        assertThat(evictUntilMs(one, 1_000, Map.of(30L, 500L)), is(Long.MIN_VALUE));
        assertThat(evictUntilMs(other, 300, Map.of(10L, 200L, 20L, 100L)), is(20L));
        assertThat(evictUntilMs(one, 900, Map.of(30L, 500L)), is(10L));
        assertThat(evictUntilMs(other, 0, Map.of()), is(Long.MIN_VALUE));
    }

    @Test
    void anEvictionIsReported() {
        idle.execute(new ExpiryAction.Expired("g", 3, ExpiryAction.Cause.MEMORY), new MemoryLog(), results::add);
        assertThat(events, contains("group.offsets-expired"));
        assertThat(metrics.get("jofka.groups.offsets.evicted").functionCounter().count(), is(3.0));
    }
}
