package io.jofka.node.consensus;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs {@link VoterRecovery}, and ends a node whose metadata is from before a {@link QuorumReset}. One thread calls {@link #tick}. */
final class MembershipWatch {
    private static final System.Logger LOGGER = System.getLogger(MembershipWatch.class.getName());
    private static final int WAITING_MS = 50;
    private static final int IDLE_MS = 1_000;
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final RaftConfig config;
    private final Network net;
    private final Clock clock;
    private final VoterRecovery.Host host;
    private final VoterRecovery recovery;
    private final Consumer<RuntimeException> failed;
    private long nextCheckNanos;
    private long reportedNanos;

    MembershipWatch(
            RaftConfig config, Network net, Clock clock, VoterRecovery.Host host, Consumer<RuntimeException> failed) {
        this.config = config;
        this.net = net;
        this.clock = clock;
        this.host = host;
        this.recovery = new VoterRecovery(config, net, host);
        this.failed = failed;
        this.nextCheckNanos = clock.nanos();
        this.reportedNanos = clock.nanos();
    }

    /** Returns the time in ms until the next call. */
    long tick() {
        try {
            Optional<String> waitsFor = recovery.tick();
            if (waitsFor.isEmpty() || clock.nanos() - reportedNanos > CHECK_NANOS) {
                reportedNanos = clock.nanos();
                waitsFor.ifPresent(what -> LOGGER.log(
                        System.Logger.Level.WARNING,
                        what + ". If most voters have lost their disks, see 'jofka raft recover --help'"));
            }
            checkLineage();
            return waitsFor.isPresent() ? WAITING_MS : IDLE_MS;
        } catch (RuntimeException e) {
            failed.accept(e);
            return IDLE_MS;
        }
    }

    private void checkLineage() {
        RaftReplica running = host.replica();
        if (running == null || clock.nanos() - nextCheckNanos < 0) {
            return;
        }
        nextCheckNanos = clock.nanos() + CHECK_NANOS;
        VoterHistory own = running.history();
        var _ = VoterHistory.request(net, config.otherVoters())
                .thenAccept(responses -> responses.forEach((node, theirs) -> compare(own, node, theirs)));
    }

    private void compare(VoterHistory own, int node, VoterHistory theirs) {
        boolean isSingle = own.isBootstrappedSeparately(config.nodeId(), theirs);
        if (theirs.lineage() > own.lineage()) {
            failed.accept(new UnusableMetadataDirectoryException("The metadata in " + config.directory()
                    + " is from before 'jofka raft recover' at " + Instant.ofEpochMilli(theirs.lineage())
                    + ". Move that folder away, keep the folder 'log' beside it, and start the node again."));
        } else if (isSingle || theirs.isBootstrappedSeparately(node, own)) {
            LOGGER.log(
                    System.Logger.Level.ERROR,
                    "this node and node " + node
                            + " belong to two clusters with the same id: one was founded with another data directory of node "
                            + (isSingle ? config.nodeId() : node)
                            + ". Stop all nodes of the cluster that you do not want, and then start them with empty data directories");
        }
    }
}
