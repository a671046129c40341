package io.jofka.node.live.monitor;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.live.events.EventCodec;
import io.jofka.node.live.events.Incident;
import io.jofka.node.live.events.Incidents;
import io.jofka.node.live.feed.LiveJson;
import io.jofka.node.live.metrics.ClusterSamples;
import io.jofka.node.live.metrics.ClusterStats;
import io.jofka.node.live.metrics.FlowAggregator;
import io.jofka.node.live.metrics.TrafficMeter;
import io.jofka.node.live.proto.Load;
import io.jofka.node.live.proto.NodeReportResponse;
import io.jofka.node.live.proto.RecordFlow;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Monitors the whole cluster for the readers of this node: measures this node, polls all others, and combines the
 * results into samples. One thread owns all state; responses of other nodes are passed to it.
 */
public final class ClusterMonitor implements AutoCloseable {
    /** Live events of a node, for monitoring the cluster. The response is held back until there are some. */
    public static final Network.Call CALL = new Network.Call("LIVE", Network.Lane.CONTROL);

    private static final System.Logger LOGGER = System.getLogger(ClusterMonitor.class.getName());
    private static final int TICK_MS = 250;

    /** Time between samples while somebody reads them. */
    private static final int SAMPLE_MS = 1_000;

    /** Time between samples otherwise. */
    private static final int UNREAD_SAMPLE_MS = 5_000;

    /** How long frequent sampling continues after a feed was last read. */
    private static final long WATCHED_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** With more nodes than this, each is polled less often. */
    private static final int MANY_NODES = 10;

    private final ClusterView cluster;
    private final Network net;
    private final Clock clock;
    private final LocalMeters meters;
    private final NodeReportServer reports;
    private final ClusterStats stats;
    private final ClusterFeeds feeds;
    private final ScheduledExecutorService owner = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("jofka-live").daemon().factory());

    // owned by the thread
    private final Map<Integer, PeerPoller> peers = new HashMap<>();
    private final List<RecordFlow> flows = new ArrayList<>();
    private Load load = Load.getDefaultInstance();
    private long sampledNanos;
    private @Nullable ScheduledFuture<?> next;
    private final Incidents incidents;

    /** Whether an update of the incidents is already queued. */
    private final AtomicBoolean updateQueued = new AtomicBoolean();

    private volatile byte[] incidentPage = page(List.of());

    /** @param reports sends the measurements of this node to the others */
    public ClusterMonitor(
            ClusterView cluster,
            Network net,
            Clock clock,
            LocalMeters meters,
            NodeReportServer reports,
            ClusterStats stats,
            ClusterFeeds feeds) {
        this.cluster = cluster;
        this.net = net;
        this.clock = clock;
        this.meters = meters;
        this.reports = reports;
        this.stats = stats;
        this.feeds = feeds;
        this.sampledNanos = clock.nanos();
        this.incidents = new Incidents(cluster.self());
    }

    public void start() {
        feeds.events().listen(event -> execute(() -> publish(incidents.onEvent(event, state()))));
        cluster.onChange(() -> {
            if (updateQueued.compareAndSet(false, true)) {
                execute(this::updateIncidents);
            }
        });
        Runnable soon = () -> execute(() -> schedule(0));
        feeds.metrics().whenRead(WATCHED_NANOS, soon);
        feeds.flow().whenRead(WATCHED_NANOS, soon);
        reports.whenLoadIsWanted(soon);
        soon.run();
    }

    private void schedule(long ms) {
        if (next != null) {
            next.cancel(false);
        }
        next = owner.schedule(this::tick, ms, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        schedule(TICK_MS);
        try {
            long now = clock.nanos();
            collectFlow(isFlowWatched());
            pollAll(now);
            updateIncidents();
            int sampleMs = needsFrequentSamples() || reports.isLoadWanted() ? SAMPLE_MS : UNREAD_SAMPLE_MS;
            if (now - sampledNanos >= TimeUnit.MILLISECONDS.toNanos(sampleMs - TICK_MS / 2)) {
                sampledNanos = now;
                load = meters.load().measure();
                reports.load(load);
                sample();
            }
            if (!isBusy()) {
                long sinceMs = TimeUnit.NANOSECONDS.toMillis(clock.nanos() - sampledNanos);
                schedule(Math.max(TICK_MS, sampleMs - sinceMs));
            }
        } catch (RuntimeException e) {
            // the executor of a node that stops rejects the next tick
            if (!owner.isShutdown()) {
                LOGGER.log(System.Logger.Level.ERROR, "failed to monitor the cluster; retrying", e);
            }
        }
    }

    /** Whether there is more to do than to take the next sample. */
    private boolean isBusy() {
        return isFlowWatched() || reports.isFlowWanted() || hasOpenIncidentOrSilentNode();
    }

    /** Whether the measurements of all nodes are needed every second. */
    private boolean needsFrequentSamples() {
        return feeds.metrics().isWatched(WATCHED_NANOS) || isFlowWatched() || hasOpenIncidentOrSilentNode();
    }

    private boolean hasOpenIncidentOrSilentNode() {
        return !incidents.isAllClosed() || !peers.values().stream().allMatch(PeerPoller::isResponding);
    }

    private void updateIncidents() {
        updateQueued.set(false);
        if (!incidents.isAllClosed()) {
            publish(incidents.update(state()));
            incidentPage = page(incidents.all());
        }
    }

    private void publish(List<Incidents.Step> steps) {
        steps.forEach(step -> feeds.events().local().publish(step.type(), step.message(), step.details()));
        if (!steps.isEmpty()) {
            incidentPage = page(incidents.all());
        }
    }

    private static byte[] page(List<Incident> all) {
        return LiveJson.object(out -> {
            out.writeArrayFieldStart("items");
            for (Incident incident : all) {
                incident.write(out);
            }
            out.writeEndArray();
            out.writeNumberField("total", all.size());
        });
    }

    /** The incidents in the format of the REST API; for any thread. */
    public byte[] incidents() {
        return incidentPage;
    }

    private Incidents.ClusterState state() {
        Set<Integer> responding = new HashSet<>(Set.of(cluster.self()));
        peers.forEach((node, peer) -> {
            if (peer.isResponding()) {
                responding.add(node);
            }
        });
        ClusterImage image = cluster.image();
        return new Incidents.ClusterState(
                clock.wallMs(), image, cluster.health(image), cluster.controller(), responding);
    }

    private boolean isFlowWatched() {
        return feeds.flow().isWatched(WATCHED_NANOS);
    }

    private void collectFlow(boolean watched) {
        TrafficMeter traffic = meters.traffic();
        boolean wanted = reports.isFlowWanted();
        traffic.countRoutes(watched || wanted);
        List<RecordFlow> own =
                FlowAggregator.of(cluster.self(), cluster.image(), traffic.take(), traffic.takeLeftOut());
        if (wanted && !own.isEmpty()) {
            reports.flows(own);
        }
        flows.addAll(own);
        if (watched) {
            meters.groups().refresh();
        }
        if (watched && !flows.isEmpty()) {
            feeds.flow().add("", ClusterSamples.flow(clock.wallMs(), flows, meters.groups()::of));
        }
        flows.clear();
    }

    private void pollAll(long now) {
        Set<Integer> others = new HashSet<>();
        for (NodeImage node : cluster.image().nodes()) {
            if (node.id() != cluster.self()) {
                others.add(node.id());
            }
        }
        peers.keySet().retainAll(others);
        for (int node : others) {
            PeerPoller peer = peers.computeIfAbsent(node, _ -> new PeerPoller(now));
            peer.presenceChange(now).ifPresent(presence -> publish(node, presence));
            poll(node, peer);
        }
    }

    private void publish(int node, PeerPoller.Presence presence) {
        boolean responding = presence == PeerPoller.Presence.RESPONDING;
        feeds.events()
                .local()
                .publish(
                        responding ? "node.heard" : "node.silent",
                        "Node " + node + (responding ? " is responding" : " stopped responding"),
                        Map.of("node", node));
        if (!responding) {
            // immediately, not with the next second
            sample();
        }
    }

    private void poll(int node, PeerPoller peer) {
        peer.nextRequest(clock.nanos(), needsFrequentSamples(), isFlowWatched()).ifPresent(request -> {
            int number = peer.latestRequest();
            var _ = net.call(node, CALL, request.toByteArray(), peer.timeoutMs())
                    .whenComplete((bytes, failure) -> execute(() -> {
                        if (number == peer.latestRequest()) {
                            onResponse(node, peer, bytes, failure);
                        }
                    }));
        });
    }

    private void execute(Runnable task) {
        try {
            owner.execute(task);
        } catch (RejectedExecutionException e) {
            // the node is shutting down
        }
    }

    private void onResponse(int node, PeerPoller peer, byte @Nullable [] bytes, @Nullable Throwable failure) {
        long now = clock.nanos();
        NodeReportResponse report;
        try {
            report = bytes == null ? null : NodeReportResponse.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            report = null;
        }
        if (report == null) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            peer.failed(cause instanceof Network.PortClosed, now);
            poll(node, peer);
            schedule(TICK_MS);
            return;
        }
        peer.succeeded(report, now, TimeUnit.MILLISECONDS.toNanos((long) peers.size() / MANY_NODES * TICK_MS));
        report.getEventsList().forEach(event -> feeds.events().add(EventCodec.of(node, event)));
        flows.addAll(report.getFlowsList());
        if (report.hasStats()) {
            stats.update(node, report.getStats());
        }
        peer.presenceChange(now).ifPresent(presence -> publish(node, presence));
        poll(node, peer);
    }

    private void sample() {
        ClusterImage image = cluster.image();
        Map<Integer, Optional<Load>> loads = new HashMap<>(Map.of(cluster.self(), Optional.of(load)));
        peers.forEach((node, peer) -> {
            if (peer.isResponding()) {
                loads.put(node, peer.load());
            }
        });
        feeds.metrics()
                .add(
                        "",
                        ClusterSamples.metrics(
                                clock.wallMs(), image, cluster.health(image), loads, cluster.controller()));
    }

    @Override
    public void close() {
        owner.shutdownNow();
    }
}
