package io.jofka.node.consensus;

import io.jofka.node.common.Clock;
import io.jofka.node.common.EventSink;
import io.jofka.node.common.Network;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.common.RandomSource;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.server.fault.FaultHandler;
import org.jspecify.annotations.Nullable;

/**
 * A {@link MetadataLog} based on kafka-raft. The engine's thread calls the listener. {@link GuardedRaftLog} may stop
 * the engine, which this class then restarts on a separate thread.
 */
public final class KafkaRaftMetadataLog implements MetadataLog {
    private static final System.Logger LOGGER = System.getLogger(KafkaRaftMetadataLog.class.getName());

    /**
     * The engine may fail on responses from nodes that were voters until just now, or that still treat this node as the
     * leader it was before it lost its disk. More failures than this in one incarnation have another cause.
     */
    private static final int MAX_RESTARTS = 20;

    private final RaftConfig config;
    private final Network net;
    private final Clock clock;
    private final RandomSource random;
    private final ElectionObserver elections;
    private volatile MetadataDirectory directory;
    private final PendingCommits waiting = new PendingCommits();
    private final ReentrantLock engineLock = new ReentrantLock();
    private volatile @Nullable RaftEngine engine;
    private volatile @Nullable PeriodicThread membershipThread;

    /** The voters while the engine restarts. */
    private volatile List<Integer> lastVoters = List.of();

    private volatile boolean closed;
    private final AtomicInteger restarts = new AtomicInteger();

    /** Opens the log without publishing election events. */
    public KafkaRaftMetadataLog(RaftConfig config, Network net, Clock clock, RandomSource random) {
        this(config, net, clock, random, (_, _, _) -> {});
    }

    /**
     * Opens the metadata folder, and formats it if it is new.
     *
     * @throws UnusableMetadataDirectoryException if the folder cannot be used in its current state
     */
    public KafkaRaftMetadataLog(RaftConfig config, Network net, Clock clock, RandomSource random, EventSink events) {
        this.elections = new ElectionObserver(config.nodeId(), events);
        this.config = config;
        this.net = net;
        this.clock = clock;
        this.random = random;
        this.directory = DamagedLogRemoval.run(config, MetadataDirectory.open(config, random), events);
        net.serve(Network.Call.RAFT, (from, bytes) -> {
            RaftEngine running = engine;
            return running == null
                    ? CompletableFuture.failedFuture(new IllegalStateException("the metadata log is not running"))
                    : receive(running.replica(), from, bytes);
        });
        net.serve(Network.Call.VOTER_HISTORY, (from, bytes) -> {
            if (closed) {
                throw new IllegalStateException("the metadata log is closing");
            }
            RaftEngine running = engine;
            VoterHistory history = VoterHistory.of(
                    directory.membership(), directory.identity(), config, running == null ? null : running.replica());
            return CompletableFuture.completedFuture(history.encodeResponse());
        });
    }

    /** A sole voter first checks that the sending controller has not bootstrapped a separate cluster. */
    private CompletableFuture<byte[]> receive(RaftReplica replica, int from, byte[] message) {
        if (!config.voters().contains(from) || !replica.voters().keySet().equals(Set.of(config.nodeId()))) {
            return replica.receive(message);
        }
        return VoterHistory.request(net, List.of(from)).thenCompose(responses -> {
            VoterHistory theirs = responses.get(from);
            return theirs == null || replica.history().isBootstrappedSeparately(config.nodeId(), theirs)
                    ? CompletableFuture.failedFuture(
                            new IllegalStateException("node " + from + " may belong to another cluster"))
                    : replica.receive(message);
        });
    }

    @Override
    public void start(Listener listener) {
        if (directory.membership().canStartWithoutRecovery()) {
            startEngine(listener);
        }
        AtomicBoolean hasFailed = new AtomicBoolean();
        MembershipWatch watch = new MembershipWatch(config, net, clock, new RecoveryHost(listener), failure -> {
            if (!closed && hasFailed.compareAndSet(false, true)) {
                listener.failed(failure);
            }
        });
        PeriodicThread thread = new PeriodicThread("jofka-metadata-membership", watch::tick);
        membershipThread = thread;
        thread.start();
    }

    private final class RecoveryHost implements VoterRecovery.Host {
        private final Listener listener;

        RecoveryHost(Listener listener) {
            this.listener = listener;
        }

        @Override
        public MetadataDirectory.Membership membership() {
            return directory.membership();
        }

        @Override
        public @Nullable RaftReplica replica() {
            RaftEngine running = engine;
            return running == null ? null : running.replica();
        }

        @Override
        public void bootstrap(int term) {
            restartEngine(listener, () -> {
                RaftReplica.skipVotes(new VoteFile(directory.directory()), term);
                directory = directory.with(MetadataDirectory.Membership.SETTLED);
            });
        }

        @Override
        public void follow(long lineage) {
            LOGGER.log(
                    System.Logger.Level.INFO,
                    "this node has no metadata, but the cluster has: it follows as an observer");
            restartEngine(
                    listener,
                    () -> directory = directory.with(MetadataDirectory.Membership.GUEST, random.nextUuid(), lineage));
        }

        @Override
        public void resume(UUID directoryId) {
            restartEngine(
                    listener,
                    () -> directory =
                            directory.with(MetadataDirectory.Membership.SETTLED, directoryId, directory.lineage()));
            LOGGER.log(System.Logger.Level.INFO, "this voter has caught up and can vote");
        }
    }

    /** Restarts the engine while holding the lock: two engines on the same files would destroy them. */
    private void restartEngine(Listener listener, Runnable whileStopped) {
        engineLock.lock();
        try {
            if (!closed) {
                stopEngine();
                whileStopped.run();
                startEngine(listener);
            }
        } finally {
            engineLock.unlock();
        }
    }

    private void startEngine(Listener listener) {
        engineLock.lock();
        try {
            if (closed) {
                return;
            }
            EngineListener forward = new EngineListener(listener, waiting);
            listener.loaded(-1, 0, Collections.emptyIterator());
            RaftEngine started = open(forward, (message, cause) -> handleEngineFault(listener, message, cause));
            engine = started;
            started.start();
        } finally {
            engineLock.unlock();
        }
    }

    /**
     * Creates the engine. It fails if the stored vote makes this node a candidate although it is no longer a voter; the
     * retry with a later term and no vote is always safe.
     */
    private RaftEngine open(EngineListener forward, FaultHandler faults) {
        try {
            return new RaftEngine(config, directory, net, clock, elections, forward, faults);
        } catch (IllegalStateException | KafkaException e) {
            Optional<String> snapshot =
                    SnapshotFiles.in(RaftEngine.logDirectory(directory)).loss();
            if (snapshot.isPresent()) {
                throw new UnusableMetadataDirectoryException(
                        "The metadata in " + RaftEngine.logDirectory(directory) + " cannot be loaded: " + snapshot.get()
                                + ". Restore the folder, or start with an empty one if other controllers have the log.");
            }
            if (e instanceof KafkaException) {
                throw e;
            }
            LOGGER.log(System.Logger.Level.WARNING, "ignoring the stored vote of this node", e);
            VoteFile vote = new VoteFile(directory.directory());
            vote.readElectionState().ifPresent(state -> RaftReplica.skipVotes(vote, state.epoch()));
            return new RaftEngine(config, directory, net, clock, elections, forward, faults);
        }
    }

    private RuntimeException handleEngineFault(Listener listener, String message, Throwable cause) {
        for (Throwable step = cause; step != null; step = step.getCause()) {
            if (step instanceof GuardedRaftLog.LogTruncatedException shortened) {
                LOGGER.log(System.Logger.Level.INFO, shortened.getMessage());
                Thread.ofPlatform().name("jofka-metadata-restart").start(() -> restart(listener));
                return shortened;
            }
        }
        boolean stateError = cause instanceof IllegalArgumentException || cause instanceof IllegalStateException;
        RaftEngine failed = engine;
        boolean isJoining = failed != null
                && directory.membership() == MetadataDirectory.Membership.GUEST
                && config.isVoter()
                && !failed.replica().isActiveVoter();
        if (stateError && (isJoining || restarts.incrementAndGet() <= MAX_RESTARTS)) {
            LOGGER.log(System.Logger.Level.WARNING, "restarting the Raft engine: {0}", cause.getMessage());
            Thread.ofPlatform().name("jofka-metadata-restart").start(() -> {
                // the others need a moment to elect a successor of the leader that this node was
                LockSupport.parkNanos(isJoining ? TimeUnit.MILLISECONDS.toNanos(config.electionMs()) : 0);
                restart(listener);
            });
            return new IllegalStateException(message, cause);
        }
        if (!closed) {
            waiting.failBeforeTerm(Integer.MAX_VALUE, "the metadata log failed");
            listener.failed(cause);
        }
        return new IllegalStateException(message, cause);
    }

    private void restart(Listener listener) {
        try {
            restartEngine(listener, () -> waiting.failBeforeTerm(Integer.MAX_VALUE, "the Raft engine was restarted"));
        } catch (RuntimeException e) {
            listener.failed(e);
        }
    }

    @Override
    public CompletableFuture<Long> append(int term, List<byte[]> records) {
        RaftEngine running = engine;
        if (running == null) {
            return CompletableFuture.failedFuture(new NotLeader("the metadata log is not running"));
        }
        return running.replica().append(waiting, term, records);
    }

    @Override
    public void resign(int term) {
        RaftEngine running = engine;
        if (running != null) {
            running.replica().client().resign(term);
        }
    }

    @Override
    public CompletableFuture<VoterOutcome> changeVoter(VoterChange change) {
        RaftEngine running = engine;
        return running == null
                ? CompletableFuture.completedFuture(VoterOutcome.NOT_LEADER)
                : VoterChanges.submit(running.replica(), change);
    }

    @Override
    public CompletableFuture<Optional<VoterChange>> nextVoter(Set<Integer> removed) {
        RaftEngine running = engine;
        return running == null
                ? CompletableFuture.completedFuture(Optional.empty())
                : VoterPromotion.next(config, running.replica(), removed, net);
    }

    @Override
    public List<Integer> voters() {
        RaftEngine running = engine;
        return running == null
                ? lastVoters
                : List.copyOf(running.replica().voters().keySet());
    }

    @Override
    public void transfer(int term, int successor) {
        RaftEngine running = engine;
        if (running != null) {
            running.replica().transfer(term, successor);
        }
    }

    @Override
    public QuorumView status() {
        RaftEngine running = engine;
        if (running == null) {
            return new QuorumView(config.nodeId(), 0, -1, 0, 0, List.of(), List.of(), Optional.empty());
        }
        return EngineStatus.of(running.replica(), config, clock);
    }

    @Override
    public RaftState raftState() {
        RaftEngine running = engine;
        return running == null
                ? new RaftState(0, -1, -1, config.isVoter() ? Role.FOLLOWER : Role.OBSERVER, 0, 0)
                : running.replica().raftState();
    }

    @Override
    public boolean snapshot(long index, int term, Iterator<byte[]> records) {
        RaftEngine running = engine;
        return running != null && running.replica().snapshot(index, term, records, clock.wallMs());
    }

    @Override
    public void scrub() {
        RaftEngine running = engine;
        if (running != null) {
            running.log().latestSnapshotId().ifPresent(running.log()::readSnapshot);
        }
    }

    @Override
    public Optional<String> damage() {
        RaftEngine running = engine;
        return running == null ? Optional.empty() : running.log().damage().currentDamage();
    }

    @Override
    public UUID directoryId() {
        return directory.directoryId();
    }

    @Override
    public String clusterId() {
        return directory.clusterId();
    }

    @Override
    public void close() {
        closed = true;
        stopEngine();
        PeriodicThread thread = membershipThread;
        if (thread != null) {
            thread.close();
        }
        waiting.failBeforeTerm(Integer.MAX_VALUE, "the node is shutting down");
        directory.unlock();
    }

    private void stopEngine() {
        engineLock.lock();
        try {
            RaftEngine running = engine;
            if (running != null) {
                lastVoters = voters();
                List<Integer> others = lastVoters.stream()
                        .filter(node -> node != config.nodeId())
                        .toList();
                // keep the engine reachable while it waits for its successor to be elected
                running.leave(new SuccessorCheck(others, net));
                engine = null;
                running.close();
            }
        } finally {
            engineLock.unlock();
        }
    }
}
