package io.jofka.node.transactions;

import io.jofka.node.access.ResourceType;
import io.jofka.node.groups.Groups;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.kafka.handler.CoordinatorKeyType;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.records.Records;
import io.jofka.node.records.produce.BatchAppends;
import io.jofka.node.records.produce.TopicTargets;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.Setting;
import io.jofka.node.settings.Settings;
import io.jofka.node.transactions.coordinator.AuditedMarkers;
import io.jofka.node.transactions.coordinator.AuditedTransactions;
import io.jofka.node.transactions.coordinator.ClusterCoordinators;
import io.jofka.node.transactions.coordinator.ClusterTransactions;
import io.jofka.node.transactions.coordinator.MarkerHolds;
import io.jofka.node.transactions.coordinator.TransactionCoordination;
import io.jofka.node.transactions.coordinator.TransactionalProducers;
import io.jofka.node.transactions.kafka.TransactionApis;
import io.jofka.node.transactions.machine.TransactionSettings;
import io.jofka.node.transactions.rest.AffectedTransactions;
import io.jofka.node.transactions.rest.RequestTransactions;
import io.jofka.node.transactions.rest.TransactionBodies;
import io.jofka.node.transactions.rest.TransactionResource;
import io.jofka.node.transactions.rest.TransactionRoutes;
import io.jofka.node.transactions.rest.TransactionsResource;
import java.util.List;

/** Idempotent and transactional producers, over REST and the Kafka protocol. */
public final class Transactions implements NodeFeature {
    public static final FeatureType TYPE = new FeatureType(
            List.of(Setting.duration(
                    "jofka.transactions.max-timeout",
                    "15m",
                    1000,
                    7 * Setting.DAY_MS,
                    "Longest transaction timeout that a producer can request.")),
            List.of(TransactionsResource.class, TransactionResource.class),
            Transactions::new);

    /** The FindCoordinator key type for transactional ids. */
    private static final int KEY_TYPE = 1;

    private final TransactionCoordination coordination;

    private Transactions(FeatureContext node) {
        Platform platform = node.platform();
        Groups groups = node.feature(Groups.class);
        this.coordination = new TransactionCoordination(
                node, groups, settings(node.settings(), platform.metadata().configs()));
        serveKafka(platform, node.extensions(), coordination, groups.coordinators());
        serveRest(
                platform,
                node.extensions(),
                new ClusterCoordinators(groups.coordinators(), coordination.ofCluster()),
                node.feature(Records.class));
    }

    public MarkerHolds holds() {
        return coordination.holds();
    }

    /** Registers the Kafka APIs, whose clients connect directly to the coordinator. */
    public static void serveKafka(
            Platform platform, Extensions extensions, TransactionalProducers here, ConsumerGroups groups) {
        extensions.kafkaApis(TransactionApis.of(
                platform,
                new AuditedMarkers(here, platform.images(), platform.security().audit()),
                groups));
        extensions.coordinatorKeyType(
                KEY_TYPE, new CoordinatorKeyType(ResourceType.TRANSACTIONAL_ID, here::coordinator));
    }

    /** Registers the REST API. Any node accepts its requests and routes them to the coordinator. */
    public static void serveRest(
            Platform platform, Extensions extensions, ClusterCoordinators coordinators, Records records) {
        ClusterTransactions audited = new AuditedTransactions(
                coordinators.transactions(), platform.security().audit());
        extensions
                .provide(ClusterTransactions.class, audited)
                .provide(
                        ClusterCoordinators.class,
                        new ClusterCoordinators(Groups.audited(platform, coordinators.groups(), true), audited));
        extensions.beforeLoss(new AffectedTransactions(audited));
        DataContext data = platform.data();
        TransactionRoutes routes = new TransactionRoutes(
                data,
                new TransactionBodies(
                        data.limits(),
                        new TopicTargets(platform.images(), platform.metadata().configs(), platform.data()::isHeld),
                        records.sticky()),
                new RequestTransactions(
                        coordinators,
                        platform.images(),
                        platform.clock(),
                        new BatchAppends(platform.partitions().produce(), data.metrics()),
                        platform.node().random()),
                records.idempotency());
        extensions.routes().add("produceInTransaction", (in, out, _) -> routes.produce(in, out));
    }

    public static TransactionSettings settings(Settings settings, EffectiveConfigs configs) {
        TransactionSettings base = TransactionSettings.DEFAULTS;
        return new TransactionSettings(
                settings.integer("jofka.transactions.max-timeout"),
                configs.startNumber(StartKeys.TRANSACTIONAL_ID_EXPIRY),
                settings.number("jofka.groups.expiry-interval"),
                base.maxIds(),
                base.maxPartitions());
    }

    @Override
    public void start() {
        coordination.start();
    }

    @Override
    public void close() {
        coordination.close();
    }
}
