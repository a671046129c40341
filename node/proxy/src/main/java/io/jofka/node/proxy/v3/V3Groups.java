package io.jofka.node.proxy.v3;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.PartitionLag;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupResponse.Description;
import io.jofka.node.groups.message.GroupResponse.Listed;
import io.jofka.node.groups.message.GroupResponse.MemberDescription;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.groups.rest.GroupLags;
import io.jofka.node.groups.rest.GroupViews;
import io.jofka.node.proxy.exchange.NodeUrl;
import io.jofka.node.proxy.exchange.ProxyCall;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.PartitionNames;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Consumer groups, their consumers, assignments and lags. Topics that the caller may not describe are left out. Thread-safe. */
record V3Groups(Platform platform, GroupCalls groups) {
    private record Assigned(String topic, int partition) {}

    void addTo(V3Routes routes) {
        routes.list("listV3Groups", "KafkaConsumerGroup", _ -> all());
        routes.get("getV3Group", call -> group(describe(call)));
        routes.list(
                "listV3Consumers",
                "KafkaConsumer",
                call -> describe(call).members().stream()
                        .sorted(Comparator.comparing(MemberDescription::member))
                        .map(member -> consumer(call, member)));
        routes.get("getV3Consumer", call -> consumer(call, member(call)));
        routes.list(
                "listV3Assignments",
                "KafkaConsumerAssignment",
                call -> assigned(call).map(one -> assignment(call, one)));
        routes.get(
                "getV3Assignment",
                call -> assigned(call)
                        .filter(addressed(call)::equals)
                        .findFirst()
                        .map(one -> assignment(call, one))
                        .orElseThrow(V3Routes.notFound(
                                "assignment of this partition to consumer",
                                call.address().get("member"))));
        routes.list("listV3Lags", "KafkaConsumerLag", call -> {
            Map<String, MemberDescription> members = members(call);
            return completeLags(call).stream().map(lag -> lag(call, lag, members));
        });
        routes.get(
                "getV3Lag",
                call -> lags(call)
                        .filter(lag -> addressed(call).equals(new Assigned(lag.topic(), lag.partition())))
                        .findFirst()
                        .map(lag -> lag(call, requireKnown(lag), members(call)))
                        .orElseThrow(V3Routes.notFound("lag of this partition in group", name(call))));
        routes.get("getV3LagSummary", this::summary);
    }

    private static String name(ProxyCall call) {
        return call.address().get("group");
    }

    private static Assigned addressed(ProxyCall call) {
        return new Assigned(call.address().topic(), call.address().partition());
    }

    private Description describe(ProxyCall call) {
        return groups.ask(new DescribeGroup(name(call)));
    }

    private Map<String, MemberDescription> members(ProxyCall call) {
        return describe(call).members().stream().collect(Collectors.toMap(MemberDescription::member, member -> member));
    }

    private MemberDescription member(ProxyCall call) {
        String id = call.address().get("member");
        return Optional.ofNullable(members(call).get(id)).orElseThrow(V3Routes.notFound("consumer", id));
    }

    private Stream<V3Resource> all() {
        CallerAccess access = CallerAccess.current();
        access.requireLoginForList(AclOperation.DESCRIBE, ResourceType.GROUP);
        List<String> names = groups.list(new ListGroups(Set.of(), Set.of())).stream()
                // not those of Kafka Connect, for example
                .filter(group -> group.type() != GroupType.CLASSIC
                        || List.of("", "consumer").contains(group.protocolType()))
                .map(Listed::group)
                .filter(name -> !name.isEmpty() && access.isVisible(AclOperation.DESCRIBE, ResourceType.GROUP, name))
                .sorted()
                .toList();
        List<V3Resource> described = new ArrayList<>();
        for (String name : names) {
            try {
                described.add(group(groups.ask(new DescribeGroup(name))));
            } catch (ProblemException deleted) {
                if (deleted.problem().fault().status() != 404) {
                    throw deleted;
                }
            }
        }
        return described.stream();
    }

    private static V3Resource resource(String kind, String group, String below, String name) {
        return new V3Resource(kind, V3Resource.groupPath(group) + below, "/consumer-group=" + group + name)
                .with("consumer_group_id", group);
    }

    private V3Resource group(Description group) {
        V3Resource resource = resource("KafkaConsumerGroup", group.group(), "", "")
                .with(
                        "is_simple",
                        group.type() == GroupType.CLASSIC
                                && group.protocolType().isEmpty())
                .with("partition_assignor", group.protocol())
                .with(
                        "state",
                        group.state() == GroupState.NOT_READY
                                ? "UNKNOWN"
                                : group.state().name())
                .with(
                        "type",
                        group.type() == GroupType.STREAMS
                                ? "UNKNOWN"
                                : group.type().name())
                .with(
                        "is_mixed_consumer_group",
                        group.members().stream().anyMatch(member -> member.type() != group.type()));
        groups.coordinator(group.group()).ifPresent(node -> resource.link("coordinator", V3Resource.brokerPath(node)));
        return resource.child("consumers", "/consumers").child("lag_summary", "/lag-summary");
    }

    private static String consumerPath(String member) {
        return "/consumers/" + NodeUrl.segment(member);
    }

    /** @param member null if the partition is not assigned */
    private static V3Resource withIds(V3Resource resource, String prefix, @Nullable MemberDescription member) {
        return resource.with(prefix + "consumer_id", member == null ? "" : member.member())
                .with(
                        prefix + "instance_id",
                        member == null ? null : member.instance().orElse(null))
                .with(
                        prefix + "client_id",
                        member == null ? "" : member.client().id());
    }

    private static V3Resource consumer(ProxyCall call, MemberDescription member) {
        String id = member.member();
        return withIds(resource("KafkaConsumer", name(call), consumerPath(id), "/consumer=" + id), "", member)
                .child("assignments", "/assignments");
    }

    private Stream<Assigned> assigned(ProxyCall call) {
        return PartitionNames.of(platform.images().current(), member(call).assigned()).entrySet().stream()
                .filter(topic -> GroupViews.isVisible(topic.getKey()))
                .flatMap(topic -> topic.getValue().stream().map(partition -> new Assigned(topic.getKey(), partition)));
    }

    private static V3Resource assignment(ProxyCall call, Assigned one) {
        String member = call.address().get("member");
        String partition = one.topic() + "/partitions/" + one.partition();
        String name = "/consumer=" + member + "/assignment=" + one.topic() + "/partition=" + one.partition();
        return resource("KafkaConsumerAssignment", name(call), consumerPath(member) + "/assignments/" + partition, name)
                .with("consumer_id", member)
                .with("topic_name", one.topic())
                .with("partition_id", one.partition())
                .link("partition", V3Resource.partitionPath(one.topic(), one.partition()))
                .link("lag", V3Resource.groupPath(name(call)) + "/lags/" + partition);
    }

    private Stream<PartitionLag> lags(ProxyCall call) {
        return new GroupLags(platform, groups).of(name(call)).partitions().stream();
    }

    /** This API cannot say that a partition is missing, and a lag that is too low would hide an outage. */
    private List<PartitionLag> completeLags(ProxyCall call) {
        return lags(call).map(V3Groups::requireKnown).toList();
    }

    private static PartitionLag requireKnown(PartitionLag lag) {
        if (lag.lagRecords() == null) {
            throw new ProblemException(
                    Fault.LEADER_NOT_AVAILABLE,
                    "Partition " + lag.partition() + " of topic '" + lag.topic() + "' is unavailable.");
        }
        return lag;
    }

    private static long records(PartitionLag lag) {
        return Objects.requireNonNull(lag.lagRecords());
    }

    private static @Nullable MemberDescription owner(PartitionLag lag, Map<String, MemberDescription> members) {
        return lag.member() == null ? null : members.get(lag.member());
    }

    private static V3Resource lag(ProxyCall call, PartitionLag lag, Map<String, MemberDescription> members) {
        long end = Objects.requireNonNull(lag.endOffset());
        V3Resource resource = resource(
                        "KafkaConsumerLag",
                        name(call),
                        "/lags/" + lag.topic() + "/partitions/" + lag.partition(),
                        "/lag=" + lag.topic() + "/partition=" + lag.partition())
                .with("topic_name", lag.topic())
                .with("partition_id", lag.partition())
                .with("current_offset", Objects.requireNonNullElse(lag.committedOffset(), end - records(lag)))
                .with("log_end_offset", end)
                .with("lag", records(lag));
        return withIds(resource, "", owner(lag, members));
    }

    private V3Resource summary(ProxyCall call) {
        List<PartitionLag> lags = completeLags(call);
        Optional<PartitionLag> max = lags.stream().max(Comparator.comparingLong(V3Groups::records));
        Optional<MemberDescription> member = max.map(lag -> owner(lag, members(call)));
        V3Resource summary = resource("KafkaConsumerGroupLagSummary", name(call), "/lag-summary", "/lag-summary");
        withIds(summary, "max_lag_", member.orElse(null))
                .with("max_lag_topic_name", max.map(PartitionLag::topic).orElse(""))
                .with("max_lag_partition_id", max.map(PartitionLag::partition).orElse(-1))
                .with("max_lag", max.map(V3Groups::records).orElse(0L))
                .with("total_lag", lags.stream().mapToLong(V3Groups::records).sum());
        member.ifPresent(
                one -> summary.link("max_lag_consumer", V3Resource.groupPath(name(call)) + consumerPath(one.member())));
        max.ifPresent(lag -> summary.link("max_lag_partition", V3Resource.partitionPath(lag.topic(), lag.partition())));
        return summary;
    }
}
