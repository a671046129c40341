package io.jofka.node.links;

import com.google.common.collect.Sets;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome.Rejected;
import io.jofka.node.common.Meters;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.Groups;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.links.copy.Copier;
import io.jofka.node.links.copy.CopyContext;
import io.jofka.node.links.kafka.SourceQuestions;
import io.jofka.node.links.kafka.Sources;
import io.jofka.node.links.machine.CompactionLimit;
import io.jofka.node.links.machine.LinkRules;
import io.jofka.node.links.machine.LinkedTopics;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.NodeReport;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.rest.LinksResource;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.LinkedQueues;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.links.sync.LinkContext;
import io.jofka.node.links.sync.LinkService;
import io.jofka.node.links.sync.LinkSync;
import io.jofka.node.links.sync.NodeReports;
import io.jofka.node.links.sync.OriginSync;
import io.jofka.node.links.sync.UnknownSchemas;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.Registry;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.Setting;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Links to other clusters. A broker has threads for them only while there are any. */
public final class Links implements NodeFeature {
    private static final String DIRECTORY = "jofka.links.dir";
    private static final String INTERVAL = "jofka.links.sync-interval";

    public static final FeatureType TYPE = new FeatureType(
            List.of(
                    Setting.path(
                            DIRECTORY,
                            "links",
                            "Directory with a file NAME.properties for each link, which has the settings of a Kafka client for its source."),
                    Setting.duration(
                            INTERVAL,
                            "5s",
                            100,
                            60_000,
                            "How often a link copies new topics, settings, ACLs and the offsets of groups.")),
            List.of(LinksResource.class),
            new LinkRules(),
            Links::new);

    private record Running(Copier copier, LinkSync sync) {}

    private final Platform platform;
    private final LinkContext context;
    private final CopyContext copying;
    private final long intervalMs;
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Map<TopicPartition, CompactionLimit> compactionLimits = new ConcurrentHashMap<>();
    private boolean closed;

    private Links(FeatureContext node) {
        platform = node.platform();
        intervalMs = node.settings().number(INTERVAL);
        var table = new LinkTable(
                platform.images(), platform.metadata().tables(), platform.node().events());
        context = new LinkContext(
                platform,
                table,
                new Sources(node.settings().path(DIRECTORY)),
                new GroupCalls(node.feature(Groups.class).coordinators()),
                node.feature(Registry.class).imports(),
                node.extensions().provided(LinkedQueues.class),
                this::report);
        context.schemas().reads().sources().add(new UnknownSchemas(context)::copy);
        var metrics = platform.node().metrics();
        var copied = Meters.counter(metrics, "jofka.links.copied.bytes", "Bytes of batches that links have copied");
        copying = new CopyContext(platform, node.broker(), table, context.sources(), copied);
        node.broker().addAppendCheck(this::rejection);
        node.broker().limitCompaction(this::compactionLimit);
        platform.net().serve(NodeReports.CALL, (_, _) -> CompletableFuture.completedFuture(report().toByteArray()));
        node.extensions().changeKafkaApis(api -> SourceQuestions.answering(api, new OriginSync(context)::answer));
        node.extensions().provide(LinkService.class, new LinkService(context));
        registerGauges();
    }

    private void registerGauges() {
        gauge(
                "jofka.links.lag.offsets",
                "Offsets that the sources of links have and the copies lack",
                () -> figures().mapToLong(LinkSync.Figures::lagOffsets).sum());
        gauge(
                "jofka.links.lag.seconds",
                "Time since every following copy last had all records and offsets of its source",
                () -> figures().mapToLong(LinkSync.Figures::lagMs).reduce(0, Math::max) / 1_000.0);
        gauge(
                "jofka.links.stopped.topics",
                "Topics that a link selects and does not copy, because they are stopped or skipped",
                () -> figures().mapToLong(LinkSync.Figures::stoppedTopics).sum());
        gauge("jofka.links.errors", "Errors that the status of links shows for this node", this::errors);
        gauge(
                "jofka.links.promoted.source.offsets",
                "Offsets that the sources of links have got in promoted topics",
                () -> figures().mapToLong(LinkSync.Figures::promotedWrites).sum());
    }

    private void gauge(String name, String description, DoubleSupplier value) {
        Meters.gauge(platform.node().metrics(), name, description, this, _ -> value.getAsDouble());
    }

    private Stream<LinkSync.Figures> figures() {
        return running.values().stream().map(one -> one.sync().figures());
    }

    private long errors() {
        var ofCopiers =
                running.values().stream().mapToLong(one -> one.copier().report().getErrorsCount());
        return ofCopiers.sum() + figures().mapToLong(LinkSync.Figures::errors).sum();
    }

    /** The leader of a copy rejects producers anyway, but cannot tell them why. */
    private Optional<Rejected> rejection(TopicPartition partition, ByteBuffer batches) {
        if (running.isEmpty()) {
            return Optional.empty();
        }
        ClusterImage image = platform.images().current();
        long nowMs = platform.clock().wallMs();
        return copy(image, partition)
                .map(copy -> LinkRows.isPromoting(image, copy.row().getLink(), nowMs)
                        ? new Rejected(Fault.LEADER_NOT_AVAILABLE, "Topic '" + copy.name() + "' is being promoted.")
                        : new Rejected(Fault.POLICY_VIOLATION, LinkedTopics.readOnly(copy.name(), copy.row()) + "."));
    }

    private static Optional<TopicCopy> copy(ClusterImage image, TopicPartition partition) {
        var found = image.topic(partition.topicId());
        return found.flatMap(topic -> LinkedTopics.copy(image, topic).map(row -> new TopicCopy(topic, row)));
    }

    private long compactionLimit(TopicPartition partition, long end) {
        ClusterImage image = platform.images().current();
        TopicCopy copy = copy(image, partition).orElse(null);
        if (copy == null) {
            compactionLimits.remove(partition);
            return end;
        }
        long nowMs = platform.clock().wallMs();
        ProgressRow progress = LinkRows.progress(image, copy.row().getLink());
        long settingsMs = LinkRows.completeUntilMs(progress, copy.name());
        var limit = compactionLimits.getOrDefault(partition, new CompactionLimit(0, end, nowMs));
        compactionLimits.put(partition, limit.after(settingsMs, end, nowMs));
        long bound = Math.min(end, limit.offset());
        // a queue of the source may hold, or come to hold, any record that the source still has
        return LinkRows.standbyRow(image, copy.name()).isPresent()
                ? Math.min(bound, LinkRows.compactedAtSource(progress, partition))
                : bound;
    }

    private NodeReport report() {
        NodeReport.Builder report = NodeReport.newBuilder();
        running.forEach((name, link) ->
                report.putLinks(name, link.sync().addTo(link.copier().report())));
        return report.build();
    }

    @Override
    public void start() {
        platform.images().onChange((before, after) -> {
            long revision = before.table(FeatureTable.LINKS).revision();
            if (revision != after.table(FeatureTable.LINKS).revision()) {
                run(LinkRows.links(after).stream().map(LinkRow::getName).collect(Collectors.toSet()));
            }
        });
    }

    /** Starts these links and stops all others. Does not block. */
    private synchronized void run(Set<String> links) {
        for (String name : closed ? Set.<String>of() : links) {
            if (!running.containsKey(name)) {
                Running link = new Running(new Copier(copying, name), new LinkSync(context, name, intervalMs));
                running.put(name, link);
                link.copier().start();
                link.sync().start();
            }
        }
        for (String name : Set.copyOf(Sets.difference(running.keySet(), links))) {
            Running link = Objects.requireNonNull(running.remove(name));
            link.copier().close();
            link.sync().close();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        run(Set.of());
        context.sources().close();
    }
}
