package io.jofka.node.partition;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.partition.LeaderEvent.Ack;
import io.jofka.node.scenario.ScenarioCommand;
import io.jofka.node.scenario.Scenarios;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The leader of a partition in a scenario. Replicas are called A, B, C ...; A is the leader. */
final class LeaderStage implements Scenarios.Stage {
    private static final long LAG_NANOS = ScenarioCommand.time("30s").toNanos();

    private @Nullable LeaderMachine<String> started;
    private CommittedReplicas replicas = new CommittedReplicas(0, Set.of(), Set.of());
    private final List<String> producers = new ArrayList<>();
    private long nowNanos;
    private long lastRequest;

    private LeaderMachine<String> machine() {
        return Objects.requireNonNull(started, "a scenario begins with \"lead\"");
    }

    @Override
    public void run(ScenarioCommand command, List<String> trace) {
        switch (command.verb()) {
            case "lead" -> lead(command, trace);
            case "append" -> append(command, trace);
            case "admit" -> {
                step(new LeaderEvent.Admitted<>(lastRequest, command.number("transaction", 1)), trace);
                written(trace);
            }
            case "commit" -> end(command, ControlRecord.Outcome.COMMIT, trace);
            case "abort" -> end(command, ControlRecord.Outcome.ABORT, trace);
            case "fetch" -> fetch(command, trace);
            case "flushed" -> step(new LeaderEvent.Flushed<>(Long.parseLong(command.subject())), trace);
            case "wait" -> {
                nowNanos += ScenarioCommand.time(command.subject()).toNanos();
                step(new LeaderEvent.TimePassed<>(nowNanos), trace);
                step(new LeaderEvent.IsrReviewed<>(nowNanos, LAG_NANOS), trace);
            }
            case "controller" -> decide(command, trace);
            case "resign" -> step(new LeaderEvent.Stopped<>(Fault.NOT_LEADER, "Another replica leads."), trace);
            default -> throw new IllegalArgumentException("unknown command " + command.verb());
        }
    }

    private void lead(ScenarioCommand command, List<String> trace) {
        long end = command.number("log-end", 0);
        Set<Integer> all = nodes(command.names("replicas", "A"));
        replicas = new CommittedReplicas(0, nodes(command.names("isr", "A")), all);
        LeaderRules rules = new LeaderRules(
                command.text("durability", "replicated").equals("forced"),
                command.number("min.insync.replicas", 1),
                false);
        LeaderStart start = new LeaderStart(
                command.number("epoch", 1),
                0,
                end,
                end,
                command.number("high-watermark", 0),
                nodes(command.names("undecided-isr", "none")),
                List.of());
        started = new LeaderMachine<>(1, start, rules, new ProducerState(1_000), replicas);
        trace.add(offsets());
    }

    private void append(ScenarioCommand command, List<String> trace) {
        int records = command.number("records", 1);
        String producer = command.text("producer", "");
        int epoch = command.number("producer-epoch", 0);
        int sequence = command.number("sequence", 0);
        BatchHeader batch = producer.isEmpty()
                ? Headers.plain(records)
                : command.text("transactional", "no").equals("yes")
                        ? Headers.transactional(producer(producer), epoch, sequence, records)
                        : Headers.producer(producer(producer), epoch, sequence, records);
        Ack ack = command.text("acks", "all").equals("all") ? Ack.ALL : Ack.LEADER;
        long deadline = nowNanos + command.time("timeout", "1d").toNanos();
        step(new LeaderEvent.Proposed<>(command.subject(), List.of(batch), ack, deadline, 0), trace);
        written(trace);
    }

    private void end(ScenarioCommand command, ControlRecord.Outcome outcome, List<String> trace) {
        long deadline = nowNanos + ScenarioCommand.time("1d").toNanos();
        BatchHeader marker = Headers.marker(producer(command.subject()), command.number("producer-epoch", 0));
        String ticket = command.verb() + "-marker";
        long number = command.number("transaction", 1);
        step(
                new LeaderEvent.MarkerProposed<>(
                        ticket, marker, new ControlRecord(outcome, 0), number, -1, deadline, 0),
                trace);
        written(trace);
    }

    private void written(List<String> trace) {
        if (machine().isPlanning()) {
            step(new LeaderEvent.Written<>(), trace);
        }
    }

    private void fetch(ScenarioCommand command, List<String> trace) {
        step(
                new LeaderEvent.FollowerFetched<>(
                        node(command.subject()),
                        new UUID(0, command.number("start", 1)),
                        command.number("epoch", machine().epoch()),
                        command.number("offset", 0),
                        nowNanos),
                trace);
    }

    private void decide(ScenarioCommand command, List<String> trace) {
        if (command.has("leader-epoch")) {
            step(new LeaderEvent.EpochRaised<>(command.number("leader-epoch", 0)), trace);
        } else {
            replicas = new CommittedReplicas(
                    replicas.partitionEpoch() + 1,
                    nodes(command.names("isr", names(replicas.isr()))),
                    nodes(command.names("replicas", names(replicas.replicas()))),
                    nodes(command.names("adding", "none")));
            step(new LeaderEvent.IsrCommitted<>(replicas), trace);
        }
    }

    private void step(LeaderEvent<String> event, List<String> trace) {
        List<LeaderEffect<String>> effects = new ArrayList<>();
        machine().step(event, effects);
        effects.forEach(effect -> trace.add(text(effect)));
    }

    private String text(LeaderEffect<String> effect) {
        return switch (effect) {
            case LeaderEffect.Store<String>(String ticket, List<BatchHeader> batches) ->
                "write %s at %s, leader epoch %s"
                        .formatted(
                                ticket,
                                range(
                                        batches.getFirst().baseOffset(),
                                        batches.getLast().lastOffset()),
                                batches.getFirst().leaderEpoch());
            case LeaderEffect.OffsetsChanged<String>() -> offsets();
            case LeaderEffect.Response<String>(String ticket, AppendResponse response) -> text(ticket, response);
            case LeaderEffect.Flush<String>(long offset) -> "flush up to " + offset;
            case LeaderEffect.ProposeIsr<String> proposal -> "propose to the controller: isr " + names(proposal.isr());
            case LeaderEffect.Admit<String> admit -> {
                lastRequest = admit.request();
                yield "ask the coordinator whether " + admit.ticket() + " belongs to an open transaction";
            }
            case LeaderEffect.Aborted<String>(var transaction) ->
                "index as aborted: " + range(transaction.firstOffset(), transaction.lastOffset());
            case LeaderEffect.MoveStart<String> _,
                    LeaderEffect.StartConfirmed<String> _,
                    LeaderEffect.StartRejected<String> _ -> effect.toString();
        };
    }

    private String text(String ticket, AppendResponse response) {
        return switch (response) {
            case AppendResponse.Done done ->
                "acknowledge " + ticket + " at " + range(done.baseOffset(), done.lastOffset())
                        + (done.duplicate() ? ", a duplicate" : "");
            case AppendResponse.Rejected(Fault fault, String detail) ->
                "refuse " + ticket + ": " + fault + ". " + named(detail);
            case AppendResponse.Unknown unknown -> ticket + " may be stored or not: " + unknown.fault();
        };
    }

    private String offsets() {
        LeaderMachine<String> machine = machine();
        return "log end " + machine.logEndOffset() + ", high watermark " + machine.highWatermark()
                + (machine.lastStableOffset() < machine.highWatermark()
                        ? ", last stable offset " + machine.lastStableOffset()
                        : "");
    }

    private static String range(long first, long last) {
        return first == last ? "" + first : first + "-" + last;
    }

    private long producer(String name) {
        if (!producers.contains(name)) {
            producers.add(name);
        }
        return producers.indexOf(name);
    }

    private String named(String detail) {
        String text = detail;
        for (String name : producers) {
            text = text.replaceAll("(?i)(producer) " + producer(name) + "\\b", "$1 " + name);
        }
        return text;
    }

    private static int node(String name) {
        return name.charAt(0) - 'A' + 1;
    }

    private static Set<Integer> nodes(Collection<String> names) {
        return names.stream().map(LeaderStage::node).collect(Collectors.toSet());
    }

    private static String names(Set<Integer> nodes) {
        return nodes.stream().sorted().map(node -> "" + (char) ('A' + node - 1)).collect(Collectors.joining(","));
    }
}
