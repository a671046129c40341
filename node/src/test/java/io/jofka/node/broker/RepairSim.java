package io.jofka.node.broker;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.sim.Seeds;
import io.jofka.node.storage.Log;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * {@link ReplicaSim} with damaged files: segments are flipped, cut and deleted, and folders disappear, while their nodes
 * lead or follow, run or are stopped. One replica of each partition is spared. Clients read only right records, and in
 * the end all replicas are equal and complete.
 */
class RepairSim {
    private static final long MS = ReplicaWorld.MS;

    @BeforeAll
    static void quiet() {
        ReplicaSeeds.quiet();
    }

    @AfterAll
    static void loud() {
        ReplicaSeeds.loud();
    }

    @Test
    void damageIsRepairedAndNeverSpreads() {
        Seeds.of(100, 77, 278, 346)
                .forEach(seed -> run(new ReplicaWorld(seed, ReplicaWorld.Planted.NOTHING, false, true)));
    }

    private static void run(ReplicaWorld world) {
        ReplicaClients clients = new ReplicaClients(world, true);
        ReplicaFaults faults = new ReplicaFaults(world);
        int spared = world.random.nextInt(world.replicas);
        for (int round = 0; round < 10; round++) {
            world.runUntil(world.now + 200 * MS);
            int partition = world.random.nextInt(world.checks.partitions());
            if (world.controller.image().topic(ReplicaController.TOPIC).isPresent()) {
                List<Integer> replicas = world.controller.partition(partition).replicas();
                int victim = (spared + 1 + world.random.nextInt(world.replicas - 1)) % world.replicas;
                damage(world, partition, node(world, replicas.get(victim)), node(world, replicas.get(spared)));
            }
        }
        faults.end();
        clients.end();
        // the longest pause between two attempts to repair, and a pass of the scrubber
        for (int second = 0; second < 15; second++) {
            world.runUntil(world.now + 1_000 * MS);
            IntStream.range(0, world.checks.partitions()).forEach(partition -> electIfNobodyCanLead(world, partition));
        }
        assertThat(world.checks.unsettled(), is(""));
        world.hasDamage = false;
        world.checks.verifyLogs();
    }

    /** What an operator does after the last in-sync replica has resigned. */
    private static void electIfNobodyCanLead(ReplicaWorld world, int partition) {
        PartitionImage state = world.controller.partition(partition);
        if (state.isr().isEmpty() && state.eligible().isEmpty()) {
            int best = LeaderElections.best(state.replicas().stream()
                    .map(id -> new LeaderElections.Candidate(
                            id,
                            Optional.ofNullable(node(world, id).log(partition))
                                    .map(log -> new ReplicaDescriptions.LogEnd(
                                            log.logStartOffset(), log.logEndOffset(), log.latestEpoch(), 0))))
                    .toList());
            world.controller.order(
                    new MetadataCommand.ElectLeaders(
                            MetadataCommand.ElectLeaders.Election.UNCLEAN,
                            List.of(ReplicaController.id(partition)),
                            List.of(best)),
                    _ -> {});
        }
    }

    private static ReplicaNode node(ReplicaWorld world, int id) {
        return Objects.requireNonNull(world.nodes.get(id));
    }

    /** Damages records that the spared replica has too. */
    private static void damage(ReplicaWorld world, int partition, ReplicaNode victim, ReplicaNode spared) {
        Log log = victim.log(partition);
        Log copy = spared.log(partition);
        if (log == null || copy == null || !victim.isServing() || !spared.isServing()) {
            return;
        }
        List<Log.SegmentInfo> segments = log.segments();
        Log.SegmentInfo segment = segments.get(world.random.nextInt(segments.size()));
        Path folder = Path.of("/data/log", ReplicaController.id(partition).toString());
        Path file = folder.resolve("%020d.log".formatted(segment.baseOffset()));
        long safe = Math.min(copy.integrity().highWatermark(), log.integrity().highWatermark());
        if (segment.sizeBytes() == 0
                || segment.endOffset() > safe
                || !victim.disk().exists(file)
                || victim.disk().size(file) < segment.sizeBytes()) {
            return;
        }
        var _ = log.force();
        Objects.requireNonNull(victim.broker()).checkpoint();
        boolean crashes = world.random.nextBoolean();
        if (crashes) {
            victim.kill();
            world.after((20 + world.random.nextInt(300)) * MS, victim::restart);
        }
        // a replica that loses its end needs another one that can lead
        boolean mayLoseEnd = world.controller.mayLose(victim.id) && spared.logEnd(partition) >= log.logEndOffset();
        int kind = !crashes || mayLoseEnd || !segment.active() ? world.random.nextInt(4) : 0;
        try {
            switch (kind) {
                case 1 -> victim.disk().cutFile(file, world.random.nextLong(segment.sizeBytes()));
                case 2 -> victim.disk().deleteIfExists(file);
                default ->
                    victim.disk().flipBit(file, world.random.nextLong(segment.sizeBytes()), world.random.nextInt(8));
            }
            if (kind == 3 && crashes && mayLoseEnd) {
                victim.disk().deleteTree(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
