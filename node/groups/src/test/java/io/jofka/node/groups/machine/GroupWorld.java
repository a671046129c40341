package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRecordCodec;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRetries;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.groups.message.RequestCodec;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.Effects.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The coordinators of a shard and the network to them, in simulated time. Records are committed late, coordinators
 * crash and others take over from the log, compacted or not, and requests and responses are delayed, lost or
 * duplicated.
 */
final class GroupWorld {
    /** A bug planted on purpose, in the tested code or below it, which the checks must find. */
    enum Planted {
        NOTHING,
        /** Responses are sent before their records are committed. */
        RESPONSES_BEFORE_COMMIT,
        /** Some records are not stored. */
        LOST_RECORDS
    }

    /** Sees each step of a coordinator. */
    interface Observer {
        Observer NONE = (_, _, _) -> {};

        void stepped(GroupMachine<?> machine, Effects<?, GroupRecord> effects, GroupTopics topics);
    }

    static final GroupSettings SETTINGS =
            new GroupSettings(1_000, 60_000, 5_000, 100, 100, 500, 100, 24 * 3_600_000L, 600_000, 100);

    static final long ANY_TIME = -1;
    static final boolean TRACE = Boolean.getBoolean("trace");

    private record Event(long atMs, long number, Runnable action) {}

    private record Stored(byte[] key, byte @Nullable [] value) {}

    /** A request in flight. {@code answer} gets null if the coordinator does not respond. */
    private static final class Call {
        final GroupRequest<?> request;
        final GroupRetries attempts;
        final Consumer<@Nullable Outcome<?>> response;
        boolean done;

        Call(GroupRequest<?> request, Consumer<@Nullable Outcome<?>> response) {
            this.request = request;
            this.attempts = new GroupRetries(request);
            this.response = response;
        }

        void end(@Nullable Outcome<?> outcome) {
            if (!done) {
                done = true;
                response.accept(outcome);
            }
        }
    }

    private record PendingReply(long position, Reply<Call> reply) {}

    final Random random;
    private final Planted planted;
    private final PriorityQueue<Event> events = new PriorityQueue<>((one, other) ->
            one.atMs != other.atMs ? Long.compare(one.atMs, other.atMs) : Long.compare(one.number, other.number));
    private long lastEvent;
    long nowMs = 1_000_000_000L;
    /** Offset of the wall clock: changes when the clock is set, and while the machine sleeps. */
    long wallAheadMs;

    FakeTopics topics;
    /** Whether some members learn about new topics later than their coordinator. */
    boolean slowMetadata;
    /** Whether all faults have ended. */
    boolean calm;

    Observer observer = Observer.NONE;

    private List<Stored> log = new ArrayList<>();
    /** End positions of the batches, each of which is stored completely or not at all. */
    private final NavigableSet<Integer> batches = new TreeSet<>();

    private int committed;
    private long watchedMs = Long.MAX_VALUE;
    private final Deque<PendingReply> pending = new ArrayDeque<>();
    private @Nullable GroupMachine<Call> machine;
    private final GroupChecks checks;
    private final Map<TopicPartition, Long> offsets = new HashMap<>();

    GroupWorld(long seed, Planted planted, FakeTopics topics, GroupChecks checks) {
        this.random = new Random(seed);
        this.planted = planted;
        this.topics = topics;
        this.checks = checks;
        load();
    }

    void after(long ms, Runnable action) {
        events.add(new Event(nowMs + ms, ++lastEvent, action));
    }

    void run(long ms) {
        long end = nowMs + ms;
        for (Event next = events.peek(); next != null && next.atMs <= end; next = events.peek()) {
            events.remove();
            nowMs = Math.max(nowMs, next.atMs);
            next.action.run();
        }
        nowMs = end;
    }

    /** True with this probability while faults are on. */
    boolean fails(double probability) {
        return !calm && random.nextDouble() < probability;
    }

    private long delay() {
        return fails(0.02) ? random.nextInt(2_000) : random.nextInt(8);
    }

    /**
     * Sends a request.
     *
     * @param notBefore earliest arrival, which keeps the requests of a connection in order; {@link #ANY_TIME} for
     *     requests without an order, whose duplicates may arrive much later
     * @param response gets the outcome, or null after the timeout
     * @return the time of arrival
     */
    long send(GroupRequest<?> request, long notBefore, long timeoutMs, Consumer<@Nullable Outcome<?>> response) {
        Call call = new Call(request, response);
        long arrives = Math.max(notBefore, nowMs + delay());
        after(timeoutMs, () -> call.end(null));
        if (!fails(0.01)) {
            after(arrives - nowMs, () -> arrive(call));
            if (fails(notBefore == ANY_TIME ? 0.05 : 0.01)) {
                long later = notBefore == ANY_TIME ? random.nextInt(3_000) : 0;
                after(arrives - nowMs + later, () -> arrive(new Call(request, _ -> {})));
            }
        }
        return arrives;
    }

    private void trace(String kind, Object what) {
        if (TRACE) {
            System.out.println(nowMs % 1_000_000 + kind + what);
        }
    }

    private void arrive(Call call) {
        trace(machine == null ? " > nobody " : " > ", call.request);
        if (machine == null) {
            reject(call, Fault.NOT_COORDINATOR);
        } else {
            apply(machine.decide(call, RequestCodec.request(RequestCodec.bytes(call.request)), now(), topics));
        }
    }

    /** The coordinator has moved: the node of the caller forwards the request to the next one if that is safe. */
    private void reject(Call call, Fault fault) {
        call.attempts
                .after(new Outcome.Rejected<>(fault, "The coordinator has moved."), !call.done)
                .ifPresentOrElse(
                        _ -> after(delay(), () -> call.end(null)), () -> after(20 + delay(), () -> arrive(call)));
    }

    private ClockReading now() {
        return new ClockReading(nowMs, nowMs + wallAheadMs);
    }

    void change(FakeTopics newer) {
        topics = newer;
        if (machine != null) {
            apply(machine.topicsChanged(now(), newer));
        }
    }

    private void apply(Effects<Call, GroupRecord> effects) {
        GroupMachine<Call> current = Objects.requireNonNull(machine);
        for (GroupRecord decided : effects.records()) {
            if (planted != Planted.LOST_RECORDS || random.nextInt(50) > 0) {
                log.add(new Stored(GroupRecordCodec.key(decided), GroupRecordCodec.value(decided)));
            }
        }
        for (Reply<Call> reply : effects.replies()) {
            pending.add(new PendingReply(planted == Planted.RESPONSES_BEFORE_COMMIT ? 0 : log.size(), reply));
        }
        observer.stepped(current, effects, topics);
        int end = log.size();
        batches.add(end);
        after(fails(0.01) ? random.nextInt(1_500) : random.nextInt(4), () -> commit(current, end));
        sendCommitted();
        effects.records().forEach(decided -> trace("     = ", decided));
        effects.replies().forEach(reply -> trace("   < ", reply.outcome()));
        if (!effects.records().isEmpty()) {
            checks.offsets(effects.records(), offsets);
            checks.tables(current, topics);
        }
        watch(current);
    }

    private void watch(GroupMachine<Call> current) {
        long deadline = current.deadlineMs();
        if (deadline < watchedMs) {
            watchedMs = deadline;
            after(Math.max(0, deadline - nowMs) + random.nextInt(5), () -> {
                if (current == machine) {
                    watchedMs = Long.MAX_VALUE;
                    apply(current.elapsed(now(), topics));
                }
            });
        }
    }

    private void commit(@Nullable GroupMachine<Call> by, int end) {
        if (by == machine && end > committed) {
            committed = end;
            sendCommitted();
        }
    }

    private void sendCommitted() {
        while (!pending.isEmpty() && pending.getFirst().position <= committed) {
            Reply<Call> reply = pending.removeFirst().reply;
            if (!fails(0.01)) {
                after(delay(), () -> reply.ticket().end(reply.outcome()));
            }
        }
    }

    /** Moves the coordinator between a decision and its response, if there is a decision soon. */
    void moveBusyCoordinator() {
        for (int i = 0; i < 300 && pending.isEmpty(); i++) {
            run(1);
        }
        moveCoordinator();
    }

    /** The coordinator crashes. Uncommitted records may survive. Another coordinator takes over later. */
    void moveCoordinator() {
        GroupMachine<Call> old = machine;
        if (old == null) {
            return;
        }
        machine = null;
        watchedMs = Long.MAX_VALUE;
        old.resign().forEach(call -> reject(call, Fault.OUTCOME_UNKNOWN));
        pending.forEach(reply -> reject(reply.reply.ticket(), Fault.OUTCOME_UNKNOWN));
        pending.clear();
        List<Integer> ends = new ArrayList<>(batches.tailSet(committed));
        int kept = ends.isEmpty() || random.nextBoolean() ? committed : ends.get(random.nextInt(ends.size()));
        log = new ArrayList<>(log.subList(0, kept));
        committed = kept;
        after(random.nextInt(1_000), this::load);
    }

    private void load() {
        GroupMachine<Call> next = replayed(log);
        if (random.nextBoolean()) {
            log = compacted();
            committed = log.size();
            GroupMachine<Call> same = replayed(log);
            GroupChecks.sameState(next, same);
            next = same;
        }
        machine = next;
        batches.clear();
        offsets.clear();
        checks.offsets(next.records(), offsets);
        checks.restored(offsets);
        apply(next.start(now(), topics));
    }

    /** Replaying the log must produce the state of the coordinator. */
    void checkReplay() {
        if (machine != null) {
            GroupChecks.sameState(machine, replayed(log));
            GroupChecks.sameState(machine, replayed(compacted()));
        }
    }

    private GroupMachine<Call> replayed(List<Stored> records) {
        GroupMachine<Call> restored = new GroupMachine<>(SETTINGS);
        records.forEach(stored -> restored.replay(GroupRecordCodec.record(stored.key, stored.value)));
        return restored;
    }

    /** The log after compaction up to a random position: one record per key, with or without tombstones. */
    private List<Stored> compacted() {
        int cleaned = random.nextInt(log.size() + 1);
        Map<String, Stored> newest = new LinkedHashMap<>();
        for (Stored stored : log.subList(0, cleaned)) {
            String key = HexFormat.of().formatHex(stored.key);
            newest.remove(key);
            newest.put(key, stored);
        }
        boolean dropsTombstones = random.nextBoolean();
        List<Stored> remaining = new ArrayList<>();
        for (Stored stored : newest.values()) {
            if (stored.value != null || !dropsTombstones) {
                remaining.add(stored);
            }
        }
        remaining.addAll(log.subList(cleaned, log.size()));
        return remaining;
    }

    /** No request may be without a response. */
    void checkNoRequestWaits() {
        GroupMachine<Call> last = machine;
        GroupChecks.check(pending.isEmpty() && last != null && last.resign().isEmpty(), "a request still waits");
    }
}
