package io.jofka.node.broker.replica;

import io.jofka.node.common.DiskFile;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.storage.Log;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Flips, zeroes, cuts and deletes the files of simulated nodes that lead or follow, run or are stopped. Each record keeps
 * one copy: on the same replica for the whole log, or on another one for every few records.
 */
public final class FileDamage {
    private static final long MS = ReplicaWorld.MS;
    private static final Path ROOT = Path.of("/data/log");

    private enum Kind {
        FLIP,
        ZERO,
        CUT,
        DELETE
    }

    private final ReplicaWorld world;
    private final int firstSpared;
    /** The number of consecutive offsets for which the same replica is spared. */
    private final long stretch;

    public FileDamage(ReplicaWorld world) {
        this.world = world;
        this.firstSpared = world.random.nextInt(world.replicas);
        this.stretch = world.random.nextInt(3) == 0 ? 40 : Long.MAX_VALUE;
    }

    public void strike(int partition) {
        List<ReplicaNode> replicas = world.controller.partition(partition).replicas().stream()
                .map(id -> Objects.requireNonNull(world.nodes.get(id)))
                .toList();
        ReplicaNode victim = any(replicas);
        Log log = victim.log(partition);
        if (log == null
                || !victim.isServing()
                || !Objects.requireNonNull(victim.broker()).isOpen(partition)) {
            return;
        }
        try {
            switch (world.random.nextInt(7)) {
                case 0 -> damageOtherFile(partition, victim, replicas);
                case 1 -> loseNewestRecords(partition, victim, log, replicas);
                case 2 -> damageUnreplicatedRecords(partition, victim, log, replicas);
                default -> damageSegment(partition, victim, log, replicas);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(world.random.nextInt(choices.size()));
    }

    private static Path directory(int partition) {
        return ROOT.resolve(ReplicaController.id(partition).toString());
    }

    private static Path file(int partition, Log.SegmentInfo segment) {
        return directory(partition).resolve("%020d.log".formatted(segment.baseOffset()));
    }

    private void crash(ReplicaNode node) {
        node.kill();
        world.after((20 + world.random.nextInt(300)) * MS, node::restart);
    }

    /** Indexes, producer snapshots, the index of aborted transactions and whatever else the folder has. */
    private void damageOtherFile(int partition, ReplicaNode victim, List<ReplicaNode> replicas) throws IOException {
        Objects.requireNonNull(victim.broker()).checkpoint();
        boolean mayLoseNewestRecords = othersHaveAllCommitted(partition, victim, replicas);
        if (world.random.nextBoolean()) {
            crash(victim);
        }
        SimulatedDisk disk = victim.disk();
        List<String> names = disk.exists(directory(partition)) ? disk.list(directory(partition)) : List.of();
        List<String> others =
                names.stream().filter(name -> !name.endsWith(".log")).toList();
        if (!others.isEmpty()) {
            String name = others.contains("aborted") && world.random.nextBoolean() ? "aborted" : any(others);
            if (name.endsWith(".journal-id") && !mayLoseNewestRecords) {
                // without it, a power cut before the next checkpoint loses the records that only the journal has
                return;
            }
            damage(disk, directory(partition).resolve(name), any(List.of(Kind.values())));
        }
    }

    /** All nodes crash, and one of them loses records that are newer than its checkpoint. */
    private void loseNewestRecords(int partition, ReplicaNode victim, Log log, List<ReplicaNode> replicas)
            throws IOException {
        Path file = file(partition, log.segments().getLast());
        if (othersHaveAllCommitted(partition, victim, replicas) && victim.disk().exists(file)) {
            replicas.forEach(this::crash);
            world.checks.shortened(partition, victim.id);
            damage(victim.disk(), file, any(List.of(Kind.CUT, Kind.DELETE)));
        }
    }

    /** A running leader loses the end of its file, with records that no follower has yet. */
    private void damageUnreplicatedRecords(int partition, ReplicaNode victim, Log log, List<ReplicaNode> replicas)
            throws IOException {
        PartitionImage state = world.controller.partition(partition);
        Path file = file(partition, log.segments().getLast());
        if (state.leader() == victim.id
                && othersHaveAllCommitted(partition, victim, replicas)
                && victim.disk().exists(file)) {
            world.checks.shortened(partition, victim.id);
            world.isolate(victim.id);
            world.runUntil(world.now + 40 * MS);
            world.healLinks();
            if (victim.isServing() && victim.disk().exists(file)) {
                Objects.requireNonNull(victim.broker()).checkpoint();
                damage(victim.disk(), file, Kind.CUT);
            }
        }
    }

    private boolean othersHaveAllCommitted(int partition, ReplicaNode victim, List<ReplicaNode> replicas) {
        return world.forced
                && stretch == Long.MAX_VALUE
                && !victim.equals(spared(replicas, 0))
                && world.controller.partition(partition).isr().size() == replicas.size()
                && replicas.stream().allMatch(ReplicaNode::isServing)
                && !world.checks.isShortened(partition)
                && world.controller.hasTwoRequiredReplicas();
    }

    private ReplicaNode spared(List<ReplicaNode> replicas, long offset) {
        return replicas.get((int) ((firstSpared + offset / stretch) % replicas.size()));
    }

    private void damageSegment(int partition, ReplicaNode victim, Log log, List<ReplicaNode> replicas)
            throws IOException {
        Log.SegmentInfo segment = any(log.segments());
        ReplicaNode spared = spared(replicas, segment.baseOffset());
        Log copy = spared.log(partition);
        Path file = file(partition, segment);
        boolean wholeLogIsSpared = stretch == Long.MAX_VALUE;
        if (copy == null
                || world.checks.isShortened(partition)
                || spared.equals(victim)
                || !spared.isServing()
                || segment.sizeBytes() == 0
                || segment.baseOffset() / stretch != (segment.endOffset() - 1) / stretch
                || (segment.active() && !wholeLogIsSpared)
                || segment.endOffset()
                        > Math.min(
                                copy.integrity().highWatermark(),
                                log.integrity().highWatermark())
                || !victim.disk().exists(file)
                || victim.disk().size(file) < segment.sizeBytes()) {
            return;
        }
        var _ = log.flush();
        Objects.requireNonNull(victim.broker()).checkpoint();
        // a running node continues to write to a deleted file, and must not commit those records alone
        boolean crashes =
                world.random.nextBoolean() || (segment.active() && !world.controller.hasTwoRequiredReplicas());
        if (crashes) {
            crash(victim);
        }
        // a replica that loses its end needs another one that can lead
        boolean mayLoseEnd = wholeLogIsSpared
                && world.controller.mayLose(victim.id)
                && spared.logEnd(partition) >= log.logEndOffset()
                && leaderHasTheEnd(partition, log);
        damage(
                victim.disk(),
                file,
                !crashes || mayLoseEnd || !segment.active() ? any(List.of(Kind.values())) : Kind.FLIP);
        if (mayLoseEnd && (crashes || world.controller.hasTwoRequiredReplicas()) && world.random.nextInt(4) == 0) {
            victim.disk().deleteTree(directory(partition));
        }
    }

    /** Otherwise the spared replica is about to truncate its copy of these records. */
    private boolean leaderHasTheEnd(int partition, Log log) {
        ReplicaNode leader =
                world.nodes.get(world.controller.partition(partition).leader());
        Log led = leader == null ? null : leader.log(partition);
        return led != null && led.endOffsetFor(log.latestEpoch()).endOffset() >= log.logEndOffset();
    }

    private void damage(SimulatedDisk disk, Path file, Kind kind) throws IOException {
        long size = disk.size(file);
        long position = world.random.nextLong(Math.max(1, size));
        switch (size == 0 ? Kind.DELETE : kind) {
            case FLIP -> disk.flipBit(file, position, world.random.nextInt(8));
            case ZERO -> {
                try (DiskFile open = disk.open(file, false)) {
                    open.write(new ByteBuffer[] {ByteBuffer.allocate((int) Math.min(512, size - position))}, position);
                }
            }
            case CUT -> disk.cutFile(file, position);
            case DELETE -> disk.deleteIfExists(file);
        }
    }
}
