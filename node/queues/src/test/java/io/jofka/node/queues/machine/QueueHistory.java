package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Ack;
import io.jofka.node.queues.proto.Copied;
import io.jofka.node.queues.proto.Describe;
import io.jofka.node.queues.proto.Description;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.JobCommand;
import io.jofka.node.queues.proto.JobSelection;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.PartitionScan;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.queues.proto.Scan;
import io.jofka.node.queues.proto.ScanResult;
import io.jofka.node.queues.proto.Seek;
import io.jofka.node.queues.proto.State;
import io.jofka.node.queues.proto.StoredKey;
import io.jofka.node.queues.proto.StoredValue;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** One seed of {@link QueueSim}. */
class QueueHistory implements QueueLimits {
    /** A record that a worker has received. */
    private record Held(Partition partition, long first, long last, long lockId, long holder) {}

    final SplittableRandom random;
    final SimulatedTopic topic;
    final QueueLedger ledger;
    private final List<QueueRecord> log = new ArrayList<>();
    private final Deque<QueueLedger.Step> uncommitted = new ArrayDeque<>();
    private final List<QueueAction> actions = new ArrayList<>();
    private final List<Request> sent = new ArrayList<>();
    private final List<Held> held = new ArrayList<>();
    private final int maxOpen;
    private QueueMachine<Request> machine = new QueueMachine<>(this);
    long ms;
    long wallMs = 1_000_000;
    private long usedBytes;

    QueueHistory(long seed) {
        random = new SplittableRandom(seed);
        maxOpen = random.nextInt(4) == 0 ? 8 : 1_000;
        topic = new SimulatedTopic(settings(random.nextBoolean(), random.nextInt(1, 5), false));
        ledger = new QueueLedger(topic);
    }

    final QueueSettings settings(boolean ordered, int maxDeliveries, boolean paused) {
        return new QueueSettings(
                true,
                random.nextInt(1_000, 8_000),
                maxDeliveries,
                random.nextInt(2, 20),
                random.nextBoolean() ? List.of() : List.of(100L, 2_000L),
                true,
                random.nextInt(4) > 0,
                ordered,
                paused,
                random.nextInt(3) == 0 ? "dead" : "",
                45_000,
                -1,
                0,
                new QueueSettings.Limits(0, 0, 1_000));
    }

    @Override
    public int maxOpenRecords() {
        return maxOpen;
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
        usedBytes += openBytes + finishedBytes;
    }

    void run() {
        live();
        finish();
    }

    private void loseRecords() {
        int from = random.nextInt(log.size() + 1);
        log.subList(from, random.nextInt(from, log.size() + 1)).clear();
    }

    /** The running coordinator does not know of the loss. */
    void runWithLossAndReset() {
        live();
        configure(settings(topic.settings.orderedByKey(), topic.settings.maxDeliveries(), true));
        pass(60_000);
        settle();
        loseRecords();
        Seek.Builder seek = Seek.newBuilder();
        IntStream.range(0, SimulatedTopic.PARTITIONS).forEach(partition -> seek.addOffsets(topic.seekTo(partition, 0)));
        var _ = ask(Request.newBuilder().setSeek(seek));
        commit(Integer.MAX_VALUE, true);
        Map<StoredKey, StoredValue> replayed = new LinkedHashMap<>();
        log.forEach(record -> replayed.compute(record.key(), (_, _) -> record.value()));
        // how finished records have ended is only for look-ups
        replayed.keySet().removeIf(key -> !QueueLedger.isAboutOpenJobs(key));
        assertThat(replayed, is(ledger.stored));
    }

    /** What the next coordinator stores must be consistent again. */
    void runWithLoss() {
        live();
        loseRecords();
        machine = new QueueMachine<>(this);
        log.forEach(machine::replay);
        log.addAll(machine.start(now(), topic.view()).records());
        long open = describe().getOpen();
        machine = new QueueMachine<>(this);
        log.forEach(machine::replay);
        var _ = machine.start(now(), topic.view());
        assertThat(describe().getOpen(), is(open));
    }

    private void live() {
        call(Request.getDefaultInstance(), machine.start(now(), topic.view()));
        for (int i = random.nextInt(50, 400); i > 0; i--) {
            int dice = random.nextInt(100);
            if (dice < 12) {
                produce();
            } else if (dice < 45) {
                work();
            } else if (dice < 60 && !actions.isEmpty()) {
                carryOut(actions.remove(random.nextInt(actions.size())), random.nextInt(10) == 0);
            } else if (dice < 78) {
                commit(random.nextInt(1, 6), true);
            } else if (dice < 88) {
                pass(random.nextInt(random.nextBoolean() ? 100 : 4_000));
            } else {
                disturb();
            }
        }
    }

    private ClockReading now() {
        return new ClockReading(ms, wallMs);
    }

    void call(Request request, Effects<Request, QueueRecord> effects) {
        uncommitted.add(new QueueLedger.Step(request, wallMs, topic.settings, effects));
    }

    Effects<Request, QueueRecord> ask(Request.Builder builder) {
        Request request = builder.setName("work").setQueue(SimulatedTopic.QUEUE).build();
        Effects<Request, QueueRecord> effects = machine.decide(request, request, now(), topic.view());
        call(request, effects);
        return effects;
    }

    void pass(long elapsedMs) {
        ms += elapsedMs;
        wallMs += elapsedMs;
        while (machine.deadlineMs() <= ms) {
            call(Request.getDefaultInstance(), machine.elapsed(now(), topic.view()));
        }
    }

    private void produce() {
        int partition = random.nextInt(SimulatedTopic.PARTITIONS);
        boolean aborted = random.nextInt(10) == 0;
        long dueMs = random.nextInt(4) == 0 ? wallMs + random.nextInt(10_000) : 0;
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            topic.append(partition, random.nextInt(4), dueMs, aborted);
        }
    }

    private void work() {
        Exchange.Builder exchange =
                Exchange.newBuilder().setHolder(random.nextInt(3)).setNode(1).setMaxBytes(1 << 20);
        if (!held.isEmpty() && random.nextInt(4) > 0) {
            Held one = held.get(random.nextInt(held.size()));
            long first = random.nextLong(one.first, one.last + 1);
            Ack.Action action = random.nextBoolean() ? Ack.Action.ACCEPT : Ack.Action.forNumber(random.nextInt(1, 5));
            exchange.setHolder(one.holder)
                    .addAcks(Ack.newBuilder()
                            .setPartition(one.partition)
                            .setLockId(one.lockId)
                            .setAction(action)
                            .setFirst(first)
                            .setLast(one.holder == 0 ? first : random.nextLong(first, one.last + 1)));
            held.removeIf(other -> other.equals(one) && random.nextInt(3) == 0);
        }
        if (exchange.getAcksCount() == 0
                || (exchange.getAcks(0).getAction() != Ack.Action.EXTEND && random.nextBoolean())) {
            exchange.setLockId(random.nextLong() | 1)
                    .setMaxRecords(random.nextInt(1, 6))
                    .setWaitMs(random.nextInt(2) * 2_000)
                    .setWholeBatches(exchange.getHolder() != 0 && random.nextBoolean());
        } else {
            exchange.setCloses(exchange.getHolder() != 0
                    && exchange.getAcks(0).getAction() != Ack.Action.EXTEND
                    && random.nextInt(8) == 0);
        }
        Request.Builder request = Request.newBuilder().setExchange(exchange);
        sent.add(request.build());
        var _ = ask(request);
        if (random.nextInt(5) == 0) {
            repeatAtOnce(request);
        }
    }

    private void repeatAtOnce(Request.Builder request) {
        commit(Integer.MAX_VALUE, true);
        Map<StoredKey, StoredValue> before = Map.copyOf(ledger.stored);
        boolean isLockedAgain =
                request.getExchange().getHolder() != 0 && request.getExchange().getAcksCount() > 0;
        var _ = ask(request);
        commit(Integer.MAX_VALUE, true);
        // the acknowledgements of members name no lock, so they also apply to a record that was locked again
        assertThat("8: repeated " + request, isLockedAgain || ledger.stored.equals(before), is(true));
    }

    void carryOut(QueueAction action, boolean fails) {
        switch (action) {
            case QueueAction.ScanLogs(String _, long _, Scan scan) ->
                scan.getPositionsList().forEach(position -> {
                    PartitionScan result = topic.scan(scan, position, random);
                    var _ = ask(Request.newBuilder()
                            .setScanned(ScanResult.newBuilder()
                                    .addPartitions(
                                            fails
                                                    ? result.toBuilder()
                                                            .clearDiverged()
                                                            .setProblem("no leader")
                                                            .build()
                                                    : result)));
                });
            case QueueAction.CopyDead(String _, long _, List<Range> ranges) -> {
                Copied.Builder copied = Copied.newBuilder().setWithValues(true).setProblem(fails ? "missing" : "");
                ranges.forEach(range -> LongStream.range(range.getFirst(), range.getFirst() + range.getCount())
                        .mapToObj(offset -> Ids.offset(Ids.of(range.getPartition()), offset))
                        .forEach(fails && random.nextBoolean() ? copied::addFailed : copied::addRecords));
                var _ = ask(Request.newBuilder().setCopied(copied));
            }
            case QueueAction.Report _, QueueAction.Confirm _, QueueAction.Fire _ -> {}
        }
    }

    void check(QueueLedger.Step step) {
        ledger.commit(step);
    }

    private void commit(int steps, boolean responses) {
        for (int i = 0; i < steps && !uncommitted.isEmpty(); i++) {
            QueueLedger.Step step = uncommitted.remove();
            check(step);
            log.addAll(step.effects().records());
            step.effects().actions().forEach(action -> actions.add((QueueAction) action));
            for (Effects.Reply<Request> reply :
                    responses ? step.effects().replies() : List.<Effects.Reply<Request>>of()) {
                Exchange exchange = reply.ticket().getExchange();
                if (reply.outcome() instanceof Outcome.Ok<?> ok && exchange.getMaxRecords() > 0) {
                    ((Reply) ok.value())
                            .getRangesList()
                            .forEach(range -> held.add(new Held(
                                    range.getPartition(),
                                    range.getFirst(),
                                    range.getFirst() + range.getCount() - 1,
                                    exchange.getLockId(),
                                    exchange.getHolder())));
                }
            }
        }
    }

    void disturb() {
        int partition = random.nextInt(SimulatedTopic.PARTITIONS);
        long offset = random.nextLong(topic.start(partition), topic.end(partition) + 1L);
        switch (random.nextInt(17)) {
            case 0, 1 -> failOver();
            case 2, 3, 4 ->
                sent.stream()
                        .skip(random.nextInt(sent.size() + 1))
                        .findFirst()
                        .ifPresent(late -> ask(late.toBuilder()));
            case 5 -> wallMs += random.nextInt(-5_000, 5_000);
            case 6 ->
                configure(settings(
                        topic.settings.orderedByKey(), topic.settings.maxDeliveries(), random.nextInt(5) == 0));
            case 7 -> topic.deleteBefore(partition, offset / 2);
            case 8 ->
                LongStream.range(offset, topic.end(partition)).limit(1).forEach(one -> topic.compact(partition, one));
            case 9 -> topic.unstable = random.nextInt(3);
            case 10 -> ask(Request.newBuilder().setSeek(Seek.newBuilder().addOffsets(topic.seekTo(partition, offset))));
            case 11 -> truncate(partition, offset);
            case 12 -> configure(topic.settings);
            case 13, 14 -> lookUp(partition, offset);
            default -> commandAllDead(random.nextInt(4) == 0 ? JobCommand.Verb.PURGE : JobCommand.Verb.REQUEUE);
        }
    }

    private void lookUp(int partition, long offset) {
        var _ = ask(Request.newBuilder().setLookUp(Ids.offset(Ids.of(SimulatedTopic.partition(partition)), offset)));
    }

    private void commandAllDead(JobCommand.Verb verb) {
        JobSelection.Builder dead = JobSelection.newBuilder().addStates(State.DEAD);
        IntStream.range(0, SimulatedTopic.PARTITIONS)
                .forEach(partition -> dead.addRangesBuilder()
                        .setPartition(SimulatedTopic.partition(partition))
                        .setCount(Integer.MAX_VALUE));
        var _ = ask(Request.newBuilder()
                .setCommand(JobCommand.newBuilder().setVerb(verb).setJobs(dead)));
    }

    void configure(QueueSettings settings) {
        topic.settings = settings;
        call(Request.getDefaultInstance(), machine.topicsChanged(now(), topic.view()));
    }

    /** Until the coordinator has noticed, its records are not those of the log, so nothing is delivered meanwhile. */
    private void truncate(int partition, long end) {
        QueueSettings before = topic.settings;
        configure(settings(before.orderedByKey(), before.maxDeliveries(), true));
        settle();
        topic.truncate(partition, end);
        topic.append(partition, 0, 0, false);
        ledger.whileReplaced(partition, end, () -> {
            pass(QueueMachine.TICK_MS);
            settle();
        });
        configure(before);
    }

    private void failOver() {
        commit(random.nextInt(uncommitted.size() + 1), false);
        uncommitted.clear();
        actions.clear();
        var _ = machine.resign();
        assertThat("memory is freed", usedBytes, is(0L));
        List<QueueRecord> cleaned = log.subList(0, random.nextInt(log.size() + 1));
        Map<StoredKey, QueueRecord> latest = new LinkedHashMap<>();
        cleaned.forEach(record -> latest.put(record.key(), record));
        cleaned.clear();
        latest.values().stream().filter(record -> record.value() != null).forEach(cleaned::add);
        machine = new QueueMachine<>(this);
        log.forEach(machine::replay);
        call(Request.getDefaultInstance(), machine.start(now(), topic.view()));
        Description counts = describe();
        commit(Integer.MAX_VALUE, true);
        assertThat(
                "7: replayed",
                List.of(counts.getLocked(), counts.getDead(), counts.getDying()),
                is(List.of(ledger.count(State.LOCKED), ledger.count(State.DEAD), ledger.count(State.DYING))));
    }

    private Description describe() {
        Effects<Request, QueueRecord> effects = ask(Request.newBuilder().setDescribe(Describe.getDefaultInstance()));
        return ((Reply) ((Outcome.Ok<?>) effects.replies().getFirst().outcome()).value()).getDescription();
    }

    void settle() {
        for (int round = 0; round < 4; round++) {
            commit(Integer.MAX_VALUE, true);
            List<QueueAction> due = List.copyOf(actions);
            actions.clear();
            due.forEach(action -> carryOut(action, false));
        }
        commit(Integer.MAX_VALUE, true);
    }

    void finish() {
        topic.unstable = 0;
        configure(settings(topic.settings.orderedByKey(), topic.settings.maxDeliveries(), false));
        for (int round = 0; round < 1_000 && !isFinished(); round++) {
            held.clear();
            commandAllDead(JobCommand.Verb.REQUEUE);
            var _ = ask(Request.newBuilder().setExchange(receive(0)));
            settle();
            Exchange.Builder acks = Exchange.newBuilder();
            held.forEach(one -> acks.addAcks(Ack.newBuilder()
                    .setPartition(one.partition)
                    .setFirst(one.first)
                    .setLast(one.last)
                    .setLockId(one.lockId)));
            var _ = ask(Request.newBuilder().setExchange(acks));
            pass(held.isEmpty() ? 3_000 : 0);
        }
        assertThat("9: not finished: " + describe(), isFinished(), is(true));
        for (int partition = 0; partition < SimulatedTopic.PARTITIONS; partition++) {
            for (long offset = topic.start(partition); offset < topic.end(partition); offset += 1 + random.nextInt(5)) {
                lookUp(partition, offset);
            }
        }
        pass(3_000);
        settle();
        held.clear();
        var _ = ask(Request.newBuilder().setExchange(receive(60_000)));
        topic.append(0, 1, 0, false);
        settle();
        assertThat("9: a receiver waits", held.size(), is(1));
    }

    private Exchange.Builder receive(int waitMs) {
        return Exchange.newBuilder()
                .setLockId(random.nextLong() | 1)
                .setMaxRecords(100)
                .setMaxBytes(1 << 20)
                .setWaitMs(waitMs);
    }

    private boolean isFinished() {
        settle();
        return IntStream.range(0, SimulatedTopic.PARTITIONS)
                        .allMatch(partition -> ledger.position(partition) == topic.end(partition))
                && ledger.stored.keySet().stream().noneMatch(StoredKey::hasSlot);
    }
}
