package io.jofka.node.live;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.common.TrafficListener;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.QuorumAdmin;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.live.events.EventLog;
import io.jofka.node.live.feed.ChangeSignal;
import io.jofka.node.live.feed.Feed;
import io.jofka.node.live.feed.FeedService;
import io.jofka.node.live.feed.FeedStreams;
import io.jofka.node.live.feed.LiveService;
import io.jofka.node.live.metrics.ClientGroups;
import io.jofka.node.live.metrics.ClusterStats;
import io.jofka.node.live.metrics.CountedProduce;
import io.jofka.node.live.metrics.LagMeter;
import io.jofka.node.live.metrics.LoadMeter;
import io.jofka.node.live.metrics.TopicLag;
import io.jofka.node.live.metrics.TopicMeter;
import io.jofka.node.live.metrics.TrafficMeter;
import io.jofka.node.live.monitor.ClusterFeeds;
import io.jofka.node.live.monitor.ClusterMonitor;
import io.jofka.node.live.monitor.ClusterView;
import io.jofka.node.live.monitor.LocalMeters;
import io.jofka.node.live.monitor.NodeReportServer;
import io.jofka.node.live.monitor.StatsCollector;
import io.jofka.node.rest.ClusterMetrics;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.MediaTypes;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Everything that can be followed live on this node, created in the order in which a node starts: first the event log,
 * to which the other parts publish, and last the monitoring of the cluster. Thread-safe.
 */
public final class LivePlane implements AutoCloseable {
    /** Ten minutes. */
    private static final int MAX_SAMPLES = 600;

    /** One minute, with four samples per second. */
    private static final int MAX_COUNTS = 240;

    private static final long MAX_SAMPLE_BYTES = 8 << 20;

    private final int self;
    private final Clock clock;
    private final ChangeSignal changes = new ChangeSignal();
    private final FeedStreams streams;
    private final Feed eventFeed;
    private final Feed metricFeed;
    private final Feed flowFeed;
    private final EventLog events;
    private final TrafficMeter traffic = new TrafficMeter();
    private final NodeReportServer reports;
    private final ClusterStats stats;
    private volatile @Nullable ClusterMonitor monitor;
    private volatile @Nullable StatsCollector collector;
    private volatile @Nullable LagMeter lags;

    public LivePlane(int self, Clock clock, LiveConfig config) {
        this.self = self;
        this.clock = clock;
        this.stats = new ClusterStats(clock);
        this.streams = new FeedStreams(changes, config.maxStreams(), config.heartbeatMs(), config.stalledMs(), clock);
        this.eventFeed = new Feed("event", changes, clock, config.maxEvents(), config.maxEventBytes());
        this.metricFeed = new Feed("metrics", changes, clock, MAX_SAMPLES, MAX_SAMPLE_BYTES);
        this.flowFeed = new Feed("flow", changes, clock, MAX_COUNTS, MAX_SAMPLE_BYTES);
        this.events = new EventLog(self, clock, eventFeed);
        this.reports = new NodeReportServer(Math.max(1, clock.wallMs()), events.own(), changes, clock);
    }

    public EventLog events() {
        return events;
    }

    public TrafficListener traffic() {
        return traffic;
    }

    /** The same service, which also counts what clients produce. */
    public ProduceService withTrafficMetering(ProduceService produce) {
        return new CountedProduce(produce, traffic, clock);
    }

    /** Statistics of all nodes that respond; empty until monitoring starts. */
    public ClusterMetrics clusterMetrics() {
        return stats;
    }

    /** The largest lags of the groups that this node coordinates; empty until monitoring starts. */
    public List<TopicLag> groupLags() {
        LagMeter measured = lags;
        return measured == null ? List.of() : measured.largest();
    }

    /** Answers other nodes from now on; to be called before the network opens. */
    public void serve(Network net) {
        net.serve(ClusterMonitor.CALL, (_, request) -> reports.response(request));
    }

    /** Starts to monitor the cluster. */
    public void start(
            MetadataImages images,
            QuorumAdmin quorum,
            ReplicaDescriptions replicas,
            ConsumerGroups groups,
            IntSupplier clients,
            Network net,
            Predicate<LagMeter.Unread> hasOnlyMarkers) {
        ClusterMonitor started = new ClusterMonitor(
                new ClusterView(self, images, () -> quorum.raftSummary().leader()),
                net,
                clock,
                new LocalMeters(
                        traffic,
                        new LoadMeter(traffic, replicas, quorum, clients, clock),
                        new ClientGroups(groups, clock)),
                reports,
                stats,
                new ClusterFeeds(events, metricFeed, flowFeed));
        monitor = started;
        started.start();
        LagMeter measured = new LagMeter(self, replicas, groups, hasOnlyMarkers);
        lags = measured;
        StatsCollector collecting =
                new StatsCollector(self, images, new TopicMeter(self, replicas, clock), measured, reports, stats);
        collector = collecting;
        collecting.start();
    }

    /** Starts the live endpoints, and returns them by path. Call once. */
    public Map<String, HttpService> endpoints() {
        streams.start();
        List<String> names = List.of("events", "metrics", "flow");
        return Map.of(
                "/api/v1/events",
                FeedService.events(eventFeed, streams),
                "/api/v1/metrics/live",
                FeedService.samples(metricFeed, streams),
                "/api/v1/flow",
                FeedService.samples(flowFeed, streams),
                "/api/v1/incidents",
                rules -> rules.get("/", this::incidents),
                "/api/v1/live",
                new LiveService(List.of(eventFeed, metricFeed, flowFeed), names, streams));
    }

    private void incidents(ServerRequest request, ServerResponse response) {
        Parameters.of(request);
        ClusterMonitor running = monitor;
        if (running == null) {
            throw new ProblemException(Fault.STARTING, "The node is starting.");
        }
        response.header(HeaderNames.CONTENT_TYPE, MediaTypes.JSON);
        response.header(HeaderNames.CACHE_CONTROL, "no-store");
        response.send(running.incidents());
    }

    Feed eventFeed() {
        return eventFeed;
    }

    Feed metricFeed() {
        return metricFeed;
    }

    Feed flowFeed() {
        return flowFeed;
    }

    /** Number of open streams. */
    int openStreams() {
        return streams.openStreams();
    }

    /** Sends the end of every open feed. */
    public void endStreams() {
        streams.close();
    }

    @Override
    public void close() {
        endStreams();
        ClusterMonitor running = monitor;
        if (running != null) {
            running.close();
        }
        StatsCollector collecting = collector;
        if (collecting != null) {
            collecting.close();
        }
    }
}
