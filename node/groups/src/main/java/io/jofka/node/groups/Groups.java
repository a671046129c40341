package io.jofka.node.groups;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.coordinator.AuditedGroups;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.groups.coordinator.GroupCoordination;
import io.jofka.node.groups.coordinator.GroupKind;
import io.jofka.node.groups.coordinator.IdleOffsets;
import io.jofka.node.groups.coordinator.OtherGroups;
import io.jofka.node.groups.kafka.GroupApis;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.groups.rest.GroupOffsetsResource;
import io.jofka.node.groups.rest.GroupsResource;
import io.jofka.node.groups.rest.member.MemberId;
import io.jofka.node.groups.rest.member.MemberRoutes;
import io.jofka.node.kafka.handler.CoordinatorKeyType;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.rest.data.RouteTable;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.Setting;
import io.jofka.node.settings.Settings;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.util.List;
import java.util.function.Predicate;

/** Groups of all protocols and their committed offsets, over REST and the Kafka protocol. */
public final class Groups implements NodeFeature {
    public static final FeatureType TYPE = new FeatureType(
            List.of(
                    Setting.number(
                            "jofka.groups.partitions",
                            50,
                            1,
                            1_000,
                            "Number of partitions of `__consumer_offsets` and `__transaction_state`, which are created on first use. Each has its own coordinator."),
                    Setting.number(
                            "jofka.groups.max-members", 10_000, 1, 100_000, "Maximum number of members in a group."),
                    Setting.duration(
                            "jofka.groups.offset-retention",
                            "7d",
                            1000,
                            3650 * Setting.DAY_MS,
                            "How long the offsets of an idle group are kept at least. After that, they expire if their records are deleted, or if the node needs their memory."),
                    Setting.duration(
                            "jofka.groups.expiry-interval",
                            "10m",
                            100,
                            Setting.DAY_MS,
                            "How often expired committed offsets, groups and transactional ids are removed.")),
            List.of(GroupsResource.class, GroupOffsetsResource.class),
            Groups::new);

    /** The key type of groups in FindCoordinator requests. */
    private static final int KEY_TYPE = 0;

    private final CoordinatorConfig config;
    private final GroupCoordination coordination;

    private Groups(FeatureContext node) {
        Platform platform = node.platform();
        this.config = config(node.settings(), platform.metadata().configs());
        OffsetService offsets = platform.partitions().offsets();
        GroupKind kind = new GroupKind(
                config,
                new IdleOffsets(
                        platform.node(), partition -> logStart(offsets, partition), Thread::startVirtualThread));
        this.coordination = new GroupCoordination(
                platform.node(), node.broker(), platform.metadata(), platform.net(), kind, node.expectedBrokers());
        serve(platform, node.extensions(), coordination);
    }

    private static long logStart(OffsetService offsets, TopicPartition partition) {
        return offsets.find(partition, new OffsetService.Query.Earliest(), Isolation.READ_UNCOMMITTED, -1)
                        instanceof Outcome.Ok<TimestampedOffset>(TimestampedOffset start)
                ? start.offset()
                : 0;
    }

    /** Registers the operations on the groups of these coordinators. */
    public static void serve(Platform platform, Extensions extensions, ConsumerGroups groups) {
        extensions.kafkaApis(GroupApis.of(platform, audited(platform, groups, false)));
        extensions.coordinatorKeyType(KEY_TYPE, new CoordinatorKeyType(ResourceType.GROUP, groups::coordinator));
        extensions.provide(GroupCalls.class, new GroupCalls(audited(platform, groups, true)));
        PartitionServices log = platform.partitions();
        MemberRoutes members = new MemberRoutes(
                platform.data(), platform.images(), log.fetch(), log.offsets(), new GroupCalls(groups));
        extensions
                .routes()
                .add("joinGroup", member(members::join))
                .add("leaveGroup", member(members::leave))
                .add("streamMemberRecords", member(members::tail))
                .add("pollRecords", member(members::poll))
                .add("sendHeartbeat", member(members::heartbeat))
                .add("commitOffsets", member(members::commit))
                .add("seekOffsets", member(members::seek));
    }

    /** @param knowsResets see {@link AuditedGroups} */
    public static ConsumerGroups audited(Platform platform, ConsumerGroups groups, boolean knowsResets) {
        return new AuditedGroups(
                groups, knowsResets, platform.clock(), platform.security().audit());
    }

    private interface MemberHandler {
        void serve(ServerRequest request, ServerResponse response, MemberId member);
    }

    private static RouteTable.Handler member(MemberHandler handler) {
        return (in, out, at) -> handler.serve(in, out, new MemberId(at.get("group"), at.get("member")));
    }

    public static CoordinatorConfig config(Settings settings, EffectiveConfigs configs) {
        CoordinatorConfig base = CoordinatorConfig.defaults();
        GroupSettings groups = base.groups();

        return new CoordinatorConfig(
                settings.integer("jofka.groups.partitions"),
                base.maxWaiting(),
                new GroupSettings(
                        configs.startNumber(StartKeys.SESSION.min()),
                        configs.startNumber(StartKeys.SESSION.max()),
                        groups.consumerSessionTimeoutMs(),
                        configs.startNumber(StartKeys.INITIAL_DELAY),
                        groups.busyHeartbeatMs(),
                        groups.quietHeartbeatMs(),
                        settings.integer("jofka.groups.max-members"),
                        settings.number("jofka.groups.offset-retention"),
                        settings.number("jofka.groups.expiry-interval"),
                        configs.startNumber(StartKeys.OFFSET_METADATA)),
                configs);
    }

    public CoordinatorConfig config() {
        return config;
    }

    /** Reserves the names of these groups, and lets Kafka's clients list and delete them. */
    public void shareNamesWith(OtherGroups others) {
        coordination.shareNamesWith(others);
    }

    /** The consumers of these groups get a retriable error instead of starting without their offsets. */
    public void holdBackConsumersOf(Predicate<String> groupsBeingRestored) {
        coordination.holdBackConsumersOf(groupsBeingRestored);
    }

    public ConsumerGroups coordinators() {
        return coordination;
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
