package io.jofka.node.controller.runtime;

import com.google.common.base.Throwables;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Disk;
import io.jofka.node.common.EventSink;
import io.jofka.node.common.Network;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.consensus.MetadataLog;
import io.jofka.node.controller.AccessAdmin;
import io.jofka.node.controller.ClientChange;
import io.jofka.node.controller.FatalFaultListener;
import io.jofka.node.controller.MetadataHistory;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.controller.ProducerIdBlocks;
import io.jofka.node.controller.QuorumAdmin;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.controller.UserAdmin;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataCommand.AdoptLogs;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataLevel;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.NodeImage.Endpoint;
import io.jofka.node.metadata.decide.MetadataMachine;
import io.jofka.node.storage.snapshot.H2Images;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Creates and connects the metadata components of a node: log, state machine, loop, images and snapshots. Call {@link
 * #start}, then {@link #register} once the listeners are bound, and finally {@link #close}.
 */
public final class MetadataPlane implements AutoCloseable {
    private static final int CATCH_UP_PAUSE_MS = 100;

    private final MetadataPlaneConfig config;
    private final MetadataLog log;
    private final UUID incarnation;
    private final LocalMetadataImages images = new LocalMetadataImages();
    private final EffectiveConfigs configs;
    private final SnapshotStore snapshots;
    private final ControllerLoop loop;
    private final LocalTopicAdmin topics;
    private final LocalQuorumAdmin quorum;
    private final LocalProducerIdBlocks producerIds;
    private final CommandSubmitter submitter;
    private final NodeRegistration registration;
    private final LocalUserAdmin users;
    private final ItemCommands commands;
    private final IsrChanges isrChanges;
    private final Heartbeats heartbeats;
    private final Decommissioning decommissioning;
    private final VoterWatch voterWatch;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("jofka-command-", 0).factory());
    private final PeriodicThread heartbeatThread = new PeriodicThread("jofka-heartbeat", this::tick);
    private volatile boolean sendsHeartbeats;

    /**
     * @param log opened but not started; closed together with this object
     * @param events of this node only, since every node publishes the same changes of the metadata
     */
    public MetadataPlane(
            MetadataPlaneConfig config,
            MetadataLog log,
            Network net,
            Disk disk,
            NodeContext node,
            EventSink events,
            FatalFaultListener faults) {
        int nodeId = node.nodeId();
        Clock clock = node.clock();
        this.config = config;
        this.log = log;
        this.incarnation = node.random().nextUuid();
        Incarnation self = new Incarnation(nodeId, incarnation);
        this.configs = new EffectiveConfigs(nodeId, config.startConfigs()).with(config.features());
        H2Images stored = new H2Images(config.raft().directory().resolve("images"), disk);
        MetadataEvents changes = new MetadataEvents(events);
        this.snapshots =
                new SnapshotStore(log, stored, changes, clock, config.snapshotBytes(), config.snapshotIntervalMs());
        MetadataMachine machine = new MetadataMachine(config.limits(), configs, config.features());
        this.loop = new ControllerLoop(
                nodeId,
                config.maxWaiting(),
                log,
                machine,
                new MetadataOutputs(images, snapshots, changes),
                clock,
                faults);
        this.submitter =
                new CommandSubmitter(nodeId, config.singleNode(), loop, images, net, clock, MetadataPlane::schedule);
        this.registration = new NodeRegistration(submitter, images, clock, MetadataPlane::schedule);
        MetadataPropagation propagation = new MetadataPropagation(nodeId, images, net, MetadataPlane::schedule);
        this.commands = new ItemCommands(submitter, images, propagation);
        this.topics = new LocalTopicAdmin(commands, node.random(), configs.deletionRejection());
        this.users = new LocalUserAdmin(commands, node.random());
        this.isrChanges = new IsrChanges(submitter, self);
        this.heartbeats = new Heartbeats(
                self, loop, images, net, clock, config.heartbeats(), () -> sendsHeartbeats && config.broker());
        heartbeats.setWakeUp(heartbeatThread::wake);
        if (!config.singleNode()) {
            images.setContactSupplier(heartbeats::contact);
            images.setCommittedIndexSource(heartbeats::committedIndex);
        }
        this.decommissioning = new Decommissioning(nodeId, loop, images, clock);
        var voters = new VoterChangeService(log, config.raft().voters(), new RemovedVoters(images, commands));
        this.voterWatch = new VoterWatch(voters, task -> schedule(0, task), node);
        QuorumClient client = new QuorumClient(nodeId, log, loop, net, clock, threads, voters);
        this.quorum = new LocalQuorumAdmin(
                log, loop, images, stored, new LocalQuorum(log, clock), client, submitter.clientChanges());
        this.producerIds = new LocalProducerIdBlocks(submitter, nodeId, config.producerIdBlock());
        registerMetrics(node.metrics());
    }

    /** Still works after {@link #close}, so that waiting callers get a reply. */
    static void schedule(long ms, Runnable task) {
        Executor fresh = run -> Thread.ofVirtual().name("jofka-command").start(run);
        (ms <= 0 ? fresh : CompletableFuture.delayedExecutor(ms, TimeUnit.MILLISECONDS, fresh)).execute(task);
    }

    private void registerMetrics(MeterRegistry metrics) {
        Gauge.builder("jofka.metadata.index", images, held -> held.image().index())
                .description("Last metadata index applied on this node")
                .register(metrics);
        Gauge.builder("jofka.metadata.term", images, held -> held.image().term())
                .description("Raft term of the last metadata record applied on this node")
                .register(metrics);
        Gauge.builder(
                        "jofka.metadata.topics",
                        images,
                        held -> held.image().topics().size())
                .description("Topics in the cluster")
                .register(metrics);
        Gauge.builder("jofka.metadata.partitions", images, held -> held.image().partitionCount())
                .description("Partitions in the cluster")
                .register(metrics);
        Gauge.builder("jofka.controller.waiting", loop, ControllerLoop::waitingCalls)
                .description("Metadata changes queued at the controller")
                .register(metrics);
        FunctionCounter.builder("jofka.metadata.snapshots", snapshots, SnapshotStore::snapshotsTaken)
                .description("Metadata snapshots written by this node")
                .register(metrics);
    }

    /**
     * Opens the log and returns when there is an active controller and the metadata has the minimum level. Throws
     * {@link io.jofka.node.consensus.UnusableMetadataDirectoryException} if the metadata folder cannot be used, and {@link
     * IllegalStateException} if no leader is elected in time or the cluster is too old for this node to join.
     */
    public void start() {
        loop.start();
        try {
            int leader = loop.firstLeader().get(config.startTimeoutMs(), TimeUnit.MILLISECONDS);
            if (leader < 0) {
                throw new IllegalStateException("there is no active controller");
            }
            if (images.image().metadataLevel() < MetadataLevel.MINIMUM) {
                raiseToMinimumLevel();
            }
            if (!config.singleNode()) {
                heartbeatThread.start();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a controller", e);
        } catch (TimeoutException e) {
            throw new IllegalStateException("no active controller after " + config.startTimeoutMs() + " ms", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the metadata log failed to start", e.getCause());
        }
    }

    /** The minimum level stops every node that does not support it, and cannot be undone, so none of them may be running. */
    private void raiseToMinimumLevel() throws InterruptedException, ExecutionException, TimeoutException {
        // a follower learns of its leader before it has applied the log, and with it the registrations
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(config.startTimeoutMs());
        while (!images.catchUp(config.heartbeats().sessionMs())) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new TimeoutException();
            } else if (loop.hasEnded()) {
                throw new IllegalStateException("there is no active controller");
            }
            var _ = images.await(Long.MAX_VALUE, CATCH_UP_PAUSE_MS);
        }
        if (images.image().metadataLevel() >= MetadataLevel.MINIMUM) {
            return;
        }
        List<Integer> outdated = heartbeats.outdatedNodes().get();
        if (!outdated.isEmpty()) {
            throw new IllegalStateException("The nodes " + outdated
                    + " run a version of Jofka from before 0.1.0, which cannot be upgraded node by node. Stop all nodes, upgrade them, and start them."
                    + " Nothing was changed, so this node can also run its previous version again.");
        }
        try {
            registration.raiseToMinimumLevel().get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(Throwables.getRootCause(e).getMessage(), e);
        }
    }

    /**
     * Registers this incarnation of the node with its endpoints. A single node, or one without partitions, is online
     * immediately, any other when the controller learns that it is {@link #ready}. Completes with the index of the
     * registration; fails if no controller accepts it.
     */
    public CompletableFuture<Long> register(Map<String, Endpoint> endpoints) {
        int nodeId = config.raft().nodeId();
        NodeImage node = new NodeImage(
                nodeId,
                incarnation,
                config.broker(),
                config.controller(),
                true,
                config.rack(),
                NodeImage.withLevel(endpoints),
                config.logDirectories());
        CompletableFuture<Long> registered = registration.register(node);
        if (config.singleNode() || !config.broker()) {
            return registered.thenCompose(_ -> registration.bringOnline(node));
        }
        sendsHeartbeats = true;
        heartbeatThread.wake();
        return registered;
    }

    public CompletableFuture<Long> adoptLogs(AdoptLogs command) {
        return registration.adoptLogs(command);
    }

    private long tick() {
        int nextMs = heartbeats.tick();
        decommissioning.tick();
        voterWatch.tick(loop.leader() == config.raft().nodeId());
        return nextMs;
    }

    /** Reports the changes that clients of this node ask for. */
    public void reportTo(Consumer<ClientChange> listener) {
        submitter.clientChanges().reportTo(listener);
    }

    /**
     * Wraps the network for calls to partition leaders, so that the active controller learns immediately of nodes that
     * refuse connections.
     */
    public Network withFailureMonitor(Network net) {
        return config.singleNode() ? net : new ConnectionFailureMonitor(net, heartbeats::rejected);
    }

    /**
     * Called when the partitions of this node are open. When {@code serves} returns false, other nodes take over
     * leadership.
     */
    public void ready(BooleanSupplier serves) {
        heartbeats.ready(serves);
    }

    /**
     * Called before shutdown: hands over partition leadership and removes this node from all in-sync replicas.
     * Completes with whether the controller committed this; nothing else depends on it.
     */
    public CompletableFuture<Boolean> leave(int timeoutMs) {
        sendsHeartbeats = false;
        if (config.singleNode() || !config.broker()) {
            return CompletableFuture.completedFuture(true);
        }
        return submitter
                .submit(new FenceNode(config.raft().nodeId(), incarnation, true), false, timeoutMs)
                .thenApply(reply -> reply instanceof ControllerReply.Done<Outcome<OptionalInt>>);
    }

    /** Whether an active controller answers this node, apart from the time of an election. May block for a session. */
    public boolean hasQuorum() {
        // only brokers send heartbeats
        return config.broker()
                ? images.contact() != MetadataImages.ControllerContact.LOST
                : images.catchUp(config.heartbeats().sessionMs());
    }

    public void setLeaderPauses(LeaderPauses pauses) {
        loop.setLeaderPauses(pauses);
    }

    /** @param topicAdmin {@link #topics}, or a wrapper of it */
    public MetadataServices services(TopicAdmin topicAdmin) {
        return new MetadataServices(
                images,
                configs,
                topicAdmin,
                new LocalClusterAdmin(commands),
                quorum,
                access(),
                commands,
                commands,
                commands,
                history());
    }

    /** The latest records of the metadata log. */
    public MetadataHistory history() {
        return loop.history();
    }

    public UserAdmin users() {
        return users;
    }

    public AccessAdmin access() {
        return new LocalAccessAdmin(commands);
    }

    /** Identifies this run of the node: a random id generated at startup and included in the registration. */
    public UUID incarnation() {
        return incarnation;
    }

    public IsrChanges isrChanges() {
        return isrChanges;
    }

    public TopicAdmin topics() {
        return topics;
    }

    public MetadataImages images() {
        return images;
    }

    public QuorumAdmin quorum() {
        return quorum;
    }

    public ProducerIdBlocks producerIds() {
        return producerIds;
    }

    /** Resolves configurations with this node's own settings. */
    public EffectiveConfigs configs() {
        return configs;
    }

    /** Replies to waiting callers, finishes a running snapshot and closes the log. */
    @Override
    public void close() {
        heartbeatThread.close();
        threads.shutdown();
        try {
            loop.stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        snapshots.close();
        log.close();
    }
}
