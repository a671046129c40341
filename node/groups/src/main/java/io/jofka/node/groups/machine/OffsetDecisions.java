package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRecord.Offset;
import io.jofka.node.groups.message.GroupRecord.StreamsGroup;
import io.jofka.node.groups.message.GroupRequest.CommitInTransaction;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.EndTransaction;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupRequest.WhilePending;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.GroupType;
import io.jofka.node.groups.message.SubscriptionStart;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Validates, stores and returns committed offsets. */
final class OffsetDecisions {

    private final GroupSettings settings;
    private final PendingOffsets pending = new PendingOffsets();

    OffsetDecisions(GroupSettings settings) {
        this.settings = settings;
    }

    void commit(Step step, long ticket, CommitOffsets request) {
        commit(step, ticket, request, Optional.empty());
    }

    void commit(Step step, long ticket, CommitInTransaction request) {
        if (!step.rejects(ticket, pending.rejection(request))) {
            commit(step, ticket, request.commit(), Optional.of(request));
        }
    }

    void end(Step step, long ticket, EndTransaction request) {
        pending.end(step, ticket, request);
    }

    private void commit(Step step, long ticket, CommitOffsets request, Optional<CommitInTransaction> transaction) {
        if (request.group().isEmpty() && transaction.isPresent()) {
            step.reject(ticket, Fault.INVALID_GROUP_ID, "A group id must not be empty");
            return;
        }
        Optional<Group> group = step.shard.group(request.group());
        if (step.rejects(ticket, MemberValidation.validateCommit(group, request, transaction.isPresent()))) {
            return;
        }
        Optional<GroupMember> sender = group.flatMap(found -> found.member(request.member()));
        Predicate<TopicPartition> mayCommit = sender.map(
                        member -> mayCommit(step, group.orElseThrow(), member, request.epoch()))
                .orElse(_ -> true);
        // only REST members get a result for each partition
        if (sender.filter(GroupMember::isRest).isEmpty()
                && !request.offsets().stream().map(NewOffset::partition).allMatch(mayCommit)) {
            step.reject(
                    ticket,
                    Fault.STALE_MEMBER_EPOCH,
                    "The member has not owned all of these partitions since epoch " + request.epoch());
            return;
        }
        Optional<GroupMember> classic =
                sender.filter(member -> member.metadata().type() == GroupType.CLASSIC);
        // in the classic protocol, a commit counts as a heartbeat; a member with a waiting request is alive anyway
        classic.filter(member -> member.timers.waitingTicket == MemberTimers.NO_TICKET)
                .ifPresent(member -> ClassicRebalance.renewSession(step, group.orElseThrow(), member));
        List<Optional<Fault>> results = new ArrayList<>();
        for (NewOffset offset : request.offsets()) {
            Optional<Fault> fault =
                    mayCommit.test(offset.partition()) ? problem(step, offset) : Optional.of(Fault.STALE_MEMBER_EPOCH);
            // a consumer can lose a partition while it is still taking it over, and then commits where it has started
            boolean forwardOnly = request.forwardOnly()
                    || (sender.isPresent()
                            && classic.isEmpty()
                            && !group.orElseThrow().isFreeFor(request.member(), offset.partition()));
            if (fault.isEmpty() && !(forwardOnly && isBehind(step, request.group(), offset))) {
                transaction.ifPresentOrElse(
                        open -> PendingOffsets.store(step, open, offset), () -> storeOffset(step, request, offset));
            }
            results.add(fault);
        }
        step.respond(ticket, new GroupResponse.Committed(results));
    }

    private static void storeOffset(Step step, CommitOffsets request, NewOffset offset) {
        PendingOffsets.discardSuperseded(step, request.group(), offset.partition());
        step.write(new Offset(request.group(), offset, step.wallMs, expiry(step.wallMs, request.retentionMs())));
    }

    private static OptionalLong expiry(long nowMs, OptionalLong retentionMs) {
        return retentionMs.stream()
                .map(ms -> nowMs + Math.min(ms, Long.MAX_VALUE - nowMs))
                .findFirst();
    }

    /**
     * With its current epoch, a Kafka consumer can commit any partition, and a REST member those that no other member
     * owns. With an older epoch, a member can commit only partitions that it has owned ever since. This limit applies at any epoch in a
     * streams group, whose members can lose a task while they are still opening it.
     */
    private static Predicate<TopicPartition> mayCommit(Step step, Group group, GroupMember member, int epoch) {
        if (member.isRest()) {
            return epoch == member.current().epoch()
                    ? partition -> group.isFreeFor(member.id(), partition)
                    : member.current().assigned()::contains;
        }
        boolean isOlder = MemberValidation.commitsByPartition(member, epoch);
        Predicate<TopicPartition> owned = partition -> member.hasOwnedSince(epoch, partition);
        if (group.metadata().orElse(null) instanceof StreamsGroup) {
            return partition -> StreamsAssignments.task(step.topics, group, partition)
                    .map(owned::test)
                    .orElse(!isOlder);
        }
        return isOlder ? owned : _ -> true;
    }

    private Optional<Fault> problem(Step step, NewOffset offset) {
        if (SubscriptionStart.of(offset).isPresent()) {
            return Optional.empty();
        }
        boolean exists = step.topics
                .withId(offset.partition().topicId())
                .filter(topic -> offset.partition().partition() < topic.partitions())
                .isPresent();
        if (!exists) {
            return Optional.of(Fault.UNKNOWN_TOPIC_OR_PARTITION);
        }

        return offset.metadata().length() > settings.maxOffsetMetadata()
                ? Optional.of(Fault.OFFSET_METADATA_TOO_LARGE)
                : Optional.empty();
    }

    private static boolean isBehind(Step step, String group, NewOffset offset) {
        return step.shard
                .group(group)
                .map(found -> found.offsets().get(offset.partition()))
                .filter(known -> known.offset().offset() > offset.offset())
                .isPresent();
    }

    void fetch(Step step, long ticket, FetchOffsets request) {
        Optional<Group> group = step.shard.group(request.group());
        if (step.rejects(ticket, MemberValidation.validateFetch(group, request))) {
            return;
        }
        PartitionSet unstable =
                group.map(found -> PendingOffsets.unstable(found, request)).orElse(PartitionSet.NONE);
        if (!unstable.isEmpty() && request.whilePending() == WhilePending.REFUSE) {
            step.reject(
                    ticket,
                    Fault.UNSTABLE_OFFSET_COMMIT,
                    "A transaction that commits offsets of the group has not ended yet");
            return;
        }
        step.respond(
                ticket,
                new GroupResponse.Offsets(
                        group.stream()
                                .flatMap(found -> requestedOffsets(found, request).stream())
                                .map(offset -> new CommittedOffset(offset.offset(), offset.committedAtMs()))
                                .toList(),
                        unstable));
    }

    private static Collection<Offset> requestedOffsets(Group group, FetchOffsets request) {
        return request.partitions()
                .<Collection<Offset>>map(partitions -> partitions.stream()
                        .map(partition -> group.offsets().get(partition))
                        .filter(Objects::nonNull)
                        .toList())
                .orElseGet(() -> group.offsets().values().stream()
                        .filter(one -> SubscriptionStart.of(one.offset()).isEmpty())
                        .toList());
    }
}
