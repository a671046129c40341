package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupKey;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.ImmutableBytes;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Records and answers of a coordinator as a line of a scenario, without what does not change in it. */
record GroupTexts(GroupTopics topics) {
    String text(GroupRecord stored) {
        return switch (stored) {
            case GroupRecord.ClassicGroup group ->
                "group: " + group.state() + ", generation " + group.epoch()
                        + (group.leader().isEmpty() ? "" : ", leader " + group.leader());
            case GroupRecord.ConsumerGroup group ->
                "group: epoch " + group.epoch() + ", assignment epoch " + group.assignmentEpoch();
            case GroupRecord.StreamsGroup group ->
                "group: epoch " + group.epoch() + (group.ready() ? "" : ", not ready");
            case GroupRecord.TopologyOf of ->
                "topology with " + of.topology().subtopologies().size() + " subtopologies";
            case GroupRecord.Member member ->
                "member " + member.member() + ": " + member.type().name().toLowerCase(Locale.ROOT) + " protocol"
                        + instance(member.instance());
            case GroupRecord.CurrentAssignment current ->
                "state of " + current.member() + ": epoch " + current.epoch()
                        + (current.assignment().size() == 0 ? "" : ", given " + assignment(current.assignment()))
                        + (current.assigned().isEmpty() ? "" : ", owns " + text(current.assigned()))
                        + (current.revoking().isEmpty() ? "" : ", has to revoke " + text(current.revoking()));
            case GroupRecord.Target target -> "target of " + target.member() + ": " + text(target.partitions());
            case GroupRecord.Offset offset -> "offset " + text(offset.offset());
            case GroupRecord.Pending pending ->
                "pending offset " + text(pending.offset()) + " in transaction " + pending.transaction();
            case GroupRecord.Tombstone gone -> "deletion of " + text(gone.key());
        };
    }

    private String text(GroupKey key) {
        return switch (key) {
            case GroupKey.OfGroup _ -> "group";
            case GroupKey.OfTopology _ -> "topology";
            case GroupKey.OfMember member -> "member " + member.member();
            case GroupKey.OfCurrent current -> "state of " + current.member();
            case GroupKey.OfTarget target -> "target of " + target.member();
            case GroupKey.OfOffset offset -> "offset " + text(offset.partition());
            case GroupKey.OfPending pending -> "pending offset " + text(pending.partition());
        };
    }

    String text(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Rejected<?> rejected -> rejected.fault().toString();
            case Outcome.Ok<?> done -> text((GroupResponse) done.value());
        };
    }

    private String text(GroupResponse response) {
        return switch (response) {
            case GroupResponse.ConsumerHeartbeatResult beat ->
                "epoch " + beat.epoch()
                        + beat.assignment().map(may -> ", may own " + text(may)).orElse("");
            case GroupResponse.Joined joined ->
                "generation " + joined.generation()
                        + (joined.leader().isEmpty() ? ", no leader" : ", leader " + joined.leader())
                        + (joined.members().isEmpty()
                                ? ""
                                : joined.members().stream()
                                        .map(GroupResponse.JoinedMember::member)
                                        .collect(Collectors.joining(", ", ", members ", "")))
                        + (joined.skipAssignment() ? ", nothing to assign" : "");
            case GroupResponse.Synced synced -> "given " + assignment(synced.assignment());
            case GroupResponse.Acknowledged _ -> "ok";
            case GroupResponse.Left left -> results(left.results());
            case GroupResponse.Committed committed -> results(committed.results());
            case GroupResponse.Offsets offsets ->
                offsets.offsets().isEmpty()
                        ? "no offsets"
                        : offsets.offsets().stream()
                                .map(committed -> text(committed.offset()))
                                .sorted()
                                .collect(Collectors.joining(", "));
            case GroupResponse.Description group ->
                "%s group, %s, epoch %s".formatted(group.type(), group.state(), group.epoch());
            default -> response.toString();
        };
    }

    private static String results(List<Optional<Fault>> results) {
        return results.stream()
                .map(fault -> fault.map(Fault::toString).orElse("ok"))
                .collect(Collectors.joining(", "));
    }

    private static String instance(Optional<String> instance) {
        return instance.map(name -> ", instance " + name).orElse("");
    }

    private String text(GroupRequest.NewOffset offset) {
        return text(offset.partition()) + " = " + offset.offset();
    }

    private String assignment(ImmutableBytes assignment) {
        return text(KafkaBytes.partitions(assignment, topics));
    }

    private String text(PartitionSet partitions) {
        return partitions.isEmpty()
                ? "nothing"
                : StreamSupport.stream(partitions.spliterator(), false)
                        .map(this::text)
                        .collect(Collectors.joining(", "));
    }

    private String text(TopicPartition partition) {
        return topics.withId(partition.topicId()).map(Topics.Topic::name).orElse("a deleted topic") + "-"
                + partition.partition();
    }
}
