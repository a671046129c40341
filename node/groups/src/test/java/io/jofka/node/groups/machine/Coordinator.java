package io.jofka.node.groups.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRecordCodec;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ExpireOffsets;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.RequestCodec;
import io.jofka.node.groups.message.ResponseCodec;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.Effects.Reply;
import io.jofka.node.shard.ShardAction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Drives a {@link GroupMachine} as its owner does, with a clock that the test turns and a log that is always committed. */
public final class Coordinator {
    static final GroupSettings SETTINGS =
            new GroupSettings(1_000, 60_000, 10_000, 100, 50, 500, 5, 24 * 3_600_000L, 600_000, 100);

    private record Stored(byte[] key, byte @Nullable [] value) {}

    private GroupMachine<Integer> machine = new GroupMachine<>(SETTINGS);
    private final List<Stored> log = new ArrayList<>();
    private final Map<Integer, Outcome<?>> outcomes = new HashMap<>();
    private int lastTicket;
    long nowMs = 1_000_000;
    /** Grows while the machine sleeps, and when its clock is set. */
    long wallAheadMs;

    public FakeTopics topics;
    /** What the node answers to a check of idle offsets. */
    ExpireOffsets expiry = new ExpireOffsets(Map.of(), Long.MIN_VALUE);

    final List<ExpiryAction.Expired> expired = new ArrayList<>();

    public Coordinator(FakeTopics topics) {
        this.topics = topics;
        take(machine.start(now(), topics));
    }

    private ClockReading now() {
        return new ClockReading(nowMs, nowMs + wallAheadMs);
    }

    private void take(Effects<Integer, GroupRecord> effects) {
        for (GroupRecord decided : effects.records()) {
            log.add(new Stored(GroupRecordCodec.key(decided), GroupRecordCodec.value(decided)));
        }
        for (Reply<Integer> reply : effects.replies()) {
            outcomes.put(reply.ticket(), reply.outcome());
        }
        for (ShardAction action : effects.actions()) {
            switch ((ExpiryAction) action) {
                case ExpiryAction.Check _ -> take(machine.decide(++lastTicket, expiry, now(), topics));
                case ExpiryAction.Expired report -> expired.add(report);
            }
        }
    }

    int logSize() {
        return log.size();
    }

    /** Puts a record into the log that this version would not write; the next coordinator reads it. */
    public void store(GroupRecord other) {
        machine.replay(other);
        log.add(new Stored(GroupRecordCodec.key(other), GroupRecordCodec.value(other)));
    }

    /** Sends a request and gives its ticket; it may be answered later. */
    int send(GroupRequest<?> request) {
        int ticket = ++lastTicket;
        GroupRequest<?> forwarded = RequestCodec.request(RequestCodec.bytes(request));
        assertThat("a request outlives its bytes", forwarded.equals(request));
        take(machine.decide(ticket, forwarded, now(), topics));
        return ticket;
    }

    boolean isAnswered(int ticket) {
        return outcomes.containsKey(ticket);
    }

    /** What the request was answered, which it must have been by now. */
    <A extends GroupResponse> Outcome<A> outcome(int ticket, GroupRequest<A> request) {
        Outcome<?> outcome = Objects.requireNonNull(outcomes.get(ticket), "the request is not answered yet");
        return ResponseCodec.outcome(request, ResponseCodec.bytes(outcome));
    }

    public <A extends GroupResponse> A ask(GroupRequest<A> request) {
        return response(send(request), request);
    }

    <A extends GroupResponse> A response(int ticket, GroupRequest<A> request) {
        return switch (outcome(ticket, request)) {
            case Outcome.Ok<A>(A response) -> response;
            case Outcome.Rejected<A> rejected -> throw new AssertionError(rejected.toString());
        };
    }

    public <A extends GroupResponse> Fault rejection(GroupRequest<A> request) {
        return rejection(send(request), request);
    }

    <A extends GroupResponse> Fault rejection(int ticket, GroupRequest<A> request) {
        return switch (outcome(ticket, request)) {
            case Outcome.Ok<A>(A response) -> throw new AssertionError("was served: " + response);
            case Outcome.Rejected<A> rejected -> rejected.fault();
        };
    }

    /** Lets time pass, deadline by deadline. */
    void pass(long ms) {
        long end = nowMs + ms;
        for (long next = machine.deadlineMs(); next <= end; next = machine.deadlineMs()) {
            nowMs = Math.max(nowMs, next);
            take(machine.elapsed(now(), topics));
        }
        nowMs = end;
    }

    public void change(FakeTopics newer) {
        topics = newer;
        take(machine.topicsChanged(now(), newer));
    }

    /** The coordinator moves: another machine reads the log, compacted as far as that is possible. */
    public void move() {
        machine.resign();
        Map<String, Stored> newest = new LinkedHashMap<>();
        for (Stored stored : log) {
            String key = HexFormat.of().formatHex(stored.key());
            newest.remove(key);
            newest.put(key, stored);
        }
        GroupMachine<Integer> next = new GroupMachine<>(SETTINGS);
        newest.values().forEach(stored -> next.replay(GroupRecordCodec.record(stored.key(), stored.value())));
        assertThat(next.records(), containsInAnyOrder(machine.records().toArray()));
        machine = next;
        take(machine.start(now(), topics));
    }

    public static TopicPartition partition(String topic, int partition) {
        return new TopicPartition(FakeTopics.id(topic), partition);
    }

    static GroupRequest.NewOffset offset(String topic, int partition, long offset) {
        return new GroupRequest.NewOffset(partition(topic, partition), offset, OptionalInt.empty(), "");
    }
}
