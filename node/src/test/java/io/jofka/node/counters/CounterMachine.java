package io.jofka.node.counters;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.ShardMachine;
import io.jofka.node.shard.ShardMachine.ShardStats;
import io.jofka.node.shard.Topics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The counters of one shard. Pure. */
final class CounterMachine<T> implements ShardMachine<T, CounterMachine.Increment, CounterMachine.Count, Topics> {
    private final Map<String, Long> values = new HashMap<>();
    private final long max;

    record Increment(String name, long step) {}

    record Count(String name, long value) {}

    CounterMachine(long max) {
        this.max = max;
    }

    @Override
    public void replay(Count stored) {
        values.put(stored.name(), stored.value());
    }

    @Override
    public Effects<T, Count> decide(T ticket, Increment request, ClockReading now, Topics topics) {
        long before = values.getOrDefault(request.name(), 0L);
        if (request.step() > max - before) {
            return new Effects<>(
                    List.of(),
                    List.of(new Effects.Reply<>(
                            ticket,
                            Outcome.rejected(Fault.POLICY_VIOLATION, "The counter would exceed " + max + "."))));
        }
        Count next = new Count(request.name(), before + request.step());
        replay(next);
        return new Effects<>(List.of(next), List.of(new Effects.Reply<>(ticket, new Outcome.Ok<>(next.value()))));
    }

    @Override
    public Effects<T, Count> start(ClockReading now, Topics topics) {
        return elapsed(now, topics);
    }

    @Override
    public Effects<T, Count> topicsChanged(ClockReading now, Topics topics) {
        return elapsed(now, topics);
    }

    @Override
    public long deadlineMs() {
        return Long.MAX_VALUE;
    }

    @Override
    public Effects<T, Count> elapsed(ClockReading now, Topics topics) {
        return new Effects<>(List.of(), List.of());
    }

    @Override
    public List<T> resign() {
        return List.of();
    }

    @Override
    public ShardStats stats() {
        return new ShardStats(values.size(), 0, Long.MAX_VALUE);
    }
}
