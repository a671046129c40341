package io.jofka.node.counters;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.coordinator.PendingRequest;
import io.jofka.node.coordinator.ShardCodec;
import io.jofka.node.coordinator.ShardKind;
import io.jofka.node.coordinator.ShardWire;
import io.jofka.node.counters.CounterMachine.Count;
import io.jofka.node.counters.CounterMachine.Increment;
import io.jofka.node.metadata.TopicNames;
import io.jofka.node.shard.BytesIn;
import io.jofka.node.shard.BytesOut;
import io.jofka.node.shard.ShardMachine;
import io.jofka.node.shard.Topics;
import org.jspecify.annotations.Nullable;

/** How counters are sharded, stored and sent between nodes. */
record CounterKind(long max) implements ShardKind<Increment, Count>, ShardCodec<Count>, ShardWire<Increment> {
    @Override
    public String topic() {
        return TopicNames.INTERNAL_PREFIX + "counters";
    }

    @Override
    public String metrics() {
        return "jofka.counters";
    }

    @Override
    public String subject() {
        return "counter";
    }

    @Override
    public int maxWaiting() {
        return 1_000;
    }

    @Override
    public String shardKey(Increment request) {
        return request.name();
    }

    @Override
    public byte[] key(Count stored) {
        return new BytesOut().text(stored.name()).toArray();
    }

    @Override
    public boolean createsEntry(Increment request) {
        return true;
    }

    @Override
    public boolean isRead(Increment request) {
        return false;
    }

    @Override
    public boolean mustBeCurrent(Increment request) {
        return false;
    }

    @Override
    public ShardMachine<PendingRequest<Increment>, Increment, Count, Topics> machine() {
        return new CounterMachine<>(max);
    }

    @Override
    public ShardCodec<Count> codec() {
        return this;
    }

    @Override
    public byte[] value(Count stored) {
        return new BytesOut().number(stored.value()).toArray();
    }

    @Override
    public Count record(byte[] key, byte @Nullable [] value) {
        return new Count(new BytesIn(key).text(), value == null ? 0 : new BytesIn(value).number());
    }

    @Override
    public Network.Call call() {
        return new Network.Call("COUNTER", Network.Lane.CONTROL);
    }

    @Override
    public byte[] bytes(Increment request) {
        return new BytesOut().text(request.name()).number(request.step()).toArray();
    }

    @Override
    public byte[] bytes(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Ok<?> ok ->
                new BytesOut().flag(true).number((Long) ok.value()).toArray();
            case Outcome.Rejected<?> rejected ->
                new BytesOut()
                        .flag(false)
                        .text(rejected.fault().name())
                        .text(rejected.detail())
                        .toArray();
        };
    }

    @Override
    public Increment request(byte[] bytes) {
        BytesIn in = new BytesIn(bytes);
        return new Increment(in.text(), in.number());
    }

    @Override
    public Outcome<?> outcome(Increment request, byte[] bytes) {
        BytesIn in = new BytesIn(bytes);
        return in.flag()
                ? new Outcome.Ok<>(in.number())
                : Outcome.rejected(Fault.named(in.text()).orElse(Fault.INTERNAL), in.text());
    }
}
