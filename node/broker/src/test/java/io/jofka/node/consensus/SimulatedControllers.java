package io.jofka.node.consensus;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.consensus.SimulatedQuorum.Planted;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A simulated quorum as a part of a larger world, whose nodes live and die with it. One thread. */
public final class SimulatedControllers {
    private static final long MS = 1_000_000;
    private static final int ELECTION_MS = 100;
    private static final int STALL_MS = 1_000;
    private static final int FETCH_MS = 500;

    /** What the world around has to know. */
    public interface World {
        /** The process of a node has ended, perhaps in the middle of what it did to its disk. */
        void ended(int node, boolean power);

        /** How time passes for a node. */
        Clock clock(int node);

        /** A first node knows that the batch is committed. */
        void committed(int term, List<MetadataLog.Committed> batch);
    }

    private final SimulatedQuorum quorum;

    public SimulatedControllers(long seed, List<Integer> voters, List<Integer> nodes, World world) {
        quorum = new SimulatedQuorum(
                seed, false, Planted.NOTHING, Optional.empty(), node -> world.ended(node.id, node.losesPower()));
        quorum.history.readBy(world::committed);
        quorum.found(voters, nodes, ELECTION_MS, FETCH_MS);
        quorum.nodes.forEach(node -> node.goBy(() -> world.clock(node.id)));
        quorum.links.delayMs = 2;
    }

    // ---------------------------------------------------------------- time

    /** When the next event is, in nanoseconds. */
    public long nextNanos() {
        long next = quorum.timeline.nextMs();
        return next == Long.MAX_VALUE ? next : next * MS;
    }

    /** Runs the next event, if there is one up to then; else it is then. */
    public boolean step(long nanos) {
        return quorum.timeline.step(nanos / MS);
    }

    // ---------------------------------------------------------------- nodes

    private SimulatedVoter node(int id) {
        return quorum.nodes.stream().filter(node -> node.id == id).findFirst().orElseThrow();
    }

    /** What a process of the node opens; it starts the engine. */
    public MetadataLog log(int id) {
        return new Opened(quorum.history, node(id));
    }

    public Network net(int id) {
        return node(id).net();
    }

    /** The process ends before it has done so many further operations on the disk of its metadata, or after a moment. */
    public void crash(int id, int operations, boolean power) {
        if (node(id).isUp()) {
            node(id).crash(operations, power);
        }
    }

    public void pause(int id, long ms) {
        node(id).pause(ms);
    }

    /** The disk of a process that has ended is replaced. */
    public void wipe(int id) {
        node(id).wipe();
    }

    /** Whether another disk may be lost: what a majority has lost is lost. */
    public boolean areSettled() {
        return quorum.hasAllDisks();
    }

    /** Who leads the newest term, as far as a node knows that it does; -1 for nobody. */
    public int leader() {
        SimulatedVoter newest = null;
        for (SimulatedVoter node : quorum.nodes) {
            if (node.isUp() && node.applied.led >= 0 && (newest == null || node.applied.led > newest.applied.led)) {
                newest = node;
            }
        }
        return newest == null ? -1 : newest.id;
    }

    /** The leader ends its term, and the successor is told to stand first. */
    public void transfer(int successor) {
        int leader = leader();
        if (leader >= 0) {
            SimulatedEngine engine = node(leader).engine();
            if (engine != null && engine.replica.client().leaderAndEpoch().isLeader(leader)) {
                engine.replica.transfer(node(leader).applied.led, successor);
            }
        }
    }

    // ---------------------------------------------------------------- links

    /** Where messages are lost some come very late. */
    public void lose(int perMille) {
        quorum.links.lossPerMille = perMille;
        quorum.links.stallMs = perMille > 0 ? STALL_MS : 0;
    }

    public void cut(int from, int to) {
        quorum.links.cut(from, to);
    }

    public void heal() {
        quorum.links.heal();
    }

    /** All that was acknowledged is there. */
    public void settle() {
        quorum.history.settle(List.of());
    }

    @Override
    public String toString() {
        return quorum.toString();
    }

    /** The metadata log as one process sees it. */
    private record Opened(QuorumHistory history, SimulatedVoter node) implements MetadataLog {
        @Override
        public void start(Listener listener) {
            node.applied.handOn(listener);
            node.start();
        }

        @Override
        public CompletableFuture<Long> append(int term, List<byte[]> records) {
            CompletableFuture<Long> done = node.append(term, records);
            var _ = done.thenAccept(index -> history.acknowledged(index, QuorumHistory.text(records.getLast())));
            return done;
        }

        @Override
        public void resign(int term) {
            @Nullable SimulatedEngine engine = node.engine();
            if (engine != null) {
                engine.replica.client().resign(term);
            }
        }

        @Override
        public void transfer(int term, int successor) {
            @Nullable SimulatedEngine engine = node.engine();
            if (engine != null) {
                engine.replica.transfer(term, successor);
            }
        }

        @Override
        public QuorumView status() {
            throw new UnsupportedOperationException("nobody asks");
        }

        @Override
        public RaftState raftState() {
            throw new UnsupportedOperationException("nobody asks");
        }

        @Override
        public boolean snapshot(long index, int term, Iterator<byte[]> records) {
            return node.snapshot(index, term, records);
        }

        @Override
        public UUID directoryId() {
            return node.disk.directoryId;
        }

        @Override
        public String clusterId() {
            return Objects.requireNonNull(node.config.clusterId());
        }

        @Override
        public void close() {
            // the process ends by a crash of its node
        }
    }
}
