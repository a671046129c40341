package io.jofka.node.broker.replica;

import io.jofka.node.broker.replica.proto.ReplicaFetchResult;
import io.jofka.node.common.Clock;
import io.jofka.node.common.NodeContext;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.sim.SimulatedSeed;
import io.jofka.node.storage.Log;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.read.ManifestChoice;
import io.jofka.node.tier.read.StoreReads;
import io.jofka.node.tier.upload.UploadSettings;
import io.jofka.node.tier.upload.Uploader;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Adds the production classes of tiered storage to each simulated broker, and checks every step. */
final class TierWorld implements ReplicaFeature {
    static final int DELETE_DELAY_MS = 60;

    private static final long MS = ReplicaWorld.MS;
    private static final long WALL_MS = 1_767_225_600_000L;
    /** The monotonic clocks of uploads and caches run so much faster, since their periods are seconds or more. */
    private static final int SPEEDUP = 25;

    private static final boolean TRACE = Boolean.getBoolean("trace");

    final ReplicaWorld world;
    final TierBug bug;
    final TierObjects objects;
    final List<TierHistory> histories;
    final Set<TierPath> reached = EnumSet.noneOf(TierPath.class);

    private final UploadSettings settings;
    private final Map<String, Object> traced = new HashMap<>();
    private final int callFaultsPerMille;
    private final int commitFaultsPerMille;
    private long shortestRetentionMs = Long.MAX_VALUE;
    private long smallestRetentionBytes = Long.MAX_VALUE;
    private long latestWallMs;
    private long outageEnd;
    private long skippedNanos;
    private int lateCalls;
    private boolean ending;
    private boolean exists;

    TierWorld(ReplicaWorld world, TierBug bug) {
        this.world = world;
        this.bug = bug;
        objects = new TierObjects(this);
        histories = IntStream.range(0, world.checks.partitions())
                .mapToObj(p -> new TierHistory(this, p))
                .toList();
        callFaultsPerMille = any(0, 10, 50);
        commitFaultsPerMille = any(0, 100, 400);
        BrokerConfig broker = BrokerConfig.defaults();
        settings = UploadSettings.of(
                        any(50, 200, 600),
                        DELETE_DELAY_MS * SPEEDUP,
                        0,
                        broker.maxProducers(),
                        broker.producerExpiryMs())
                .withSizes(any(500, 1_500, 8_000), any(50, 300, 1_000), 100_000);
    }

    private int any(int... values) {
        return values[world.random.nextInt(values.length)];
    }

    @Override
    public void started(ReplicaBroker broker, BrokerContext context, LeaderReplicas leaders, Housekeeper housekeeper) {
        trace(() -> "node " + broker.node().id + " starts");
        NodeContext node = new NodeContext(
                broker.node().id,
                new FastClock(broker),
                new SimulatedSeed(world.random.nextLong()),
                (_, message, _) -> trace(() -> message),
                new CompositeMeterRegistry());
        UnreliableStore store = new UnreliableStore(this, broker);
        UnreliableCommits commits = new UnreliableCommits(this, broker);
        Executor executor = task -> broker.schedule(MS / 5, task);
        StoreReads reads = new StoreReads(store, node, executor, any(32 << 10, 16 << 20, 16 << 20));
        context.setRemoteStorage(new NonBlockingLookups(reads), commits);
        Uploader uploader = new Uploader(
                settings,
                new Uploader.Cluster(
                        broker::current,
                        () -> true,
                        () -> leaders.tiered(_ -> Long.MAX_VALUE).stream()
                                .map(bug::plant)
                                .toList(),
                        commits,
                        commits),
                store,
                reads::manifest,
                node,
                executor,
                _ -> {});
        broker.every(40 * MS, () -> {
            uploader.status().problem().ifPresent(this::checkProblem);
            if (!leaders.all().isEmpty() || world.random.nextInt(3) == 0) {
                uploader.tick();
            }
        });
        broker.every(any(70, 150, 400) * MS, housekeeper::retention);
    }

    /** The uploader survives its own bugs, and reports them with the class of the exception. */
    private void checkProblem(String problem) {
        traceChange("problem", () -> problem);
        if (problem.contains("java.lang.") || problem.contains("java.util.")) {
            throw new AssertionError(problem);
        }
    }

    private final class FastClock implements Clock {
        private final Clock real;

        FastClock(Clock real) {
            this.real = real;
        }

        @Override
        public long wallMs() {
            return real.wallMs();
        }

        @Override
        public long nanos() {
            return (real.nanos() + skippedNanos) * SPEEDUP;
        }
    }

    @Override
    public void stepped(ReplicaNode node) {
        ReplicaBroker broker = node.broker();
        latestWallMs = Math.max(latestWallMs, node.wallMs());
        if (broker != null && exists) {
            for (TierHistory history : histories) {
                if (TRACE) {
                    traceReplica(broker, history.partition);
                }
                history.stepped(node, broker);
            }
        }
    }

    @Override
    public void committed(MetadataImage before, MetadataImage after) {
        Optional<TopicImage> topic = after.topic(ReplicaController.TOPIC);
        if (exists && topic.isEmpty()) {
            objects.topicDeleted();
        } else if (exists) {
            Map<String, String> configs = topic.get().configs();
            traceChange("settings", () -> configs);
            shortestRetentionMs = lowest(shortestRetentionMs, configs.get("retention.ms"));
            smallestRetentionBytes = lowest(smallestRetentionBytes, configs.get("retention.bytes"));
            for (TierHistory history : histories) {
                traceChange("p" + history.partition, history::state);
                history.committed(
                        ReplicaController.partition(before, history.partition), TierTables.log(after, history.id()));
            }
        }
        traceChange("table", () -> after.table(TierTables.STATE).rows().keySet());
        exists = topic.isPresent();
    }

    private static long lowest(long known, @Nullable String limit) {
        return limit == null || limit.equals("-1") ? known : Math.min(known, Long.parseLong(limit));
    }

    @Override
    public void fetched(int follower, int partition, ReplicaFetchResult result) {
        if (result.hasRestart()) {
            trace(() -> "p" + partition + " node " + follower + " is told to restart at "
                    + result.getRestart().getOffset());
            reached.add(
                    world.controller.partition(partition).adding().contains(follower)
                            ? TierPath.MOVED_REPLICA_RESTARTED
                            : TierPath.FOLLOWER_RESTARTED);
        }
    }

    /** If the cluster were lost now, a restore would yield a prefix with at least the committed remote records. */
    void checkRestore(TierHistory history) {
        history.pointer().ifPresent(committed -> {
            RemoteLog known = world.random.nextBoolean()
                    ? committed
                    : new RemoteLog(committed.directory(), 0, 0, RemoteLog.ManifestRef.NONE);
            ManifestChoice.Choice choice =
                    ManifestChoice.of(objects.store, known).join();
            RemoteLog restored = choice.log();
            // until the next manifest, the store cannot know of an unclean election
            PlainLog model = ObjectKey.parse(restored.manifest().key())
                    .filter(key -> key.version() > committed.manifest().version())
                    .map(key -> history.logOf(key.leaderEpoch()))
                    .orElse(history.log);
            if (committed.hasRecords() && restored.remoteEnd() < committed.remoteEnd()) {
                throw history.violation("I6 a restore yields only " + restored);
            }
            history.checkStart(restored.logStart(), "I6 a restored log");
            var _ = objects.verify(history, model, restored, choice.manifest(), "I6");
            reachedIf(restored.hasRecords(), TierPath.RESTORED);
            reachedIf(restored.remoteEnd() > committed.remoteEnd(), TierPath.RESTORED_FROM_UNCOMMITTED_MANIFEST);
        });
    }

    // ---------------------------------------------------------------- faults

    boolean callFails() {
        return !ending && world.random.nextInt(1_000) < callFaultsPerMille;
    }

    boolean commitFails() {
        return !ending && world.random.nextInt(1_000) < commitFaultsPerMille;
    }

    void outage(long nanos) {
        outageEnd = world.now + nanos;
    }

    boolean isStoreDown() {
        return world.now < outageEnd;
    }

    void late(long nanos, Runnable call) {
        lateCalls++;
        world.after(nanos, () -> {
            lateCalls--;
            call.run();
        });
    }

    boolean hasLateCalls() {
        return lateCalls > 0;
    }

    /** Brings uploads and cleanups forward, without the cost of simulating an idle cluster. */
    void skip(long nanos) {
        skippedNanos += nanos;
    }

    void end() {
        trace(() -> "the faults end");
        ending = true;
        outage(0);
    }

    boolean isEnding() {
        return ending;
    }

    // ---------------------------------------------------------------- for clients and checks

    boolean isDeleted() {
        return !exists;
    }

    long wallMs() {
        return WALL_MS + world.now / MS;
    }

    /** The latest time that any node has believed in. */
    long latestWallMs() {
        return latestWallMs;
    }

    long shortestRetentionMs() {
        return shortestRetentionMs;
    }

    long smallestRetentionBytes() {
        return smallestRetentionBytes;
    }

    ReplicaNode node(int id) {
        return Objects.requireNonNull(world.nodes.get(id));
    }

    /** Sends a request to the leader or, now and then, to a replica that may believe it still leads. */
    void atLeader(int address, TierHistory history, Consumer<ReplicaBroker> request) {
        PartitionImage state = history.state();
        ReplicaNode node = node(
                state.leader() > 0 && world.random.nextInt(5) > 0
                        ? state.leader()
                        : state.replicas()
                                .get(world.random.nextInt(state.replicas().size())));
        world.send(address, node.id, () -> {
            ReplicaBroker broker = node.broker();
            if (broker != null && exists) {

                request.accept(broker);
            }
        });
    }

    void reachedIf(boolean condition, TierPath path) {
        if (condition) {
            reached.add(path);
        }
    }

    // ---------------------------------------------------------------- -Dtrace=true

    void trace(Supplier<String> event) {
        if (TRACE) {
            System.out.println(world.now / MS + " " + event.get());
        }
    }

    private void traceChange(String subject, Supplier<Object> state) {
        if (TRACE && !state.get().equals(traced.put(subject, state.get()))) {
            trace(() -> subject + " " + state.get());
        }
    }

    private void traceReplica(ReplicaBroker broker, int partition) {
        Log log = broker.log(partition);
        traceChange(
                "p" + partition + " node " + broker.node().id,
                () -> log == null
                        ? "closed"
                        : log.logStartOffset() + ".." + log.logEndOffset() + " epoch " + log.latestEpoch() + " "
                                + Objects.toString(broker.node().leaderOffsets(partition), ""));
    }
}
