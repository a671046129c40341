package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.proto.HeartbeatRequest;
import io.jofka.node.controller.proto.HeartbeatResponse;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders.Election;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataLevel;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PreferredLeaders;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends this node's heartbeats and, on the active controller, monitors all nodes: fences nodes without heartbeats,
 * unfences them when they return, and gives leadership back to preferred leaders. A node that misses a heartbeat is
 * probed immediately; if it refuses connections, it is fenced without waiting for its session to time out. {@link
 * #tick} is called by a single thread; everything else is thread-safe.
 */
final class Heartbeats {
    private static final System.Logger LOGGER = System.getLogger(Heartbeats.class.getName());
    private static final int COMMAND_MS = 5_000;
    private static final int PROBE_MS = 300;
    /**
     * How long a node must refuse connections before it is fenced: a channel may report an attempt made before the node
     * restarted.
     */
    private static final long REJECTED_NANOS = TimeUnit.MILLISECONDS.toNanos(120);

    /** Refused connections further apart than this are not counted together. */
    private static final long REJECTED_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int MAX_BALANCED = 500;
    private static final long LOST_SESSIONS = 3;

    private final int self;
    private final UUID incarnation;
    private final ControllerLoop loop;
    private final LocalMetadataImages images;
    private final Network net;
    private final Clock clock;
    private final HeartbeatConfig config;
    private final BooleanSupplier sendsHeartbeats;
    /** Send time of the latest heartbeat that the active controller answered. */
    private final AtomicLong contactNanos;

    /** After a missed session, the image is not trusted until it has reached this index. */
    private volatile long neededIndex = -1;

    private volatile BooleanSupplier ready = () -> false;
    private volatile Runnable wake = () -> {};

    /** Set when the next heartbeat must not wait for its time. */
    private volatile boolean urgent;

    private record Rejections(long sinceNanos, long lastNanos) {}

    // confined to the thread that calls tick
    private int lastLeader = -1;
    private long lastSentNanos;

    // guarded by this
    private final Liveness liveness;
    /**
     * Nodes that refuse connections. Also recorded while this node does not lead, so that a new controller knows them
     * immediately.
     */
    private final Map<Integer, Rejections> rejected = new HashMap<>();

    private final Set<Integer> probing = new HashSet<>();
    private final Set<Integer> fencing = new HashSet<>();
    private int leadTerm = -1;
    private long balancedNanos;
    private boolean balancing;

    /** @param sendsHeartbeats whether this node sends heartbeats */
    Heartbeats(
            Incarnation self,
            ControllerLoop loop,
            LocalMetadataImages images,
            Network net,
            Clock clock,
            HeartbeatConfig config,
            BooleanSupplier sendsHeartbeats) {
        this.self = self.nodeId();
        this.incarnation = self.id();
        this.loop = loop;
        this.images = images;
        this.net = net;
        this.clock = clock;
        this.config = config;
        this.sendsHeartbeats = sendsHeartbeats;
        this.contactNanos = new AtomicLong(clock.nanos());
        this.liveness = new Liveness(
                TimeUnit.MILLISECONDS.toNanos(config.sessionMs()),
                TimeUnit.MILLISECONDS.toNanos(config.heartbeatMs() + config.heartbeatMs() / 4));
        net.serve(Network.Call.HEARTBEAT, (from, bytes) -> response(bytes));
    }

    /**
     * Called when the partitions of this node are open. The node can be online as long as {@code serves} returns true.
     */
    void ready(BooleanSupplier serves) {
        ready = serves;
        urgent = true;
        wake.run();
    }

    /** Sets what to call when {@link #tick} should be called at once. Also called when the controller changes. */
    void setWakeUp(Runnable waker) {
        wake = waker;
        loop.watchLeader(waker);
    }

    /**
     * Sends a heartbeat if one is due, immediately if the controller is new, and checks the other nodes if this one is
     * the active controller.
     *
     * @return time in ms until the next call is due
     */
    int tick() {
        int leader = loop.leader();
        long now = clock.nanos();
        long intervalNanos = TimeUnit.MILLISECONDS.toNanos(intervalMs());
        boolean sends = sendsHeartbeats.getAsBoolean() && leader >= 0;
        if (sends && (now - lastSentNanos >= intervalNanos || leader != lastLeader || urgent)) {
            urgent = false;
            lastLeader = leader;
            lastSentNanos = now;
            send(leader);
        }
        long leftNanos = sends ? lastSentNanos + intervalNanos - now : intervalNanos;
        if (leader == self) {
            leftNanos = Math.min(leftNanos, checkNodes());
        }
        return Math.clamp(
                TimeUnit.NANOSECONDS.toMillis(leftNanos) + 1, config.shortestTickMs(), config.heartbeatMs() + 1);
    }

    /** A node that could be online sends heartbeats more often until the controller has unfenced it. */
    private int intervalMs() {
        return ready.getAsBoolean() && isFenced(self) ? config.shortestTickMs() : config.heartbeatMs();
    }

    private void send(int leader) {
        long applied = images.current().index();
        if (leader == self) {
            // an active controller that is cut off notices late that another one was elected
            recordContact(clock.nanos() - TimeUnit.MILLISECONDS.toNanos(config.sessionMs()));
            received(self, incarnation, applied, ready.getAsBoolean());
            return;
        }
        HeartbeatRequest.Builder message = HeartbeatRequest.newBuilder()
                .setIncarnationHigh(incarnation.getMostSignificantBits())
                .setIncarnationLow(incarnation.getLeastSignificantBits())
                .setAppliedIndex(applied)
                .setReady(ready.getAsBoolean());
        long sentNanos = clock.nanos();
        var _ = call(leader, message, config.sessionMs()).thenAccept(response -> onResponse(response, sentNanos));
    }

    private CompletableFuture<HeartbeatResponse> call(int node, HeartbeatRequest.Builder request, int timeoutMs) {
        return net.call(
                        node,
                        Network.Call.HEARTBEAT,
                        request.setNode(self).build().toByteArray(),
                        timeoutMs)
                .thenApply(bytes -> PeerRequests.parse(HeartbeatResponse.parser(), bytes, "invalid response"));
    }

    /**
     * Returns the index up to which the active controller has applied metadata. Fails if there is none, or if it does not
     * answer.
     */
    CompletableFuture<Long> committedIndex() {
        int leader = loop.leader();
        if (leader == self) {
            return confirmLeadership().thenCompose(_ -> loop.appliedIndex());
        } else if (leader < 0) {
            return CompletableFuture.failedFuture(new IllegalStateException("no active controller"));
        }
        return probe(leader, config.sessionMs())
                .thenCompose(response -> response.getController()
                        ? CompletableFuture.completedFuture(response.getIndex())
                        : CompletableFuture.failedFuture(new IllegalStateException("the controller has changed")));
    }

    /** Returns the nodes that have registered with less than the minimum level, and still run that version. */
    CompletableFuture<List<Integer>> outdatedNodes() {
        Set<Integer> found = new ConcurrentSkipListSet<>();
        return CompletableFuture.allOf(images.current().nodes().stream()
                        .filter(node -> node.id() != self && node.metadataLevel() < MetadataLevel.MINIMUM)
                        .map(node -> probe(node.id(), COMMAND_MS)
                                .thenApply(response ->
                                        response.getSupportedLevel() < MetadataLevel.MINIMUM && found.add(node.id())))
                        .toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> List.copyOf(found));
    }

    /** Raft's ReadIndex: a controller that was frozen may have been replaced, unless a majority knows no later term. */
    private CompletableFuture<?> confirmLeadership() {
        int term = loop.term();
        List<Integer> voters = loop.voters();
        AtomicInteger missing = new AtomicInteger(voters.size() / 2 + 1);
        CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
        CompletableFuture<?>[] answers = voters.stream()
                .map(node -> node == self
                        ? CompletableFuture.completedFuture(term)
                        : probe(node, config.sessionMs()).thenApply(HeartbeatResponse::getTerm))
                .map(answer -> answer.thenApply(
                        known -> known <= term && missing.decrementAndGet() == 0 && confirmed.complete(true)))
                .toArray(CompletableFuture[]::new);
        var _ = CompletableFuture.allOf(answers)
                .handle((_, _) -> confirmed.completeExceptionally(new IllegalStateException("no majority")));
        return confirmed;
    }

    private void onResponse(HeartbeatResponse response, long sentNanos) {
        if (response.getController()) {
            if (sentNanos - contactNanos.get() > TimeUnit.MILLISECONDS.toNanos(config.sessionMs())) {
                // this node may have been fenced in the meantime: it must first apply what was decided then
                neededIndex = response.getIndex();
            }
            recordContact(sentNanos);
        }
    }

    /**
     * Conservative: the controller counts this node's session from when it receives a heartbeat, which is later than
     * the send time used here.
     */
    MetadataImages.ControllerContact contact() {
        int leader = loop.leader();
        if (!sendsHeartbeats.getAsBoolean()) {
            // this node sends no heartbeats, so the controller does not expect any
            return leader >= 0 ? MetadataImages.ControllerContact.CURRENT : MetadataImages.ControllerContact.DOUBTFUL;
        }
        long silentMs = TimeUnit.NANOSECONDS.toMillis(clock.nanos() - contactNanos.get());
        if (leader == self || silentMs < config.sessionMs()) {
            return images.current().index() >= neededIndex
                    ? MetadataImages.ControllerContact.CURRENT
                    : MetadataImages.ControllerContact.DOUBTFUL;
        }
        return silentMs < LOST_SESSIONS * config.sessionMs()
                ? MetadataImages.ControllerContact.DOUBTFUL
                : MetadataImages.ControllerContact.LOST;
    }

    private void recordContact(long nanos) {
        contactNanos.accumulateAndGet(nanos, (a, b) -> b - a > 0 ? b : a);
    }

    private void received(int node, UUID of, long appliedIndex, boolean nodeReady) {
        synchronized (this) {
            liveness.received(node, of, appliedIndex, nodeReady, clock.nanos());
            rejected.remove(node);
        }
        if (node != self && (!nodeReady || isFenced(node))) {
            // it may have to be fenced or unfenced
            wake.run();
        }
    }

    private boolean isFenced(int node) {
        return images.current().node(node).filter(NodeImage::fenced).isPresent();
    }

    private CompletableFuture<byte[]> response(byte[] bytes) {
        HeartbeatRequest message = PeerRequests.parse(HeartbeatRequest.parser(), bytes, "invalid heartbeat");
        if (loop.leader() != self) {
            return CompletableFuture.completedFuture(
                    response(false, images.current().index()));
        }
        if (message.getProbe()) {
            // the caller wants to know what is committed; another node may have applied it before this one
            return loop.appliedIndex().thenApply(index -> response(loop.leader() == self, index));
        }
        received(
                message.getNode(),
                new UUID(message.getIncarnationHigh(), message.getIncarnationLow()),
                message.getAppliedIndex(),
                message.getReady());
        return CompletableFuture.completedFuture(response(true, images.current().index()));
    }

    private byte[] response(boolean controller, long index) {
        HeartbeatResponse.Builder response =
                HeartbeatResponse.newBuilder().setController(controller).setSupportedLevel(MetadataLevel.SUPPORTED);
        return response.setIndex(index).setTerm(loop.term()).build().toByteArray();
    }

    /**
     * Called when a connection to the node was refused: the active controller probes the node before it has missed a
     * heartbeat.
     */
    void rejected(int node) {
        var _ = rejectedSince(node, clock.nanos());
        if (loop.leader() == self && !isFenced(node)) {
            wake.run();
        }
    }

    private synchronized long rejectedSince(int node, long now) {
        Rejections known = rejected.get(node);
        long since = known != null && now - known.lastNanos() < REJECTED_AGAIN_NANOS ? known.sinceNanos() : now;
        rejected.put(node, new Rejections(since, now));
        return since;
    }

    /** Returns the time until the next check in ns; 0 for as soon as possible. */
    private synchronized long checkNodes() {
        long now = clock.nanos();
        if (loop.term() != leadTerm) {
            leadTerm = loop.term();
            liveness.startLeading(now);
            balancedNanos = now;
        }
        ClusterImage image = images.current();
        for (FenceNode fence : liveness.dueFenceChanges(image, now)) {
            fence(fence);
        }
        List<Integer> missing = liveness.nodesToProbe(image, rejected.keySet(), now);
        for (int node : missing) {
            if (node != self && probing.add(node)) {
                probe(image, node);
            }
        }
        if (now - balancedNanos > TimeUnit.MILLISECONDS.toNanos(config.balanceMs()) && !balancing) {
            balancedNanos = now;
            electPreferredLeaders();
        }
        return missing.isEmpty() && fencing.isEmpty() ? liveness.untilMissingNanos(image, now) : 0;
    }

    private void probe(ClusterImage image, int node) {
        UUID registered = image.node(node).map(NodeImage::incarnation).orElse(incarnation);
        var _ = probe(node, PROBE_MS).whenComplete((_, failure) -> onProbeResult(node, registered, failure));
    }

    private CompletableFuture<HeartbeatResponse> probe(int node, int timeoutMs) {
        return call(node, HeartbeatRequest.newBuilder().setProbe(true), timeoutMs);
    }

    private synchronized void onProbeResult(int node, UUID registered, @Nullable Throwable failure) {
        probing.remove(node);
        if (!ConnectionFailureMonitor.isRejected(failure)) {
            rejected.remove(node);
        } else if (loop.leader() == self) {
            long now = clock.nanos();
            if (now - rejectedSince(node, now) >= REJECTED_NANOS) {
                fence(new FenceNode(node, registered, true));
            }
        }
    }

    private synchronized void fence(FenceNode command) {
        if (!fencing.add(command.id())) {
            return;
        }
        var _ = (command.fenced() ? loop.failOver(command, COMMAND_MS) : loop.call(command, false, COMMAND_MS))
                .thenAccept(reply -> onFenceReply(command, reply));
    }

    private synchronized void onFenceReply(FenceNode command, ControllerReply<Outcome<OptionalInt>> reply) {
        fencing.remove(command.id());
        if (reply instanceof ControllerReply.Failed<Outcome<OptionalInt>>(Fault fault, String detail)) {
            LOGGER.log(System.Logger.Level.INFO, "{0} failed: {1} {2}", command, fault, detail);
        }
    }

    private void electPreferredLeaders() {
        List<TopicPartition> partitions = PreferredLeaders.findImbalanced(images.image(), MAX_BALANCED);
        if (partitions.isEmpty()) {
            return;
        }
        balancing = true;
        MetadataCommand<List<Outcome<Integer>>> command = new ElectLeaders(Election.PREFERRED, partitions);
        var _ = loop.call(command, false, COMMAND_MS).thenAccept(_ -> onElectionDone());
    }

    private synchronized void onElectionDone() {
        balancing = false;
    }
}
