package io.jofka.node.consensus;

import static io.jofka.node.consensus.QuorumHistory.require;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.snapshot.Snapshots;
import org.jspecify.annotations.Nullable;

/**
 * A node of the simulated quorum: what {@link KafkaRaftMetadataLog} does with threads, done by events. Its disk outlives its
 * process, and its process outlives runs of the engine. One thread.
 */
final class SimulatedVoter implements SimulatedLinks.Host, VoterRecovery.Host {
    private static final int IDLE_MS = 1_000;
    private static final int PAUSE_MS = 100;
    private static final int VOTE = 52;

    final int id;
    RaftConfig config;

    /** The settings of its next process. */
    RaftConfig nextConfig;

    /** How much was committed when each of its earlier directories was lost. */
    private final Map<UUID, Long> lostDirectories = new HashMap<>();

    private final SimulatedQuorum quorum;
    private final Timeline timeline;
    private Supplier<Clock> clock;
    private final Network net;
    private final Fuse fuse = new Fuse();
    VoterDisk disk;
    private boolean up;
    private boolean losesPower;
    private long pausedUntilMs;
    /** Raised when a process starts and ends, so that what an earlier one had planned does nothing. */
    private int process;

    private @Nullable SimulatedEngine engine;
    private PendingCommits waiting = new PendingCommits();
    final Applied applied;
    /** When the engine is polled next; -1 for not planned. */
    private long pollAtMs = -1;
    /** Committed as far as this run of the engine knew. */
    private long watermark;

    SimulatedVoter(SimulatedQuorum quorum, RaftConfig config) {
        this.quorum = quorum;
        this.timeline = quorum.timeline;
        this.clock = () -> timeline.clock;
        this.id = config.nodeId();
        this.config = config;
        this.nextConfig = config;
        this.disk = quorum.newDisk(config, fuse);
        this.applied = new Applied(id, quorum.history);
        this.net = quorum.links.of(id, this);
        net.serve(Network.Call.RAFT, (from, bytes) -> receive(bytes));
        net.serve(Network.Call.VOTER_HISTORY, (from, bytes) -> {
            try {
                VoterHistory standing = VoterHistory.of(disk.membership, identity(), this.config, replica());
                return CompletableFuture.completedFuture(standing.encodeResponse());
            } catch (IllegalStateException e) {
                return CompletableFuture.failedFuture(e);
            }
        });
    }

    private CompletableFuture<byte[]> receive(byte[] bytes) {
        SimulatedEngine running = engine;
        if (running == null) {
            return CompletableFuture.failedFuture(new IllegalStateException("the metadata log is not running"));
        }
        CompletableFuture<byte[]> response = running.replica.receive(bytes);
        return bytes[1] != VOTE
                ? response
                : response.thenApply(reply -> {
                    boolean preVote = ((VoteRequestData)
                                    RaftWire.readRequest(bytes).message())
                            .topics()
                            .getFirst()
                            .partitions()
                            .getFirst()
                            .preVote();
                    var topics = ((VoteResponseData) RaftWire.readResponse((short) VOTE, reply)).topics();
                    if (preVote
                            && !topics.isEmpty()
                            && !topics.getFirst().partitions().getFirst().voteGranted()) {
                        quorum.mark(Mark.PRE_VOTE_REFUSED);
                    }
                    return reply;
                });
    }

    // ---------------------------------------------------------------- process

    @Override
    public boolean isUp() {
        return up && !fuse.isBurnt();
    }

    /** Its engines have this clock from now on. */
    void goBy(Supplier<Clock> own) {
        clock = own;
    }

    /** Whether the end that is coming, or has come, is one of its power. */
    boolean losesPower() {
        return losesPower;
    }

    @Override
    public long pausedMs() {
        return Math.max(0, pausedUntilMs - timeline.nowMs());
    }

    void pause(long ms) {
        pausedUntilMs = timeline.nowMs() + ms;
    }

    @Nullable
    SimulatedEngine engine() {
        return isUp() ? engine : null;
    }

    void start() {
        if (up) {
            return;
        }
        up = true;
        config = nextConfig;
        losesPower = false;
        pausedUntilMs = 0;
        fuse.replace();
        disk.check();
        process++;
        if (disk.membership.canStartWithoutRecovery()) {
            live(this::startEngine);
        }
        if (up) {
            live(() -> recover(new VoterRecovery(config, net, this)));
        }
    }

    /** The process ends before the given number of further operations on its disk, or after a moment. */
    void crash(int operations, boolean power) {
        losesPower |= power && !disk.isInFiles();
        live(() -> fuse.light(operations));
        later(PAUSE_MS, () -> fuse.light(0));
    }

    /** What a living process does; its disk may end it at any moment. */
    private void live(Runnable step) {
        try {
            step.run();
        } catch (Fuse.Burnt e) {
            // the process is not there to see it
        }
        if (up && fuse.isBurnt()) {
            end();
        }
    }

    /** As {@link #live} after a while, unless the process has ended by then. */
    private void later(int ms, Runnable step) {
        int mine = process;
        timeline.after(ms, () -> {
            if (process == mine) {
                live(step);
            }
        });
    }

    /** What the process held in memory is gone; {@link #start} may follow at any time. */
    private void end() {
        fuse.light(0);
        up = false;
        engine = null;
        applied.end();
        disk.close();
        waiting = new PendingCommits();
        process++;
        if (losesPower) {
            long before = disk.log.endOffset().offset();
            disk.cutPower(timeline.random, quorum.planted);
            if (disk.log.endOffset().offset() < before) {
                quorum.mark(Mark.UNFLUSHED_LOST);
            }
        }
        quorum.ended(this);
    }

    void wipe() {
        require(!up, () -> "only the disk of a process that has ended is wiped");
        lostDirectories.put(disk.directoryId, quorum.history.end());
        disk = quorum.newDisk(nextConfig, fuse);
    }

    // ---------------------------------------------------------------- docs/internals/decisions/0012-wiped-voters.md

    private void recover(VoterRecovery recovery) {
        boolean waits = pausedMs() > 0 || recovery.tick().isPresent();
        later(waits ? PAUSE_MS : IDLE_MS, () -> recover(recovery));
    }

    @Override
    public MetadataDirectory.Membership membership() {
        return disk.membership;
    }

    @Override
    public @Nullable RaftReplica replica() {
        return engine == null ? null : engine.replica;
    }

    @Override
    public void bootstrap(int term) {
        RaftReplica.skipVotes(disk.vote, term);
        disk.membership = MetadataDirectory.Membership.SETTLED;
        startEngine();
    }

    @Override
    public void follow(long lineage) {
        disk.membership = MetadataDirectory.Membership.GUEST;
        if (quorum.planted != SimulatedQuorum.Planted.SAME_DIRECTORY_ID) {
            disk.directoryId = new UUID(timeline.random.nextLong(), timeline.random.nextLong());
        }
        startEngine();
    }

    @Override
    public void resume(UUID directoryId) {
        stopEngine(Objects.requireNonNull(engine));
        disk.membership = MetadataDirectory.Membership.SETTLED;
        disk.directoryId = directoryId;
        quorum.mark(Mark.WIPED_VOTER_VOTES_AGAIN);
        startEngine();
    }

    private ReplicaIdentity identity() {
        return new ReplicaIdentity(config.clusterId(), 0, disk.directoryId);
    }

    // ---------------------------------------------------------------- engine

    private void startEngine() {
        RaftLog opened = disk.open(config, clock.get());
        if (!disk.isFormatted) {
            disk.isFormatted = true;
            if (config.isVoter() && disk.membership == MetadataDirectory.Membership.SETTLED) {
                VoterDirectory.write(
                        VoterDirectory.voters(config.voters(), config.clusterId(), id, disk.directoryId),
                        opened.createNewSnapshotUnchecked(Snapshots.BOOTSTRAP_SNAPSHOT_ID)
                                .orElseThrow());
            }
        }
        watermark = 0;
        applied.loaded(-1, 0, Collections.emptyIterator());
        RaftLog log = quorum.planted != SimulatedQuorum.Planted.NO_GUARD
                ? GuardedRaftLog.wrap(
                        opened,
                        disk.forced,
                        new RaftDamage(
                                opened,
                                id -> {
                                    throw new AssertionError("the snapshot " + id + " counts as damaged");
                                },
                                new EngineTime(clock.get())))
                : opened;
        require(
                disk.log.endOffset().offset() >= lostDirectories.getOrDefault(disk.directoryId, 0L),
                () -> "node " + id + " has the id of a lost directory without its entries");
        lostDirectories.remove(disk.directoryId);
        try {
            engine = new SimulatedEngine(
                    config,
                    new SimulatedEngine.Stored(identity(), log, disk.vote),
                    timeline,
                    clock.get(),
                    net,
                    new EngineListener(applied, waiting),
                    () -> plan(0));
            plan(0);
        } catch (RuntimeException e) {
            quorum.failed(this, e);
            // the engine does not start as a candidate that is no voter any more; a later term without a vote is always
            // safe
            disk.vote.readElectionState().ifPresent(state -> RaftReplica.skipVotes(disk.vote, state.epoch()));
            fuse.light(0);
        }
    }

    private void stopEngine(SimulatedEngine running) {
        running.close();
        engine = null;
        waiting.failBeforeTerm(Integer.MAX_VALUE, "the Raft engine was restarted");
    }

    private void plan(long ms) {
        long at = timeline.nowMs() + Math.min(ms, 60_000);
        if (pollAtMs >= 0 && pollAtMs <= at) {
            return;
        }
        pollAtMs = at;
        timeline.after(at - timeline.nowMs(), () -> {
            SimulatedEngine running = engine;
            if (pollAtMs == at) {
                pollAtMs = -1;
                if (running != null && pausedMs() > 0) {
                    plan(pausedMs());
                } else if (running != null) {
                    live(() -> poll(running));
                }
            }
        });
    }

    private void poll(SimulatedEngine running) {
        long next;
        try {
            next = running.poll();
        } catch (GuardedRaftLog.LogTruncatedException e) {
            quorum.mark(Mark.GUARD_RESTARTED);
            stopEngine(running);
            later(1 + timeline.random.nextInt(50), this::startEngine);
            return;
        } catch (RuntimeException e) {
            if (!fuse.isBurnt()) {
                quorum.failed(this, e);
                if (disk.membership == MetadataDirectory.Membership.GUEST) {
                    stopEngine(running);
                    later(config.electionMs(), this::startEngine);
                } else {
                    fuse.light(0);
                }
            }
            return;
        }
        if (!fuse.isBurnt()) {
            check(running);
            plan(next);
        }
    }

    /** Holds after every step of an engine. */
    private void check(SimulatedEngine running) {
        var client = running.replica.client();
        var leader = client.leaderAndEpoch();
        if (leader.isLeader(id)) {
            quorum.history.leads(id, leader.epoch(), disk.log);
        }
        long committed = client.highWatermark().orElse(watermark);
        require(
                committed >= watermark,
                () -> "node " + id + ": high watermark fell from " + watermark + " to " + committed);
        if (committed > watermark) {
            quorum.history.commits(id, leader.epoch(), disk.log, watermark, committed);
            watermark = committed;
            quorum.history.applied(id, applied.index, applied.digest);
        }
        require(
                running.voters().equals(disk.log.lastVoters()),
                () -> "node " + id + ": voters in memory " + running.voters().voterKeys() + ", in the log "
                        + disk.log.lastVoters().voterKeys());
    }

    // ---------------------------------------------------------------- what callers ask

    /** As {@link MetadataLog#append}. */
    CompletableFuture<Long> append(int term, List<byte[]> records) {
        SimulatedEngine running = engine();
        return running == null
                ? CompletableFuture.failedFuture(new MetadataLog.NotLeader("the metadata log is not running"))
                : running.replica.append(waiting, term, records);
    }

    /** Writes a checkpoint of what was applied, and drops the log before it now or later. */
    void checkpoint(boolean cleans) {
        SimulatedEngine running = engine();
        if (running != null && applied.index >= 0) {
            live(() -> {
                running.replica.snapshot(
                        applied.index,
                        applied.term,
                        applied.state(),
                        clock.get().wallMs());
                if (cleans) {
                    RaftLog log = running.replica.log();
                    log.latestSnapshotId().ifPresent(log::deleteBeforeSnapshot);
                }
            });
        }
    }

    /** As {@link MetadataLog#snapshot}, with the digest that {@link Applied} needs before the records. */
    boolean snapshot(long index, int ofTerm, Iterator<byte[]> records) {
        SimulatedEngine running = engine();
        if (running == null) {
            return false;
        }
        List<byte[]> all = new ArrayList<>();
        all.add(Applied.encoded(quorum.history.digestOf(index)));
        records.forEachRemaining(all::add);
        boolean[] taken = new boolean[1];
        live(() -> {
            taken[0] = running.replica.snapshot(
                    index, ofTerm, all.iterator(), clock.get().wallMs());
            RaftLog log = running.replica.log();
            log.latestSnapshotId().ifPresent(log::deleteBeforeSnapshot);
        });
        return taken[0];
    }

    Network net() {
        return net;
    }

    @Override
    public String toString() {
        SimulatedEngine running = engine;
        return "node " + id + " " + disk.membership + " voters "
                + disk.log.lastVoters().voterIds() + (isUp() ? " up" : " down") + " log " + disk.log.startOffset()
                + " to "
                + disk.log.endOffset().offset() + " applied " + applied.index
                + (running == null
                        ? " no engine"
                        : " " + running.replica.client().leaderAndEpoch() + " committed "
                                + running.replica.client().highWatermark());
    }
}
