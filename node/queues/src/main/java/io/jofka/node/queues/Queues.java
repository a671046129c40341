package io.jofka.node.queues;

import io.jofka.node.groups.Groups;
import io.jofka.node.links.state.LinkedQueues;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.kafka.ShareApis;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.push.Destinations;
import io.jofka.node.queues.push.PushWorkers;
import io.jofka.node.queues.rest.QueuesResource;
import io.jofka.node.queues.rest.RecordListing;
import io.jofka.node.queues.rest.ScheduleImports;
import io.jofka.node.queues.rest.WorkerRoutes;
import io.jofka.node.queues.standby.StandbyQueues;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.Setting;
import io.jofka.node.settings.Settings;
import java.util.List;

/** Queues, which are Kafka's share groups (KIP-932), for REST workers, Kafka's share consumers and webhooks. */
public final class Queues implements NodeFeature {
    private static final String PARTITIONS = "jofka.queues.partitions";
    private static final String MAX_OPEN = "jofka.queues.max-open-records";

    public static final FeatureType TYPE = new FeatureType(
            List.of(
                    Setting.number(
                            PARTITIONS,
                            16,
                            1,
                            1_000,
                            "Number of partitions of `__jofka.queues`, which is created on first use. Each has its own coordinator."),
                    Setting.number(
                            MAX_OPEN,
                            1_000_000,
                            1,
                            100_000_000,
                            "Maximum number of locked, delayed, released and dead records of a queue. Those of all queues take less than half of the heap."),
                    Setting.text(
                                    Destinations.ALLOW,
                                    "",
                                    "URL prefixes to which queues may push, separated by commas. A host may begin with `*.`, or be `*` for all public hosts. A port may be `*`.")
                            .checkedBy(Destinations::allowFault),
                    Setting.text(
                                    Destinations.NETWORKS,
                                    "",
                                    "Private, loopback and link-local address ranges (CIDR) to which queues may push, separated by commas.")
                            .checkedBy(Destinations::networksFault)),
            List.of(QueuesResource.class),
            new QueueConfigs(),
            Queues::new);

    private final QueueCoordination coordination;
    private final PushWorkers pushes;
    private final QueueAdmin admin;

    private Queues(FeatureContext node) {
        Platform platform = node.platform();
        Settings settings = node.settings();
        Groups groups = node.feature(Groups.class);
        Destinations destinations =
                Destinations.of(settings.text(Destinations.ALLOW), settings.text(Destinations.NETWORKS));
        this.coordination = new QueueCoordination(
                platform,
                node.broker().fetch(),
                kind -> node.shardedTopic(kind, settings.integer(PARTITIONS)),
                settings.integer(MAX_OPEN));
        this.admin = new QueueAdmin(platform, coordination, groups.coordinators());
        this.pushes = new PushWorkers(platform, admin, destinations);
        groups.shareNamesWith(admin);
        node.broker().holdRecords(coordination.holds()::heldFrom);
        node.platform().data().heldTopics().set(coordination.holds()::isHeld);
        serve(platform, node.extensions(), admin, destinations);
    }

    public QueueBackups backups() {
        return new QueueBackups(admin);
    }

    public ScheduleImports scheduleImports() {
        return new ScheduleImports(admin);
    }

    /** Registers the operations on queues. */
    public static void serve(Platform platform, Extensions extensions, QueueAdmin admin, Destinations destinations) {
        QueueCoordination coordination = admin.queues();
        extensions.topicsOfGroups(
                name -> coordination.catalog().known(name).map(QueueRef::topics).orElse(List.of()));
        extensions.kafkaApis(ShareApis.of(platform, admin));
        extensions.provide(QueueAdmin.class, admin).provide(Destinations.class, destinations);
        extensions.provide(LinkedQueues.class, new StandbyQueues(admin));
        WorkerRoutes workers = new WorkerRoutes(platform, coordination);
        RecordListing listing = new RecordListing(platform, admin);
        extensions
                .routes()
                .add("receiveRecords", workers::receive)
                .add("acknowledgeRecords", workers::acknowledge)
                .add("listQueueRecords", listing::serve);
    }

    @Override
    public void start() {
        coordination.start();
        pushes.start();
    }

    @Override
    public void close() {
        pushes.close();
        coordination.close();
    }
}
