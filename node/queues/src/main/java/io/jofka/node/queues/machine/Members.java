package io.jofka.node.queues.machine;

import static io.jofka.node.queues.machine.QueueRecord.keyOf;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Heartbeat;
import io.jofka.node.queues.proto.Member;
import io.jofka.node.queues.proto.StoredValue;
import io.jofka.node.shard.Topics;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The members of the Kafka protocol. Each is assigned all partitions of its topics. */
final class Members {
    private static final int MAX_MEMBERS = 10_000;

    private final Map<String, Member> members = new TreeMap<>();
    private final Map<String, Long> seenMs = new HashMap<>();
    private final Set<String> changed = new TreeSet<>();

    Collection<Member> all() {
        return members.values();
    }

    void replay(String id, @Nullable StoredValue value) {
        members.compute(id, (_, _) -> value == null ? null : value.getMember());
    }

    /** Returns the member as it is now. One with a lower epoch has missed a response, and gets it again. */
    Outcome<Member> heartbeat(Heartbeat request, long nowMs, Topics topics) {
        Member asked = request.getMember();
        Member known = members.get(asked.getId());
        if (known == null && asked.getEpoch() != 0) {
            return Outcome.rejected(Fault.UNKNOWN_MEMBER_ID, "Member " + asked.getId() + " is not in the group.");
        } else if (asked.getEpoch() < 0) {
            remove(asked.getId());
            return new Outcome.Ok<>(asked);
        } else if (known != null && asked.getEpoch() > known.getEpoch()) {
            return Outcome.rejected(Fault.FENCED_MEMBER_EPOCH, "The member's epoch is " + known.getEpoch() + ".");
        } else if (known == null && members.size() >= MAX_MEMBERS) {
            return Outcome.rejected(Fault.GROUP_MAX_SIZE_REACHED, "The group has " + MAX_MEMBERS + " members.");
        }
        Member.Builder next = (known == null ? asked : known).toBuilder().clearAssignment();
        if (request.getSubscribes()) {
            next.clearTopics().addAllTopics(asked.getTopicsList());
        }
        next.getTopicsList().stream()
                .flatMap(name -> topics.named(name).stream())
                .map(topic -> Ids.toProto(topic.id(), topic.partitions()))
                .toList()
                .forEach(next::addAssignment);
        if (!next.build().equals(known)) {
            next.setEpoch(1 + all().stream().mapToInt(Member::getEpoch).max().orElse(0));
            members.put(asked.getId(), next.build());
            changed.add(asked.getId());
        }
        seenMs.put(asked.getId(), nowMs);
        return new Outcome.Ok<>(next.build());
    }

    /** Removes the members whose session has ended, and returns them. That of a replayed member begins now. */
    List<String> expire(long nowMs, int sessionMs) {
        List<String> silent = members.keySet().stream()
                .filter(id -> nowMs - seenMs.computeIfAbsent(id, _ -> nowMs) > sessionMs)
                .toList();
        silent.forEach(this::remove);
        return silent;
    }

    void removeAll() {
        List.copyOf(members.keySet()).forEach(this::remove);
    }

    private void remove(String id) {
        members.remove(id);
        seenMs.remove(id);
        changed.add(id);
    }

    void store(long queue, List<QueueRecord> into) {
        for (String id : changed) {
            into.add(QueueRecord.of(keyOf(queue).setMember(id), members.get(id), StoredValue.Builder::setMember));
        }
        changed.clear();
    }
}
