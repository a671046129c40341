package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupKey;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRecordCodec;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.MemberAssignment;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupRequest.Protocol;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.scenario.ScenarioCommand;
import io.jofka.node.scenario.Scenarios;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** The coordinator of one group in a scenario, with Kafka's default timeouts. Members are called by their ids. */
final class GroupStage implements Scenarios.Stage {
    private static final String GROUP = "g";
    private static final Client CLIENT = new Client("client", "/127.0.0.1");

    private final Map<GroupKey, GroupRecord> log = new LinkedHashMap<>();
    private GroupMachine<String> machine = new GroupMachine<>(GroupSettings.DEFAULTS);
    private FakeTopics topics = FakeTopics.NONE;
    private long nowMs = 1_000_000;

    private final GroupWorld.Observer observer;

    GroupStage(GroupWorld.Observer observer) {
        this.observer = observer;
        machine.start(now(), topics);
    }

    private ClockReading now() {
        return ClockReading.of(nowMs);
    }

    @Override
    public void run(ScenarioCommand command, List<String> trace) {
        String member = command.subject();
        switch (command.verb()) {
            case "topic" -> {
                topics = topics.with(member, command.number("partitions", 1));
                take(machine.topicsChanged(now(), topics), trace);
            }
            case "join" -> ask(member, join(member, command), trace);
            case "sync" -> ask(member, sync(member, command), trace);
            case "heartbeat" -> ask(member, heartbeat(member, command), trace);
            case "leave" -> {
                GroupRequest.LeavingMember leaver = new GroupRequest.LeavingMember(member, Optional.empty());
                ask(member, new GroupRequest.LeaveGroup(GROUP, List.of(leaver)), trace);
            }
            case "commit" -> ask(member, commit(member, command), trace);
            case "committed-offsets" ->
                ask("reader", new GroupRequest.FetchOffsets(GROUP, Optional.empty(), -1, Optional.empty()), trace);
            case "describe" -> ask("admin", new GroupRequest.DescribeGroup(GROUP), trace);
            case "wait" -> pass(ScenarioCommand.time(member).toMillis(), trace);
            case "fail-over" -> failOver(trace);
            default -> throw new IllegalArgumentException("unknown command " + command.verb());
        }
    }

    private GroupRequest<?> join(String member, ScenarioCommand command) {
        boolean isNew = command.text("id", member).equals("none");
        PartitionSet owned = partitions(command.names("owns", "none"));
        ImmutableBytes subscription = KafkaBytes.subscription(
                command.names("topics", "orders"), owned, command.number("generation", -1), topics);
        return new GroupRequest.JoinGroup(
                GROUP,
                isNew ? "" : member,
                member,
                command.number("version", 3) >= 4,
                instance(command),
                (int) command.time("session", "45s").toMillis(),
                (int) command.time("rebalance", "300s").toMillis(),
                "consumer",
                List.of(new Protocol("range", subscription)),
                CLIENT);
    }

    private GroupRequest<?> sync(String member, ScenarioCommand command) {
        int generation = command.number("generation", 0);
        Optional<String> instance = instance(command);
        List<MemberAssignment> assignments = command.rest().entrySet().stream()
                .map(given -> new MemberAssignment(
                        given.getKey(),
                        KafkaBytes.assignment(partitions(ScenarioCommand.names(given.getValue())), topics)))
                .toList();
        return new GroupRequest.SyncGroup(
                GROUP, member, generation, instance, Optional.empty(), Optional.empty(), assignments);
    }

    /** With a generation, that of the classic protocol; with an epoch, that of the consumer protocol. */
    private GroupRequest<?> heartbeat(String member, ScenarioCommand command) {
        if (command.has("generation")) {
            return new GroupRequest.ClassicHeartbeat(GROUP, member, command.number("generation", 0), instance(command));
        }
        int epoch = command.number("epoch", 0);
        boolean joins = epoch == GroupRequest.ConsumerHeartbeat.JOIN;
        return new GroupRequest.ConsumerHeartbeat(
                GROUP,
                member,
                epoch,
                instance(command),
                Optional.empty(),
                joins ? OptionalInt.of((int) command.time("rebalance", "300s").toMillis()) : OptionalInt.empty(),
                OptionalInt.empty(),
                joins ? Optional.of(command.names("topics", "orders")) : Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                joins || command.has("owns")
                        ? Optional.of(partitions(command.names("owns", "none")))
                        : Optional.empty(),
                0,
                CLIENT);
    }

    private GroupRequest<?> commit(String member, ScenarioCommand command) {
        int epoch = command.number("generation", command.number("epoch", -1));
        List<NewOffset> offsets = command.rest().entrySet().stream()
                .map(given -> new NewOffset(
                        partition(given.getKey()), Long.parseLong(given.getValue()), OptionalInt.empty(), ""))
                .toList();
        String id = epoch == -1 ? "" : member;
        return new GroupRequest.CommitOffsets(GROUP, id, epoch, Optional.empty(), offsets, false);
    }

    private static Optional<String> instance(ScenarioCommand command) {
        return Optional.of(command.text("instance", "")).filter(name -> !name.isEmpty());
    }

    private static PartitionSet partitions(List<String> names) {
        return PartitionSet.of(names.stream().map(GroupStage::partition).toList());
    }

    private static TopicPartition partition(String name) {
        int dash = name.lastIndexOf('-');
        return Coordinator.partition(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1)));
    }

    private void ask(String who, GroupRequest<?> request, List<String> trace) {
        take(machine.decide(who, request, now(), topics), trace);
    }

    private void take(Effects<String, GroupRecord> effects, List<String> trace) {
        observer.stepped(machine, effects, topics);
        GroupTexts texts = new GroupTexts(topics);
        for (GroupRecord stored : effects.records()) {
            log.remove(stored.key());
            log.put(stored.key(), stored);
            trace.add("store " + texts.text(stored));
        }
        effects.replies().forEach(reply -> trace.add("answer " + reply.ticket() + ": " + texts.text(reply.outcome())));
    }

    private void pass(long ms, List<String> trace) {
        long start = nowMs;
        long end = nowMs + ms;
        for (long next = machine.deadlineMs(); next <= end; next = machine.deadlineMs()) {
            nowMs = Math.max(nowMs, next);
            int before = trace.size();
            take(machine.elapsed(now(), topics), trace);
            if (trace.size() > before) {
                trace.add(before, "after " + ScenarioCommand.text(nowMs - start) + ":");
            }
        }
        nowMs = end;
    }

    /** Another coordinator replays the log, of which compaction has kept the newest record of each key. */
    private void failOver(List<String> trace) {
        machine.resign().forEach(who -> trace.add("answer " + who + ": NOT_COORDINATOR"));
        machine = new GroupMachine<>(GroupSettings.DEFAULTS);
        GroupTexts texts = new GroupTexts(topics);
        for (GroupRecord stored : log.values()) {
            machine.replay(GroupRecordCodec.record(GroupRecordCodec.key(stored), GroupRecordCodec.value(stored)));
            if (!(stored instanceof GroupRecord.Tombstone)) {
                trace.add("replay " + texts.text(stored));
            }
        }
        take(machine.start(now(), topics), trace);
    }
}
