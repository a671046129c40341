package io.jofka.node.groups.coordinator;

import io.jofka.node.common.Meters;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.coordinator.ShardLog;
import io.jofka.node.groups.machine.ExpiryAction;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ExpireOffsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** Tells the coordinators of this node which of their idle offsets expire, and reports those that did. Thread-safe. */
public final class IdleOffsets implements GroupKind.Actions {
    private static final System.Logger LOG = System.getLogger(IdleOffsets.class.getName());
    private static final int HEAP_PERCENT = 10;

    private final NodeContext node;
    private final ToLongFunction<TopicPartition> logStarts;
    private final Executor threads;
    private final long limitBytes;
    private final LongAdder evicted;
    /** The last check of each shard. */
    private final Map<ShardLog<?>, ExpiryAction.Check> checks = new ConcurrentHashMap<>();

    /** @param logStarts may block; gives 0 for a partition that is not available */
    public IdleOffsets(NodeContext node, ToLongFunction<TopicPartition> logStarts, Executor threads) {
        this.node = node;
        this.logStarts = logStarts;
        this.threads = threads;
        this.limitBytes = node.memory().heapBytes() / 100 * HEAP_PERCENT;
        this.evicted = Meters.counter(
                node.metrics(),
                "jofka.groups.offsets.evicted",
                "Offsets of idle groups that expired because the node needed their memory");
    }

    @Override
    public void execute(ExpiryAction action, ShardLog<?> log, Consumer<GroupRequest<?>> result) {
        switch (action) {
            case ExpiryAction.Check check -> {
                checks.put(log, check);
                threads.execute(() -> respond(check, result));
            }
            case ExpiryAction.Expired expired -> report(expired);
        }
    }

    private void respond(ExpiryAction.Check check, Consumer<GroupRequest<?>> result) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        try {
            check.partitions().forEach(partition -> starts.put(partition, logStarts.applyAsLong(partition)));
        } finally {
            result.accept(new ExpireOffsets(starts, evictUntilMs()));
        }
    }

    /** The offsets that have been idle for longest go first, whichever shard has them. */
    private long evictUntilMs() {
        checks.keySet().removeIf(ShardLog::isOver);
        long excess =
                checks.values().stream().mapToLong(ExpiryAction.Check::bytes).sum() - limitBytes;
        if (excess <= 0) {
            return Long.MIN_VALUE;
        }
        SortedMap<Long, Long> idle = new TreeMap<>();
        checks.values().forEach(check -> check.idleBytes().forEach((ms, bytes) -> idle.merge(ms, bytes, Long::sum)));
        for (Map.Entry<Long, Long> oldest : idle.entrySet()) {
            excess -= oldest.getValue();
            if (excess <= 0) {
                return oldest.getKey();
            }
        }
        return idle.isEmpty() ? Long.MIN_VALUE : idle.lastKey();
    }

    private void report(ExpiryAction.Expired expired) {
        String why = switch (expired.cause()) {
            case RECORDS_DELETED -> "their records were deleted before the group read them.";
            case MEMORY -> {
                evicted.add(expired.offsets());
                yield "committed offsets use more than " + HEAP_PERCENT + " % of the heap of node " + node.nodeId()
                        + ". Delete unused groups, or raise JOFKA_HEAP.";
            }
        };
        String text = "Idle offsets of group " + expired.group() + " have expired (" + expired.offsets() + "): " + why;
        LOG.log(System.Logger.Level.WARNING, text);
        String cause = expired.cause().name().toLowerCase(Locale.ROOT).replace('_', '-');
        node.events()
                .publish(
                        "group.offsets-expired",
                        text,
                        Map.of("group", expired.group(), "offsets", expired.offsets(), "cause", cause));
    }
}
