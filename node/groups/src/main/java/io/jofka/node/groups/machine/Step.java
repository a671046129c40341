package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Invariant;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.message.GroupKey;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.ClockReading;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** One step of the machine: its input, and what it has decided so far. */
final class Step {
    record PendingReply(long ticket, Outcome<?> outcome) {}

    /** For deadlines. */
    final long nowMs;
    /** For stored times. */
    final long wallMs;

    final GroupTopics topics;
    final GroupShard shard;
    final List<GroupRecord> records = new ArrayList<>();
    final List<PendingReply> replies = new ArrayList<>();
    final List<ExpiryAction> actions = new ArrayList<>(0);
    /** Groups with changes other than committed offsets. */
    final Set<String> changed = new TreeSet<>();

    Step(ClockReading now, GroupTopics topics, GroupShard shard) {
        this.nowMs = now.ms();
        this.wallMs = now.wallMs();
        this.topics = topics;
        this.shard = shard;
    }

    /** Applies the record immediately; it is durable once it is committed. */
    void write(GroupRecord decided) {
        if (decided instanceof GroupRecord.GroupMetadata next) {
            int epoch = shard.group(next.group()).map(Group::epoch).orElse(0);
            // a difference, because an epoch may overflow
            Invariant.check(next.epoch() - epoch >= 0, "the group epoch went back from %s: %s", epoch, next);
        }
        shard.replay(decided);
        records.add(decided);
        if (!(decided.key() instanceof GroupKey.OfOffset) && !(decided.key() instanceof GroupKey.OfPending)) {
            changed.add(decided.group());
        }
    }

    void remove(GroupKey key) {
        write(new GroupRecord.Tombstone(key));
    }

    /** Keeps a group that has lost its last offset, until it is deleted or expires. */
    void keepGroup(String id) {
        if (shard.group(id).filter(Group::exists).isEmpty()) {
            write(new GroupRecord.ClassicGroup(id, GroupState.EMPTY, 0, "", "", "", wallMs));
        }
    }

    void respond(long ticket, GroupResponse response) {
        replies.add(new PendingReply(ticket, new Outcome.Ok<>(response)));
    }

    void reject(long ticket, Fault fault, String detail) {
        replies.add(new PendingReply(ticket, new Outcome.Rejected<>(fault, detail)));
    }

    /** Answers with the refusal, if there is one, and returns whether it did. */
    boolean rejects(long ticket, Optional<GroupRejection> rejection) {
        rejection.ifPresent(reason -> reason.respond(this, ticket));
        return rejection.isPresent();
    }
}
