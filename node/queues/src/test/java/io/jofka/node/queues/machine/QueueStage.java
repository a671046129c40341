package io.jofka.node.queues.machine;

import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Ack;
import io.jofka.node.queues.proto.Describe;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.JobCommand;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.queues.proto.ScanResult;
import io.jofka.node.queues.proto.State;
import io.jofka.node.scenario.ScenarioCommand;
import io.jofka.node.scenario.Scenarios;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * One queue on a topic with two partitions. Jobs have names, and each command shows the jobs whose state it has changed. A job is
 * new until the position has passed it.
 */
final class QueueStage implements Scenarios.Stage, QueueLimits {
    private final SimulatedTopic topic = new SimulatedTopic(settings(false));
    private final List<QueueRecord> log = new ArrayList<>();
    private final Deque<QueueAction.ScanLogs> scans = new ArrayDeque<>();
    private final Map<String, Range> jobs = new LinkedHashMap<>();
    private final Map<String, String> shown = new HashMap<>();
    private final Map<String, Long> lockIds = new HashMap<>();
    private QueueMachine<String> machine = new QueueMachine<>(this);
    private long nowMs = 1_000_000;
    private long lastLockId;

    /** A lock lasts 30 seconds, a job has two attempts without a back-off, and dead jobs are kept. */
    private static QueueSettings settings(boolean isOrdered) {
        var limits = new QueueSettings.Limits(0, 0, 1_000);
        return new QueueSettings(
                true, 30_000, 2, 100, List.of(), true, true, isOrdered, false, "", 45_000, -1, 0, limits);
    }

    @Override
    public void run(ScenarioCommand command, List<String> trace) {
        switch (command.verb()) {
            case "queue" -> {
                topic.settings = settings(command.text("order", "none").equals("key"));
                var _ = reply(Request.newBuilder().setDescribe(Describe.getDefaultInstance()));
                trace.add("created");
            }
            case "produce" -> produce(command);
            case "receive" -> receive(command.number("max", 10), trace);
            case "accept", "release", "reject" -> acknowledge(command);
            case "cancel" -> command(JobCommand.Verb.CANCEL, command, trace);
            case "run-now" -> command(JobCommand.Verb.RUN_NOW, command, trace);
            case "requeue" -> command(JobCommand.Verb.REQUEUE, command, trace);
            case "purge" -> command(JobCommand.Verb.PURGE, command, trace);
            case "wait" -> pass(ScenarioCommand.time(command.subject()).toMillis());
            case "fail-over" -> failOver();
            default -> throw new IllegalArgumentException("unknown command");
        }
        scan();
        jobs.forEach((name, job) -> {
            String state = stateOf(job);
            if (!state.equals(shown.put(name, state))) {
                trace.add(name + " is " + state);
            }
        });
    }

    private void produce(ScenarioCommand command) {
        int partition = command.number("partition", 0);
        long keyHash = command.text("key", "").hashCode();
        long dueMs = command.has("delay") ? nowMs + command.time("delay", "").toMillis() : 0;
        for (String name : ScenarioCommand.names(command.subject())) {
            Range.Builder job = Range.newBuilder()
                    .setPartition(SimulatedTopic.partition(partition))
                    .setFirst(topic.end(partition))
                    .setCount(1)
                    .setKeyHash(keyHash);
            jobs.put(name, job.build());
            topic.append(partition, keyHash, dueMs, false);
        }
    }

    private void receive(int max, List<String> trace) {
        Exchange.Builder exchange = Exchange.newBuilder()
                .setNode(1)
                .setLockId(++lastLockId)
                .setMaxRecords(max)
                .setMaxBytes(1 << 20);
        List<String> names = new ArrayList<>();
        for (Range range : reply(Request.newBuilder().setExchange(exchange)).getRangesList()) {
            jobs.forEach((name, job) -> {
                long index = job.getFirst() - range.getFirst();
                if (job.getPartition().equals(range.getPartition()) && index >= 0 && index < range.getCount()) {
                    names.add(name);
                    lockIds.put(name, lastLockId);
                }
            });
        }
        trace.add("deliver " + (names.isEmpty() ? "nothing" : String.join(",", names)));
    }

    private void acknowledge(ScenarioCommand command) {
        Exchange.Builder exchange = Exchange.newBuilder().setNode(1);
        for (String name : ScenarioCommand.names(command.subject())) {
            exchange.addAcksBuilder()
                    .setAction(Ack.Action.valueOf(command.verb().toUpperCase(Locale.ROOT)))
                    .setPartition(job(name).getPartition())
                    .setFirst(job(name).getFirst())
                    .setLast(job(name).getFirst())
                    .setLockId(Objects.requireNonNull(lockIds.get(name)));
        }
        var _ = reply(Request.newBuilder().setExchange(exchange));
    }

    /** With {@code outcomes}, the command also takes jobs that have ended in these ways. */
    private void command(JobCommand.Verb verb, ScenarioCommand command, List<String> trace) {
        JobCommand.Builder request = JobCommand.newBuilder().setVerb(verb).setTimeMs(nowMs);
        request.getJobsBuilder()
                .addAllStates(List.of(State.READY, State.DELAYED, State.DYING, State.DEAD))
                .addAllNamed(ScenarioCommand.names(command.subject()).stream()
                        .map(this::job)
                        .toList())
                .addAllOutcomes(command.names("outcomes", "none").stream()
                        .map(kind -> JobOutcome.Kind.valueOf(kind.toUpperCase(Locale.ROOT)))
                        .toList());
        if (ask(Request.newBuilder().setCommand(request)) instanceof Outcome.Rejected<?> rejected) {
            trace.add("rejected: " + rejected.detail());
        }
    }

    private Range job(String name) {
        return Objects.requireNonNull(jobs.get(name), name);
    }

    private String stateOf(Range job) {
        Reply found = reply(Request.newBuilder().setLookUp(Ids.offset(Ids.of(job.getPartition()), job.getFirst())));
        if (found.hasNext()) {
            return "new";
        } else if (found.hasOutcome()) {
            return found.getOutcome().getKind().name().toLowerCase(Locale.ROOT);
        }
        Range open = found.getRanges(0);
        return open.getState().name().toLowerCase(Locale.ROOT)
                + (open.getRepeat() ? ", a repeat" : "")
                + (open.getDeliveries() > 0 ? ", delivery " + open.getDeliveries() : "");
    }

    private void pass(long elapsedMs) {
        nowMs += elapsedMs;
        while (machine.deadlineMs() <= nowMs) {
            carryOut(machine.elapsed(now(), topic.view()));
        }
    }

    private void failOver() {
        scans.clear();
        machine = new QueueMachine<>(this);
        log.forEach(machine::replay);
        carryOut(machine.start(now(), topic.view()));
    }

    /** Answers the scans that wait. The windows are large enough for every scenario. */
    private void scan() {
        for (int waiting = scans.size(); waiting > 0; waiting--) {
            var scan = scans.remove().scan();
            ScanResult.Builder result = ScanResult.newBuilder();
            scan.getPositionsList()
                    .forEach(one -> result.addPartitions(topic.scan(scan, one, new SplittableRandom(1))));
            var _ = reply(Request.newBuilder().setScanned(result));
        }
    }

    private Reply reply(Request.Builder request) {
        return switch (ask(request)) {
            case Outcome.Ok<?> ok -> (Reply) ok.value();
            case Outcome.Rejected<?> rejected -> throw new IllegalStateException(rejected.detail());
        };
    }

    private Outcome<?> ask(Request.Builder request) {
        var effects = machine.decide(
                "", request.setName("work").setQueue(SimulatedTopic.QUEUE).build(), now(), topic.view());
        carryOut(effects);
        return effects.replies().getFirst().outcome();
    }

    private void carryOut(Effects<String, QueueRecord> effects) {
        log.addAll(effects.records());
        for (var action : effects.actions()) {
            if (action instanceof QueueAction.ScanLogs scan) {
                scans.add(scan);
            }
        }
    }

    private ClockReading now() {
        return new ClockReading(nowMs, nowMs);
    }

    @Override
    public int maxOpenRecords() {
        return 1_000;
    }

    @Override
    public boolean hasMemory(long ownBytes, long addedBytes) {
        return true;
    }

    @Override
    public boolean hasSpareMemory() {
        return true;
    }

    @Override
    public void use(long openBytes, long finishedBytes) {
        // memory is not limited here
    }
}
