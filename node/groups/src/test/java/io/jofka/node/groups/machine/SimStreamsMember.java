package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.StreamsHeartbeat;
import io.jofka.node.groups.message.GroupRequest.TaskIds;
import io.jofka.node.groups.message.GroupRequest.TaskLists;
import io.jofka.node.groups.message.GroupResponse.StreamsHeartbeatResult;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.groups.streams.Topology.InternalTopic;
import io.jofka.node.groups.streams.Topology.Subtopology;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A member of a streams group. Behaves like Kafka Streams: it reports its tasks only when they have changed. */
final class SimStreamsMember extends SimMember {
    static final List<String> TOPICS = List.of("fixed", "one", "two");

    /** Reads each topic on its own; the first one, which never grows, with a state. */
    private static final Topology TOPOLOGY = new Topology(
            0,
            List.of(
                    subtopology("0", List.of(new InternalTopic("changes", 0, 0, Map.of()))),
                    subtopology("1", List.of()),
                    subtopology("2", List.of())));

    private final String process;
    private int incarnation;
    private boolean moving;
    /** Whether a heartbeat must report the tasks before the next assignment is taken. */
    private boolean unsaid;

    private TaskLists tasks = TaskLists.NONE;
    private TaskLists reported = TaskLists.NONE;
    private TaskLists target = TaskLists.NONE;

    SimStreamsMember(GroupWorld world, GroupChecks checks, String name, Optional<String> instance, String process) {
        super(world, checks, name, instance, TOPICS, true);
        this.process = process;
        after(0, this::heartbeat);
    }

    private static Subtopology subtopology(String id, List<InternalTopic> changelogs) {
        return new Subtopology(
                id, List.of(TOPICS.get(Integer.parseInt(id))), List.of(), List.of(), changelogs, List.of());
    }

    @Override
    String id() {
        return name;
    }

    private StreamsHeartbeat request(int at, Optional<TaskLists> owned) {
        boolean joins = at == ConsumerHeartbeat.JOIN;
        return new StreamsHeartbeat(
                GROUP,
                name,
                at,
                instance,
                Optional.empty(),
                joins ? OptionalInt.of(3_000) : OptionalInt.empty(),
                joins ? Optional.of(TOPOLOGY) : Optional.empty(),
                joins ? Optional.of(new StreamsClient(process, 0, Optional.empty(), List.of())) : Optional.empty(),
                owned,
                0,
                Optional.empty(),
                Optional.empty(),
                false,
                new Client(name, "sim"));
    }

    private void heartbeat() {
        int thisIncarnation = incarnation;
        TaskLists now = tasks;
        boolean reports = epoch == 0 || !now.equals(reported);
        send(request(epoch, reports ? Optional.of(now) : Optional.empty()), TIMEOUT_MS, outcome -> {
            if (thisIncarnation == incarnation) {
                received(outcome, now);
            }
        });
        unsaid = false;
        take();
    }

    private void received(@Nullable Outcome<StreamsHeartbeatResult> outcome, TaskLists sent) {
        switch (outcome) {
            case null -> {
                reported = TaskLists.NONE;
                after(50, this::heartbeat);
            }
            case Outcome.Rejected<StreamsHeartbeatResult> rejected -> {
                if (rejected.fault() == Fault.FENCED_INSTANCE_ID) {
                    crash();
                    return;
                }
                checks.rejected(this, rejected);
                GroupChecks.check(
                        rejected.fault() == Fault.UNKNOWN_MEMBER_ID
                                || rejected.fault() == Fault.FENCED_MEMBER_EPOCH
                                || rejected.fault() == Fault.UNRELEASED_INSTANCE_ID,
                        "unexpected " + rejected);
                startAgain();
            }
            case Outcome.Ok<StreamsHeartbeatResult>(StreamsHeartbeatResult response) -> {
                reported = sent;
                epoch = response.epoch();
                response.missing().forEach(this::create);
                response.tasks().ifPresent(assigned -> {
                    checks.assigned(instance.orElse(name), epoch, partitions(assigned));
                    target = assigned;
                    take();
                });
                after(response.heartbeatMs(), this::heartbeat);
            }
        }
    }

    private void create(InternalTopic topic) {
        if (world.topics.named(topic.name()).isEmpty()) {
            UUID id = new UUID(world.random.nextLong(), world.random.nextLong());
            world.change(world.topics.with(new Topic(id, topic.name(), topic.partitions(), false)));
        }
    }

    private void startAgain() {
        incarnation++;
        epoch = 0;
        moving = false;
        unsaid = false;
        tasks = TaskLists.NONE;
        reported = TaskLists.NONE;
        target = TaskLists.NONE;
        positions.clear();
        after(20, this::heartbeat);
    }

    private PartitionSet partitions(TaskLists lists) {
        List<TopicPartition> read = new ArrayList<>();
        for (TaskIds one : lists.active()) {
            world.topics
                    .named(TOPICS.get(Integer.parseInt(one.subtopology())))
                    .ifPresent(topic ->
                            one.partitions().forEach(partition -> read.add(new TopicPartition(topic.id(), partition))));
        }
        return PartitionSet.of(read);
    }

    /** Gives up tasks, which takes a while, then opens new ones. The next heartbeat reports the result. */
    private void take() {
        if (moving || unsaid || target.equals(tasks) || epoch == 0) {
            return;
        }
        int thisIncarnation = incarnation;
        TaskLists next = target;
        PartitionSet assignment = partitions(next);
        PartitionSet lost = owned().minus(assignment);
        PartitionSet added = assignment.minus(owned());
        moving = true;
        commit(
                lost,
                () -> after(world.random.nextInt(40), () -> {
                    if (thisIncarnation != incarnation) {
                        return;
                    }
                    close(lost);
                    open(added, () -> thisIncarnation == incarnation, () -> {
                        moving = false;
                        unsaid = true;
                        tasks = next;
                    });
                }));
    }

    @Override
    void leave() {
        int leaveEpoch = instance.isPresent() ? ConsumerHeartbeat.STATIC_LEAVE : ConsumerHeartbeat.LEAVE;
        commit(owned(), () -> {
            send(request(leaveEpoch, Optional.empty()), TIMEOUT_MS, _ -> {});
            crash();
        });
    }
}
