package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Fired;
import io.jofka.node.queues.proto.Hold;
import io.jofka.node.queues.proto.JobCommand;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.JobSelection;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.PartitionScan;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.queues.proto.Scan;
import io.jofka.node.queues.proto.ScanPosition;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleState;
import io.jofka.node.queues.proto.State;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.ShardAction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adds retention that follows the holds, single jobs that are cancelled or run now, replays, limits and a schedule. */
final class JobHistory extends QueueHistory {
    /** Each is planted between the machine and its node. */
    enum Bug {
        NONE,
        HOLD_IGNORES_OPEN_RECORDS,
        CANCEL_IS_A_DRY_RUN,
        REPLAY_TAKES_CANCELLED,
        TOKENS_RETURN_BEFORE_THE_COMMIT,
        CONCURRENCY_IS_ONE_HIGHER,
        REPEAT_HAS_A_NEW_EPOCH,
        FAILURE_COUNTS_AS_FIRED
    }

    private static final long PERIOD_MS = 4_000;

    private final Bug bug;
    private final QueueSettings.Limits limits;
    private final long firstDueMs;
    /** The due times in the topic, and the last epoch that it knows of each producer. */
    private final List<Long> produced = new ArrayList<>();

    private final Map<Long, Integer> epochs = new HashMap<>();
    /** Produce requests that may still arrive. */
    private final List<ScheduleState> inFlight = new ArrayList<>();

    private final List<Long> deliveryTimes = new ArrayList<>();
    private final Set<Long> grantedLocks = new HashSet<>();
    private Hold hold = Hold.getDefaultInstance();
    private long producerIds;

    JobHistory(long seed, Bug bug) {
        super(seed);
        this.bug = bug;
        limits = new QueueSettings.Limits(
                random.nextInt(2) * random.nextInt(2, 8), random.nextInt(2) * random.nextInt(1, 20), 1_000);
        topic.limits = new QueueSettings.Limits(
                limits.concurrency() + (bug == Bug.CONCURRENCY_IS_ONE_HIGHER ? 1 : 0), limits.rate(), 1_000);
        topic.schedules = List.of(Schedule.newBuilder()
                .setId(1)
                .setName("tick")
                .setTopic("jobs")
                .setCron(Long.toString(PERIOD_MS))
                .setSinceMs(wallMs)
                .build());
        firstDueMs = wallMs + PERIOD_MS;
    }

    @Override
    void disturb() {
        int partition = random.nextInt(SimulatedTopic.PARTITIONS);
        switch (random.nextInt(9)) {
            case 0, 1 -> select(partition);
            case 2 -> hold.getFromList().forEach(this::applyRetention);
            case 3 ->
                inFlight.stream()
                        .skip(random.nextInt(inFlight.size() + 1))
                        .findFirst()
                        .ifPresent(this::append);
            case 4 -> replay(partition);
            default -> super.disturb();
        }
    }

    private void replay(int partition) {
        PartitionScan found = topic.scan(
                Scan.newBuilder().setKeys(topic.settings.orderedByKey()).build(),
                ScanPosition.newBuilder()
                        .setPartition(SimulatedTopic.partition(partition))
                        .setOffset(topic.start(partition) + random.nextInt(5))
                        .setLastEpoch(-1)
                        .setMaxSpans(20)
                        .build(),
                random);
        JobSelection.Builder resend = JobSelection.newBuilder()
                .setSinceMs((wallMs / 60_000 - random.nextInt(3)) * 60_000)
                .setBeforeMs((wallMs / 60_000 + random.nextInt(2)) * 60_000)
                .addOutcomes(JobOutcome.Kind.DONE)
                .addAllOutcomes(bug == Bug.REPLAY_TAKES_CANCELLED ? List.of(JobOutcome.Kind.CANCELLED) : List.of());
        found.getSpansList().forEach(span -> resend.addRanges(Ids.range(found.getPartition(), span, wallMs)));
        var _ = ask(Request.newBuilder()
                .setCommand(JobCommand.newBuilder()
                        .setVerb(JobCommand.Verb.REQUEUE)
                        .setJobs(resend)
                        .setTimeMs(wallMs)));
    }

    private void select(int partition) {
        if (topic.end(partition) > 0) {
            boolean cancels = random.nextBoolean();
            JobCommand.Builder command =
                    JobCommand.newBuilder().setVerb(cancels ? JobCommand.Verb.CANCEL : JobCommand.Verb.RUN_NOW);
            command.getJobsBuilder()
                    .addAllStates(EnumSet.range(State.READY, State.DEAD))
                    .addNamedBuilder()
                    .setPartition(SimulatedTopic.partition(partition))
                    .setFirst(random.nextInt(topic.end(partition)))
                    .setCount(1);
            var _ = ask(
                    cancels && bug == Bug.CANCEL_IS_A_DRY_RUN
                            ? Request.newBuilder().setPreview(command)
                            : Request.newBuilder().setCommand(command));
        }
    }

    /** All records are past their retention. */
    private void applyRetention(Offset held) {
        int partition = held.getPartition().getPartition();
        long end = Math.min(
                topic.end(partition),
                bug == Bug.HOLD_IGNORES_OPEN_RECORDS ? ledger.position(partition) : held.getOffset());
        for (long offset = topic.start(partition); offset < end; offset++) {
            assertThat("10: deleted " + partition + ":" + offset, ledger.needs(partition, offset), is(false));
        }
        topic.deleteBefore(partition, end);
    }

    private void append(ScheduleState state) {
        if (state.getEpoch() > epochs.getOrDefault(state.getProducerId(), -1) || bug == Bug.REPEAT_HAS_A_NEW_EPOCH) {
            epochs.put(state.getProducerId(), state.getEpoch());
            assertThat("13: due time", state.getPendingMs(), is(firstDueMs + produced.size() * PERIOD_MS));
            produced.add(state.getPendingMs());
        }
    }

    @Override
    void carryOut(QueueAction action, boolean fails) {
        switch (action) {
            case QueueAction.Confirm confirm
            when bug != Bug.TOKENS_RETURN_BEFORE_THE_COMMIT ->
                ask(Request.newBuilder().setConfirmed(confirm.records()));
            case QueueAction.Fire fire -> fire(fire.schedule().getState(), fails);
            default -> super.carryOut(action, fails);
        }
    }

    private void fire(ScheduleState state, boolean fails) {
        Fired.Builder result = Fired.newBuilder()
                .setSchedule("tick")
                .setAttempt(state)
                .setProblem(fails && bug != Bug.FAILURE_COUNTS_AS_FIRED ? "no answer" : "");
        if (!state.hasProducerId()) {
            result.setProducerId(producerIds++);
        } else if (!fails || random.nextBoolean()) {
            append(state);
        }
        var _ = ask(Request.newBuilder().setFired(result));
    }

    @Override
    void call(Request request, Effects<Request, QueueRecord> effects) {
        super.call(request, effects);
        for (ShardAction action : effects.actions()) {
            if (bug == Bug.TOKENS_RETURN_BEFORE_THE_COMMIT && action instanceof QueueAction.Confirm confirm) {
                var _ = ask(Request.newBuilder().setConfirmed(confirm.records()));
            }
        }
    }

    @Override
    void check(QueueLedger.Step step) {
        super.check(step);
        // only a reset, a replay and a truncation bring records back
        if (step.request().hasSeek()
                || step.command().getJobs().getOutcomesCount() > 0
                || step.request().getScanned().getPartitionsList().stream().anyMatch(PartitionScan::getDiverged)) {
            hold = Hold.getDefaultInstance();
        }
        for (ShardAction action : step.effects().actions()) {
            if (action instanceof QueueAction.Report report) {
                hold = report.hold();
            } else if (action instanceof QueueAction.Fire fire
                    && fire.schedule().getState().hasProducerId()) {
                inFlight.add(fire.schedule().getState());
            }
        }
        assertThat(
                "12: concurrency",
                limits.concurrency() == 0 || ledger.count(State.LOCKED) <= limits.concurrency(),
                is(true));
        for (Effects.Reply<Request> reply : step.effects().replies()) {
            if (limits.rate() > 0
                    && reply.ticket().hasExchange()
                    && reply.outcome() instanceof Outcome.Ok<?> ok
                    && ok.value() instanceof Reply locks
                    && locks.getRangesCount() > 0
                    && grantedLocks.add(reply.ticket().getExchange().getLockId())) {
                locks.getRangesList().forEach(range -> deliveryTimes.addAll(Collections.nCopies(range.getCount(), ms)));
                for (int i = 0; i < deliveryTimes.size(); i++) {
                    long elapsedMs = ms - deliveryTimes.get(i);
                    long allowed = Math.max(1, limits.rate() / 5) + elapsedMs * limits.rate() / 1_000;
                    assertThat(
                            "12: rate",
                            (long) deliveryTimes.size() - i,
                            lessThanOrEqualTo(elapsedMs <= 1_000 ? Math.min(allowed, limits.rate()) : allowed));
                }
            }
        }
    }

    @Override
    void finish() {

        super.finish();
        pass(QueueMachine.TICK_MS);
        for (int before = -1; before < produced.size(); ) {
            before = produced.size();
            settle();
        }
        assertThat("13: the last due time", produced.getLast(), greaterThan(wallMs - PERIOD_MS));
        pass(QueueMachine.TICK_MS);
        settle();
        hold.getFromList()
                .forEach(held -> assertThat(
                        "10: still held",
                        held.getOffset(),
                        greaterThanOrEqualTo(topic.end(held.getPartition().getPartition()) - 1L)));
    }
}
