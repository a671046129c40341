package io.jofka.node.broker.replica;

import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.broker.replica.ReplicaWorld.Planted;
import io.jofka.node.metadata.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Runs a seed: a phase with faults, then one in which the cluster must recover completely. */
final class ReplicaRun {
    private static final long MS = ReplicaWorld.MS;
    private static final long FAULTS = 2_000 * MS;
    private static final long SETTLE = 10_000 * MS;
    private static final long LATE = 200 * MS;

    private ReplicaRun() {}

    /** Returns the rare paths that the seed covers. */
    static Map<Mark, Integer> of(long seed, Planted planted, boolean quorum) {
        return run(new ReplicaWorld(seed, planted, quorum)).marks;
    }

    /** The same with transactions. */
    static Map<Mark, Integer> withTransactions(long seed, boolean quorum) {
        ReplicaWorld world = new ReplicaWorld(seed, Planted.NOTHING, quorum);
        ReplicaTransactions transactions = new ReplicaTransactions(world);
        run(world, new ReplicaClients(world, false), transactions::end, transactions::unsettled);
        transactions.verify();
        return world.marks;
    }

    static long trace(long seed, boolean quorum) {
        return run(new ReplicaWorld(seed, Planted.NOTHING, quorum)).trace();
    }

    static ReplicaWorld run(ReplicaWorld world) {
        run(world, new ReplicaClients(world, true), () -> {}, () -> "");
        replaceLeader(world);
        return world;
    }

    /** @param unsettled what other clients have not finished, or an empty text */
    private static void run(ReplicaWorld world, ReplicaClients clients, Runnable end, Supplier<String> unsettled) {
        ReplicaFaults faults = new ReplicaFaults(world);
        Supplier<String> all = () -> {
            String open = clients.isIdle() ? unsettled.get() : "producers are still sending";
            String cluster = world.checks.unsettled();
            return open.isEmpty() ? cluster : open + ", " + cluster;
        };
        world.runUntil(world.now + FAULTS);
        faults.end();
        clients.end();
        end.run();
        await(world, all);
        // a proposal in flight may still remove all followers from the in-sync replicas
        world.runUntil(world.now + LATE);
        await(world, all);
        world.checks.verifyLogs();
    }

    /** A leader whose files are unreadable must be replaced, even if it is neither repaired nor restarted. */
    private static void replaceLeader(ReplicaWorld world) {
        PartitionImage before = world.controller.partition(0);
        boolean others = before.isr().stream().anyMatch(id -> id != before.leader() && !world.controller.isGone(id));
        if (others && world.checks.committed(0) > world.checks.start(0)) {
            Objects.requireNonNull(world.nodes.get(before.leader())).failReads();
            await(world, () -> {
                PartitionImage after = world.controller.partition(0);
                ReplicaNode leader = world.nodes.get(after.leader());
                boolean replaced =
                        after.leader() != before.leader() && leader != null && leader.leaderOffsets(0) != null;
                // a proposal that was still in flight may have removed all followers
                boolean alone = after.isr().equals(List.of(before.leader()));
                return replaced || alone ? "" : "the leader cannot read its files: " + after;
            });
        }
    }

    /** @param unsettled what the cluster still lacks; empty once it has recovered */
    private static void await(ReplicaWorld world, Supplier<String> unsettled) {
        long limit = world.now + SETTLE;
        while (!unsettled.get().isEmpty()) {
            if (world.now >= limit) {
                throw new AssertionError("not settled: " + unsettled.get());
            }
            world.runUntil(world.now + 50 * MS);
        }
    }
}
