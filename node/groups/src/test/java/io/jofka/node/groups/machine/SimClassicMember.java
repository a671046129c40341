package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.ClassicHeartbeat;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.JoinGroup;
import io.jofka.node.groups.message.GroupRequest.LeaveGroup;
import io.jofka.node.groups.message.GroupRequest.LeavingMember;
import io.jofka.node.groups.message.GroupRequest.MemberAssignment;
import io.jofka.node.groups.message.GroupRequest.Protocol;
import io.jofka.node.groups.message.GroupRequest.SyncGroup;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.Joined;
import io.jofka.node.groups.message.GroupResponse.JoinedMember;
import io.jofka.node.groups.message.GroupResponse.Synced;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics.Topic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A consumer of the classic protocol. An eager consumer gives up all its partitions before it joins. A cooperative one
 * keeps them, and its leader assigns no partition that another member still owns.
 */
final class SimClassicMember extends SimMember {
    private static final int REBALANCE_MS = 3_000;
    private static final int SESSION_MS = 4_000;

    private final boolean cooperative;
    private String id = "";
    private int idCount;
    private int attempt;
    private PartitionSet forfeited = PartitionSet.NONE;
    /** The topics that it last assigned as the group leader; empty for other members. */
    private Optional<FakeTopics> assignedTopics = Optional.empty();

    SimClassicMember(
            GroupWorld world,
            GroupChecks checks,
            String name,
            Optional<String> instance,
            List<String> topics,
            boolean cooperative) {
        super(world, checks, name, instance, topics, true);
        this.cooperative = cooperative;
        after(0, this::join);
    }

    @Override
    String id() {
        return id;
    }

    /** Gives up all partitions and joins as a new member. */
    private void startAgain() {
        positions.clear();
        id = "";
        epoch = 0;
        join();
    }

    private void join() {
        int thisAttempt = ++attempt;
        PartitionSet lost = cooperative ? PartitionSet.NONE : owned();
        commit(lost, () -> {
            if (thisAttempt == attempt) {
                close(lost);
                sendJoin(thisAttempt);
            }
        });
    }

    private void sendJoin(int thisAttempt) {
        String newId = name + "-" + ++idCount;
        JoinGroup request = new JoinGroup(
                SimMember.GROUP,
                id,
                newId,
                true,
                instance,
                SESSION_MS,
                REBALANCE_MS,
                "consumer",
                List.of(new Protocol(
                        cooperative ? "cooperative" : "eager",
                        KafkaBytes.subscription(topics, owned(), epoch, world.topics))),
                new Client(name, "sim"));
        send(request, REBALANCE_MS + 5_000, outcome -> {
            if (thisAttempt != attempt) {
                return;
            }
            switch (outcome) {
                case null -> after(50, this::join);
                case Outcome.Rejected<Joined>(Fault fault, String _, String _)
                when fault == Fault.MEMBER_ID_REQUIRED -> {
                    id = newId;
                    join();
                }
                case Outcome.Rejected<Joined>(Fault fault, String detail, String _) -> rejected(fault, detail);
                case Outcome.Ok<Joined>(Joined joined) -> {
                    if (!joined.leader().isEmpty() && joined.generation() > epoch + 1) {
                        // it has missed a generation, in which its partitions may have been reassigned
                        forfeited = owned();
                        positions.clear();
                    }
                    id = joined.member();
                    epoch = joined.generation();
                    sync(joined, thisAttempt);
                }
            }
        });
    }

    private void rejected(Fault fault, String detail) {
        switch (fault) {
            case FENCED_INSTANCE_ID -> crash();
            case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION -> {
                if (epoch > 0) {
                    // until the first join, only the coordinator that assigned the id knows it
                    checks.rejected(this, new Outcome.Rejected<>(fault, detail));
                }
                startAgain();
            }
            case REBALANCE_IN_PROGRESS -> after(10, this::join);
            default -> throw new AssertionError("unexpected " + fault + ": " + detail);
        }
    }

    private void sync(Joined joined, int thisAttempt) {
        boolean isLeader = joined.leader().equals(id) && !joined.skipAssignment();
        SyncGroup request = new SyncGroup(
                GROUP,
                id,
                epoch,
                instance,
                Optional.of(joined.protocolType()),
                Optional.of(joined.protocol()),
                isLeader ? assign(joined.members()) : List.of());
        assignedTopics = joined.leader().equals(id) ? Optional.of(world.topics) : Optional.empty();
        send(request, REBALANCE_MS + 5_000, outcome -> {
            if (thisAttempt != attempt) {
                return;
            }
            switch (outcome) {
                case null -> after(50, this::join);
                case Outcome.Rejected<Synced>(Fault fault, String detail, String _) -> rejected(fault, detail);
                case Outcome.Ok<Synced>(Synced synced) -> take(synced, thisAttempt);
            }
        });
    }

    private void take(Synced synced, int thisAttempt) {
        PartitionSet assigned = KafkaBytes.partitions(synced.assignment(), world.topics);
        checks.assigned(instance.orElse(name), epoch, assigned);
        PartitionSet lost = owned().minus(assigned);
        // the leader left the partitions that this member gave up unassigned until the next rebalance
        boolean again = !lost.isEmpty() || !forfeited.minus(assigned).isEmpty();
        forfeited = PartitionSet.NONE;
        PartitionSet added = assigned.minus(owned());
        commit(lost, () -> {
            if (thisAttempt != attempt) {
                return;
            }
            close(lost);
            open(added, () -> {
                if (thisAttempt != attempt) {
                    close(added);
                } else if (again) {
                    join();
                } else {
                    heartbeat(thisAttempt);
                }
            });
        });
    }

    private void heartbeat(int thisAttempt) {
        send(new ClassicHeartbeat(GROUP, id, epoch, instance), TIMEOUT_MS, outcome -> {
            if (thisAttempt != attempt) {
                return;
            }
            if (outcome instanceof Outcome.Rejected<GroupResponse.Acknowledged>(Fault fault, String detail, String _)) {
                rejected(fault, detail);
            } else {
                boolean outdated =
                        assignedTopics.isPresent() && !assignedTopics.get().equals(world.topics);
                after(300, () -> {
                    if (thisAttempt == attempt && outdated) {
                        join();
                    } else if (thisAttempt == attempt) {
                        heartbeat(thisAttempt);
                    }
                });
            }
        });
    }

    /** Assigns the partitions evenly. Those that another member still owns stay unassigned in this generation. */
    private List<MemberAssignment> assign(List<JoinedMember> members) {
        Map<TopicPartition, String> owners = new HashMap<>();
        List<Assignor.Candidate> candidates = new ArrayList<>();
        int lastGeneration = members.stream()
                .mapToInt(member -> KafkaBytes.generation(member.metadata()))
                .max()
                .orElse(-1);
        for (JoinedMember member : members) {
            ConsumerProtocol.Subscription subscription = ConsumerProtocol.subscription(member.metadata(), world.topics)
                    .orElseThrow();
            Map<UUID, Topic> subscribed = new TreeMap<>();
            subscription.topics().forEach(topic -> world.topics.named(topic).ifPresent(t -> subscribed.put(t.id(), t)));
            PartitionSet owned = KafkaBytes.generation(member.metadata()) == lastGeneration
                    ? subscription.owned()
                    : PartitionSet.NONE;
            owned.forEach(partition -> owners.putIfAbsent(partition, member.member()));
            candidates.add(new Assignor.Candidate(member.member(), member.member(), subscribed, owned));
        }
        List<MemberAssignment> parts = new ArrayList<>();
        new UniformAssignor().assign(candidates).forEach((member, partitions) -> {
            PartitionSet free = partitions.filter(
                    partition -> owners.getOrDefault(partition, member).equals(member));
            parts.add(new MemberAssignment(member, KafkaBytes.assignment(free, world.topics)));
        });
        return parts;
    }

    @Override
    void leave() {
        attempt++;
        commit(owned(), () -> {
            if (instance.isEmpty()) {
                send(new LeaveGroup(GROUP, List.of(new LeavingMember(id, instance))), TIMEOUT_MS, _ -> {});
            }
            crash();
        });
    }
}
