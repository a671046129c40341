package io.jofka.node.groups.coordinator;

import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.common.EventSink;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.coordinator.ShardCoordinators;
import io.jofka.node.coordinator.ShardLog;
import io.jofka.node.groups.message.GroupRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Publishes an event when the rebalance of a group is committed. As thread-safe as the log behind it. */
final class RebalanceNotifier implements ShardLog<GroupRecord> {
    /** Up to this number, each group gets its own event; above it, one event has their number. */
    private static final int MAX_EACH = 20;

    private final ShardLog<GroupRecord> log;
    private final EventSink events;
    /** How often this node has opened the shard. After a failed append, it does so again within one leadership. */
    private final AtomicInteger loads;

    private final int load;
    /** Latest epoch of each group in the log; used only by the thread that reads and appends. */
    private final Map<String, Integer> epochs = new HashMap<>();

    private RebalanceNotifier(ShardLog<GroupRecord> log, EventSink events, AtomicInteger loads) {
        this.log = log;
        this.events = events;
        this.loads = loads;
        this.load = loads.incrementAndGet();
    }

    static ShardCoordinators.LogSources<GroupRecord> of(
            ShardCoordinators.LogSources<GroupRecord> logs, EventSink events) {
        Map<TopicPartition, AtomicInteger> loads = new ConcurrentHashMap<>();
        return shard -> logs.open(shard)
                .map(log -> new RebalanceNotifier(log, events, loads.computeIfAbsent(shard, _ -> new AtomicInteger())));
    }

    @Override
    public boolean isOver() {
        return log.isOver() || loads.get() != load;
    }

    @Override
    public int epoch() {
        return log.epoch();
    }

    @Override
    public boolean replay(Consumer<GroupRecord> into, Runnable lost, Runnable heldUp) {
        return log.replay(
                stored -> {
                    trackEpoch(stored, new HashMap<>());
                    into.accept(stored);
                },
                lost,
                heldUp);
    }

    @Override
    public CompletableFuture<ProduceOutcome> append(List<List<GroupRecord>> decisions, long nowMs) {
        Map<String, Integer> rebalanced = new HashMap<>();
        decisions.forEach(records -> records.forEach(appended -> trackEpoch(appended, rebalanced)));
        CompletableFuture<ProduceOutcome> outcome = log.append(decisions, nowMs);
        return rebalanced.isEmpty()
                ? outcome
                : outcome.thenApply(done -> {
                    if (done instanceof ProduceOutcome.Appended) {
                        publish(rebalanced);
                    }
                    return done;
                });
    }

    private void trackEpoch(GroupRecord stored, Map<String, Integer> rebalanced) {
        if (stored instanceof GroupRecord.GroupMetadata head) {
            Integer before = epochs.put(head.group(), head.epoch());
            if (before == null || before != head.epoch()) {
                rebalanced.put(head.group(), head.epoch());
            }
        } else if (stored
                instanceof GroupRecord.Tombstone(io.jofka.node.groups.message.GroupKey.OfGroup(String group))) {
            epochs.remove(group);
        }
    }

    private void publish(Map<String, Integer> rebalanced) {
        if (rebalanced.size() > MAX_EACH) {
            events.publish(
                    "groups.rebalanced", rebalanced.size() + " groups rebalanced", Map.of("groups", rebalanced.size()));
            return;
        }
        rebalanced.forEach((group, epoch) -> events.publish(
                "group.rebalanced",
                "Group " + group + " rebalanced (epoch " + epoch + ")",
                Map.of("group", group, "epoch", epoch)));
    }
}
