package io.jofka.node.groups.machine;

import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.message.GroupRecord.StreamsGroup;
import io.jofka.node.groups.message.GroupRequest.StreamsHeartbeat;
import io.jofka.node.groups.message.GroupRequest.TaskLists;
import io.jofka.node.groups.message.GroupResponse.EndpointTasks;
import io.jofka.node.groups.message.GroupResponse.Notice;
import io.jofka.node.groups.message.GroupResponse.StreamsHeartbeatResult;
import io.jofka.node.groups.message.StreamsSettings;
import io.jofka.node.groups.streams.Task;
import io.jofka.node.groups.streams.Task.Role;
import io.jofka.node.groups.streams.TopicPlan;
import io.jofka.node.groups.streams.TopicPlan.Reason;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.groups.streams.Topology.InternalTopic;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Answers members of streams groups: their tasks, what is wrong with the group, and who has which tasks. */
record StreamsResponses(MemberHeartbeats heartbeats) {
    /** Restarts the member's session and tells it what is new. */
    void respond(Step step, long ticket, Group group, GroupMember member, StreamsHeartbeat request) {
        member.timers.sessionEndsMs = step.nowMs + heartbeats.sessionMs(step, member);
        step.shard.scheduleCheck(group, member.timers.nextMs());
        Topology topology = group.topology().orElse(Topology.NONE);
        PartitionSet assigned = member.current().assigned();
        Optional<TaskLists> tasks = Optional.empty();
        // Kafka Streams does not report an empty set of tasks again after a lost response, so only a report to this
        // coordinator proves that the member has its assignment.
        if (member.timers.reported == null || member.timers.shouldSendAssignment(assigned)) {
            tasks = Optional.of(TaskNames.of(topology, assigned));
            member.timers.lastSentAssignment = assigned;
        }
        List<Notice> notices = new ArrayList<>();
        List<InternalTopic> missing = notices(step, group, member, topology, notices);
        if (group.endpoints == null) {
            group.endpoints = endpoints(step, group);
        }
        List<EndpointTasks> endpoints = group.endpoints;
        int endpointsEpoch = endpoints.isEmpty() ? 0 : endpoints.hashCode() & Integer.MAX_VALUE;
        StreamsSettings limits = step.topics.streams(group.id());
        step.respond(
                ticket,
                new StreamsHeartbeatResult(
                        member.id(),
                        member.current().epoch(),
                        heartbeats.intervalMs(step, group, member),
                        tasks,
                        notices,
                        missing,
                        endpointsEpoch,
                        endpointsEpoch == request.endpointsEpoch() ? Optional.empty() : Optional.of(endpoints),
                        limits.recoveryLag(),
                        limits.offsetsEveryMs()));
    }

    /** Returns the internal topics that are missing. */
    private static List<InternalTopic> notices(
            Step step, Group group, GroupMember member, Topology topology, List<Notice> notices) {
        int epoch =
                member.metadata().streams().map(StreamsClient::topologyEpoch).orElse(0);
        if (epoch < topology.epoch()) {
            notices.add(new Notice(
                    Notice.STALE_TOPOLOGY,
                    "The member runs epoch " + epoch + " of the topology, the group epoch " + topology.epoch()));
        }
        if (group.stoppedBy != null) {
            notices.add(new Notice(
                    Notice.SHUTDOWN_APPLICATION, "Member '" + group.stoppedBy + "' asked all members to stop"));
        }
        if (group.metadata().orElse(null) instanceof StreamsGroup head && head.ready()) {
            return List.of();
        }
        TopicPlan plan = TopicPlan.of(topology, step.topics);
        plan.problem().ifPresent(problem -> notices.add(new Notice(code(problem.reason()), problem.detail())));
        return plan.missing();
    }

    private static int code(Reason reason) {
        return switch (reason) {
            case MISSING_SOURCE_TOPICS -> Notice.MISSING_SOURCE_TOPICS;
            case INCORRECTLY_PARTITIONED_TOPICS -> Notice.INCORRECTLY_PARTITIONED_TOPICS;
            case MISSING_INTERNAL_TOPICS -> Notice.MISSING_INTERNAL_TOPICS;
        };
    }

    private static List<EndpointTasks> endpoints(Step step, Group group) {
        List<EndpointTasks> endpoints = new ArrayList<>();
        for (GroupMember member : group.members()) {
            PartitionSet tasks = member.current().assigned();
            member.metadata()
                    .streams()
                    .flatMap(StreamsClient::endpoint)
                    .ifPresent(endpoint -> endpoints.add(new EndpointTasks(
                            endpoint,
                            read(step, group, tasks.filter(task -> Task.role(task) == Role.ACTIVE)),
                            read(step, group, tasks.filter(task -> Task.role(task) != Role.ACTIVE)))));
        }
        return endpoints;
    }

    private static PartitionSet read(Step step, Group group, PartitionSet tasks) {
        return StreamsAssignments.read(step.topics, group, tasks);
    }
}
