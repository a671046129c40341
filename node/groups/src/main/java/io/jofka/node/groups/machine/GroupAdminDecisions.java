package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.TopicScope;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupKey;
import io.jofka.node.groups.message.GroupRecord.ClassicGroup;
import io.jofka.node.groups.message.GroupRecord.ConsumerGroup;
import io.jofka.node.groups.message.GroupRecord.GroupMetadata;
import io.jofka.node.groups.message.GroupRecord.StreamsGroup;
import io.jofka.node.groups.message.GroupRequest.DeleteGroup;
import io.jofka.node.groups.message.GroupRequest.DeleteOffsets;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupRequest.Protocol;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.Description;
import io.jofka.node.groups.message.GroupResponse.Listed;
import io.jofka.node.groups.message.GroupResponse.MemberDescription;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.groups.message.SubscriptionStart;
import io.jofka.node.groups.streams.TaskAssignor;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Handles administrative requests: list, describe and delete groups, and delete offsets. */
record GroupAdminDecisions(Assignments assignments) {
    void list(Step step, long ticket, ListGroups request) {
        step.respond(
                ticket,
                new GroupResponse.Listing(step.shard.groups().stream()
                        .filter(Group::exists)
                        .map(group -> new Listed(group.id(), type(group), group.reportedState(), protocolType(group)))
                        .filter(listed ->
                                request.states().isEmpty() || request.states().contains(listed.state()))
                        .filter(listed ->
                                request.types().isEmpty() || request.types().contains(listed.type()))
                        .toList()));
    }

    static GroupType type(Group group) {
        return switch (group.metadata().orElse(null)) {
            case ConsumerGroup _ -> GroupType.CONSUMER;
            case StreamsGroup _ -> GroupType.STREAMS;
            case null, default -> GroupType.CLASSIC;
        };
    }

    private static String protocolType(Group group) {
        return group.metadata().map(GroupMetadata::protocolType).orElse("");
    }

    void describe(Step step, long ticket, String id) {
        Optional<Group> found = step.shard.group(id).filter(Group::exists);
        if (found.isEmpty()) {
            notFound(step, ticket, id);
            return;
        }
        Group group = found.get();
        String protocol = switch (group.metadata().orElse(null)) {
            case ClassicGroup classic -> classic.protocol();
            case ConsumerGroup _ -> assignments.assignorName(group);
            case StreamsGroup _ -> TaskAssignor.NAME;
            case null -> "";
        };
        step.respond(
                ticket,
                new Description(
                        id,
                        type(group),
                        group.reportedState(),
                        group.epoch(),
                        group.metadata().map(GroupMetadata::assignmentEpoch).orElse(0),
                        protocolType(group),
                        protocol,
                        group.members().stream()
                                .map(member -> description(step, group, member, protocol))
                                .toList(),
                        group.metadata().map(GroupMetadata::emptySinceMs).orElse(0L)));
    }

    private static MemberDescription description(Step step, Group group, GroupMember member, String protocol) {
        // the leader of a classic group assigns the partitions, and the coordinator stores only its bytes
        Optional<PartitionSet> classic =
                type(group) == GroupType.CLASSIC && protocolType(group).equals(ConsumerGroup.PROTOCOL_TYPE)
                        ? ConsumerProtocol.assignment(member.current().assignment(), step.topics)
                                .map(ConsumerProtocol.Assignment::partitions)
                        : Optional.empty();
        return new MemberDescription(
                member.id(),
                member.metadata().instance(),
                member.metadata().rack(),
                member.metadata().client(),
                member.metadata().type(),
                member.current().epoch(),
                member.metadata().topics(),
                TopicScope.expression(member.metadata().pattern()),
                classic.orElseGet(() -> StreamsAssignments.partitions(step.topics, group, reportedAssignment(member))),
                classic.orElseGet(() -> StreamsAssignments.partitions(step.topics, group, member.target())),
                member.metadata().protocols().stream()
                        .filter(known -> known.name().equals(protocol))
                        .map(Protocol::metadata)
                        .findFirst()
                        .orElse(ImmutableBytes.EMPTY),
                member.current().assignment());
    }

    /** As in Kafka, consumers are shown with the partitions that they still have to revoke. */
    private static PartitionSet reportedAssignment(GroupMember member) {
        return member.isRest() || member.metadata().type() == GroupType.STREAMS
                ? member.current().assigned()
                : member.current().assigned().plus(member.current().revoking());
    }

    void delete(Step step, long ticket, DeleteGroup request) {
        Optional<Group> group = step.shard.group(request.group()).filter(Group::exists);
        if (group.isEmpty()) {
            notFound(step, ticket, request.group());
        } else if (!group.get().members().isEmpty()) {
            step.reject(
                    ticket,
                    Fault.NON_EMPTY_GROUP,
                    "The group has " + group.get().members().size() + " members");
        } else {
            group.get().pendingMembers.clear();
            List.copyOf(group.get().offsets().values()).forEach(offset -> step.remove(offset.key()));
            group.get().pending().forEach(offset -> step.remove(offset.key()));
            group.get().topology().ifPresent(_ -> step.remove(new GroupKey.OfTopology(request.group())));
            step.remove(new GroupKey.OfGroup(request.group()));
            step.respond(ticket, new GroupResponse.DeletedGroup());
        }
    }

    void deleteOffsets(Step step, long ticket, DeleteOffsets request) {
        Optional<Group> found = step.shard.group(request.group()).filter(Group::exists);
        if (found.isEmpty()) {
            notFound(step, ticket, request.group());
            return;
        }
        Group group = found.get();
        boolean opaque = !group.members().isEmpty()
                && type(group) != GroupType.STREAMS
                && !protocolType(group).equals(ConsumerGroup.PROTOCOL_TYPE);
        if (opaque) {
            step.reject(ticket, Fault.NON_EMPTY_GROUP, "The group has members whose subscriptions are unknown");
            return;
        }
        Predicate<TopicPartition> inUse = assignments.inUse(step.topics, group);
        List<Optional<Fault>> results = new ArrayList<>();
        for (TopicPartition partition : request.partitions()) {
            boolean subscribed = inUse.test(partition);
            if (!subscribed) {
                PendingOffsets.discardSuperseded(step, group.id(), partition);
            }
            if (!subscribed && group.offsets().containsKey(partition)) {
                step.remove(new GroupKey.OfOffset(group.id(), partition));
                step.topics
                        .withId(partition.topicId())
                        .map(topic -> group.offsets().get(SubscriptionStart.key(topic.name())))
                        .ifPresent(start -> step.remove(start.key()));
            }
            results.add(subscribed ? Optional.of(Fault.GROUP_SUBSCRIBED_TO_TOPIC) : Optional.empty());
        }
        UncommittedTopics.forget(
                step,
                group,
                request.partitions().stream().filter(inUse.negate()).toList());
        step.keepGroup(group.id());
        step.respond(ticket, new GroupResponse.DeletedOffsets(results));
    }

    private static void notFound(Step step, long ticket, String group) {
        step.reject(ticket, Fault.GROUP_ID_NOT_FOUND, "Group '" + group + "' does not exist");
    }
}
