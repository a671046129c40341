package io.jofka.node.broker.replica;

import com.google.protobuf.ByteString;
import io.jofka.node.metadata.MetadataCommand.ChangeTable;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.tier.machine.TierRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Runs a seed: a phase with faults, then one in which cluster and store must recover completely. */
final class TierRun {
    private static final long MS = ReplicaWorld.MS;
    private static final long FAULTS = 2_000 * MS;
    private static final long SETTLE = 15_000 * MS;
    /** Such seeds take several times as long. */
    private static final int SEEDS_PER_QUORUM = 16;

    private final ReplicaWorld world;
    private final TierWorld tier;
    private final List<TierProducer> producers = new ArrayList<>();
    private final List<TierReader> readers = new ArrayList<>();
    private final Map<Long, ReplicaTransactionalProducer> transactional = new TreeMap<>();

    private TierRun(long seed, TierBug bug) {
        world = new ReplicaWorld(
                seed,
                ReplicaWorld.Planted.NOTHING,
                seed % SEEDS_PER_QUORUM == 0,
                false,
                List.of(new TierRules()),
                created -> Optional.of(new TierWorld(created, bug)));
        tier = (TierWorld) world.feature.orElseThrow();
    }

    static TierWorld of(long seed, TierBug bug) {
        TierRun run = new TierRun(seed, bug);
        run.run();
        return run.tier;
    }

    private void run() {
        await(this::createGeneration);
        TierOperator operator = new TierOperator(tier);
        startClients();
        ReplicaFaults faults = new ReplicaFaults(world);
        if (world.random.nextInt(12) == 0) {
            world.after(FAULTS - world.random.nextLong(FAULTS / 2), operator::deleteTopic);
        }
        world.runUntil(world.now + FAULTS);
        faults.end();
        tier.end();
        world.after(1_000 * MS, operator::electWhereNoneIsElectable);
        transactional.values().forEach(ReplicaTransactionalProducer::end);
        await(() -> operator.areSettingsApplied() ? unsettled() : "the settings are not applied");
        if (!tier.isDeleted()) {
            readEverything();
        }
        if (!tier.isDeleted() && world.random.nextInt(8) == 0) {
            expireDuringOutage(operator);
        }
        await(this::untidy);
        if (!tier.isDeleted()) {
            tier.histories.forEach(tier::checkRestore);
        }
    }

    private String createGeneration() {
        if (TierTables.generation(world.controller.image()).isEmpty()) {
            world.controller.order(
                    new ChangeTable(
                            TierTables.STATE,
                            0,
                            Map.of(TierTables.GENERATION, Optional.of(ByteString.copyFromUtf8("g")))),
                    _ -> {});
        }
        return TierTables.generation(world.controller.image()).isEmpty() ? "no generation" : "";
    }

    private void startClients() {
        for (TierHistory history : tier.histories) {
            if (history.partition == 0) {
                producers.add(new TierProducer(tier, history, false));
            }
            producers.add(new TierProducer(tier, history, true));
            readers.add(new TierReader(tier, history));
        }
        for (int i = world.random.nextInt(3); i > 0; i--) {
            ReplicaTransactionalProducer producer = new ReplicaTransactionalProducer(world, 70 + i, 5_000 + i);
            transactional.put(producer.id, producer);
            world.after(i * MS, producer::begin);
        }
        world.admissions = (broker, partition, producer) -> {
            var response = Objects.requireNonNull(transactional.get(producer.producerId()))
                    .admit(partition.partition(), producer);
            return CompletableFuture.supplyAsync(
                    () -> response, task -> broker.schedule(world.random.nextLong(40 * MS), task));
        };
    }

    private String unsettled() {
        if (tier.hasLateCalls()) {
            return "calls are on their way";
        } else if (tier.isDeleted()) {
            // skipping time would turn a short lag into hours without a controller
            boolean lags = world.nodes.values().stream()
                    .map(ReplicaNode::broker)
                    .anyMatch(broker -> broker != null
                            && broker.current().topic(ReplicaController.TOPIC).isPresent());
            return lags ? "a node still has the deleted topic" : "";
        }
        String cluster = world.checks.unsettled();
        boolean idle = producers.stream().allMatch(TierProducer::isIdle)
                && transactional.values().stream().allMatch(ReplicaTransactionalProducer::isIdle);
        return cluster.isEmpty() && !idle ? "producers are still sending: " + transactional.values() : cluster;
    }

    private void readEverything() {
        for (TierHistory history : tier.histories) {
            for (int id : history.state().isr()) {
                Optional.ofNullable(tier.node(id).log(history.partition))
                        .ifPresent(log -> history.checkContent(tier.node(id), log));
            }
        }
        readers.forEach(TierReader::rewind);
        await(() -> tier.isDeleted() || readers.stream().allMatch(TierReader::isAtEnd) ? "" : "I5 a reader is stuck");
    }

    /** Retention needs no store to free the disks. */
    private void expireDuringOutage(TierOperator operator) {
        tier.outage(2 * SETTLE);
        operator.expireAll();
        await(() -> firstProblem((history, leader) -> leader.log().segments().stream()
                        .anyMatch(segment -> !segment.active()
                                && segment.endOffset() <= leader.offsets().lastStableOffset())
                ? "expired records stay on the disk: " + leader.log().segments()
                : ""));
        tier.reachedIf(true, TierPath.EXPIRED_DURING_OUTAGE);
        tier.outage(0);
    }

    private String untidy() {
        String pending = firstProblem((history, leader) ->
                history.remoteEnd() < leader.offsets().lastStableOffset() ? "not uploaded: " + leader.offsets() : "");
        Set<String> left = tier.objects.unnamed();
        left.addAll(TierTables.keys(world.controller.image(), TierTables.RETIRED));
        return pending.isEmpty() && !left.isEmpty() ? "I6 not cleaned up: " + left : pending;
    }

    private String firstProblem(BiFunction<TierHistory, LeaderReplica, String> check) {
        tier.skip(20L * TierWorld.DELETE_DELAY_MS * MS);
        for (TierHistory history : tier.histories) {
            String problem = Optional.ofNullable(world.nodes.get(history.state().leader()))
                    .map(ReplicaNode::broker)
                    .map(broker -> broker.leader(history.partition))
                    .map(leader -> check.apply(history, leader))
                    .orElse("no leader");
            if (!problem.isEmpty() && !tier.isDeleted()) {
                return problem + ", " + history.pointer();
            }
        }
        return "";
    }

    /** @param missing empty once the wait is over */
    private void await(Supplier<String> missing) {
        long limit = world.now + SETTLE;
        for (String why = missing.get(); !why.isEmpty(); why = missing.get()) {
            if (world.now >= limit) {
                throw new AssertionError("not settled: " + why);
            }
            world.runUntil(world.now + 50 * MS);
        }
    }
}
