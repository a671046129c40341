package io.jofka.node.broker.replica;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.common.Clock;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.sim.SimulatedDisk;
import io.jofka.node.sim.SimulatedDisk.Operation;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.StorageFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A simulated machine: its disk, its clock, and the incarnations of its broker. */
public final class ReplicaNode implements Clock {
    public final int id;
    UUID incarnation;
    /** Speed of its clock relative to simulated time. */
    final double rate;
    /** Error of its wall clock. */
    long wallOffsetMs;

    private final ReplicaWorld world;
    private final List<Runnable> deferred = new ArrayList<>();
    private SimulatedDisk disk = new SimulatedDisk();
    private int disks = 1;
    private boolean refilling;
    private boolean failing;
    /** The disk is temporarily unreadable or full. */
    private boolean disturbed;

    private boolean full;
    private boolean gone;
    private long asleepSince = -1;
    private long sleptNanos;
    private boolean up;
    private boolean paused;
    private @Nullable ReplicaBroker broker;

    ReplicaNode(ReplicaWorld world, int id) {
        this.world = world;
        this.id = id;
        this.rate = 0.9 + world.random.nextDouble() / 5;
        this.incarnation = new UUID(1, world.random.nextLong());
    }

    NodeImage registration() {
        Map<String, NodeImage.Endpoint> endpoints = NodeImage.withLevel(Map.of());
        return new NodeImage(id, incarnation, true, true, true, "r" + id, endpoints, List.of(new UUID(disks, id)));
    }

    SimulatedDisk disk() {
        return disk;
    }

    /** Advances while the machine is suspended. */
    @Override
    public long wallMs() {
        return 1_767_225_600_000L + (nanosOf(world.now) + sleptNanos) / ReplicaWorld.MS + wallOffsetMs;
    }

    /** Stops while the machine is suspended, as on Linux. */
    @Override
    public long nanos() {
        return nanosOf(asleepSince < 0 ? world.now : asleepSince);
    }

    private long nanosOf(long worldNanos) {
        return (long) (worldNanos * rate) + id * 1_000_000_007L - sleptNanos;
    }

    // ---------------------------------------------------------------- lifecycle

    /** Runs a task after a while, unless this incarnation has ended by then. */
    void schedule(UUID expected, long nanos, Runnable task) {
        world.after(nanos, id, () -> {
            if (expected.equals(incarnation)) {
                deliver(() -> {
                    if (expected.equals(incarnation)) {
                        task.run();
                    }
                });
            }
        });
    }

    void deliver(Runnable task) {
        if (up && paused) {
            deferred.add(task);
        } else if (up) {
            task.run();
        }
    }

    boolean isUp() {
        return up;
    }

    boolean isPaused() {
        return paused;
    }

    /** Whether the node runs without any fault. */
    boolean isServing() {
        return broker != null
                && up
                && !paused
                && !broker.isShuttingDown()
                && !failing
                && !disturbed
                && broker.hasHealthyReplicas();
    }

    void pause(long nanos) {
        paused = true;
        world.controller.paused(this, nanos);
    }

    /** Suspends the machine: its wall clock advances, its monotonic clock stops. */
    void sleep(long nanos) {
        asleepSince = world.now;
        pause(nanos);
    }

    void resume() {
        if (asleepSince >= 0) {
            long before = nanos();
            asleepSince = -1;
            sleptNanos += nanos() - before;
        }
        paused = false;
        world.controller.paused(this, 0);
        List<Runnable> waiting = List.copyOf(deferred);
        deferred.clear();
        for (Runnable task : waiting) {
            deliver(task);
            world.check(id);
        }
    }

    /** The disk fails at the next operation of this kind, and works again after a restart of the process. */
    void failDisk(Operation operation) {
        disk.fail(operation, "");
        failing = true;
    }

    /** Makes reads of segments fail until {@link #healDisk}. */
    void failReads() {
        disk.fail(Operation.READ, ".log");
        disturbed = true;
    }

    /** Reads as if the disk had no fault. */
    <T> T withHealthyDisk(Supplier<T> reader) {
        if (!disturbed || full) {
            return reader.get();
        }
        disk.heal();
        try {
            return reader.get();
        } finally {
            failReads();
        }
    }

    /** Limits the free space until {@link #healDisk}, even across restarts. */
    void fill(long bytes) {
        disk.limitFreeBytes(bytes);
        disturbed = true;
        full = true;
    }

    void healDisk() {
        if (disturbed) {
            disturbed = false;
            full = false;
            disk.heal();
        }
    }

    /** Stops the node permanently. */
    void stopPermanently() {
        gone = true;
        kill();
    }

    boolean isGone() {
        return gone;
    }

    boolean isFailing() {
        return failing;
    }

    private void end() {
        up = false;
        paused = false;
        broker = null;
        deferred.clear();
        asleepSince = -1;
        disk.heal();
        failing = false;
        disturbed = full;
        if (full) {
            disk.limitFreeBytes(0);
        }
        world.checks.ended(id);
    }

    /** Kills the process. Its writes survive. */
    void kill() {
        end();
        disk.kill();
        world.controller.ended(this, false);
    }

    /** Cuts the power. The disk loses part of the unflushed data. */
    void losePower() {
        end();
        disk.crash(world.random.nextLong());
        world.controller.ended(this, true);
    }

    /** Replaces the disk with an empty one. */
    void wipe() {
        end();
        disk = new SimulatedDisk();
        full = false;
        disturbed = false;
        disks++;
        refilling = true;
        world.controller.ended(this, true);
        world.controller.wiped(this);
    }

    /** Starts like a real node: registers a new incarnation, gets the image that contains it, opens its partitions. */
    void restart() {
        if (!up && !gone) {
            incarnation = new UUID(1, world.random.nextLong());
            start();
        }
    }

    void start() {
        up = true;
        world.controller.started(this);
    }

    /** Whether this incarnation has not opened its partitions yet. */
    boolean isStarting(UUID expected) {
        return broker == null && expected.equals(incarnation) && up;
    }

    void open(MetadataImage with) {
        up = true;
        try {
            broker = new ReplicaBroker(world, this, with);
        } catch (StorageFailure e) {
            if (!disturbed) {
                throw e;
            }
            // a supervisor restarts the process until it succeeds
            kill();
            world.after(100 * ReplicaWorld.MS, this::restart);
        }
    }

    /** Shuts down like a real node: hands leadership over, closes its logs, ends. */
    void shutDown() {
        ReplicaBroker current = broker;
        if (current == null || current.isShuttingDown()) {
            return;
        }
        current.shutDown(() -> {
            world.mark(Mark.SHUT_DOWN_CLEANLY);
            kill();
        });
        world.controller.shuttingDown(this);
    }

    void learn(MetadataImage next) {
        if (broker != null) {
            broker.learn(next);
        }
    }

    @Nullable
    ReplicaBroker broker() {
        return broker;
    }

    // ---------------------------------------------------------------- for the checks

    /** The offsets of the partition if this node leads it, otherwise null. */
    @Nullable
    PartitionOffsets leaderOffsets(int partition) {
        LeaderReplica leader = broker == null ? null : broker.leader(partition);
        return leader == null ? null : leader.offsets();
    }

    @Nullable
    public Log log(int partition) {
        return broker == null ? null : broker.log(partition);
    }

    /** The log end offset; -1 while the log is not open. */
    long logEnd(int partition) {
        Log log = log(partition);
        return log == null ? -1 : log.logEndOffset();
    }

    boolean isSettled(int partition) {
        LeaderReplica leader = broker == null ? null : broker.leader(partition);
        return leader != null && leader.inherited().knowsHighWatermark(leader.offsets());
    }

    boolean hasConfirmedEnd(int partition) {
        Log log = log(partition);
        return log != null && log.integrity().isEndConfirmed();
    }

    /** Called when the node is in sync in a partition. */
    void joinedIsr() {
        if (refilling) {
            refilling = false;
            world.mark(Mark.WIPED_NODE_CAUGHT_UP);
        }
    }
}
