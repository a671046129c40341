package io.jofka.node.groups.rest;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.OffsetMove;
import io.jofka.api.model.OffsetReset;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.ParallelLookups;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupPartitions;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse.Description;
import io.jofka.node.groups.message.LastTopics;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Plans and applies resets of committed offsets. Thread-safe; blocks. */
record OffsetResets(GroupCalls groups, MetadataImages images, OffsetService offsets, Clock clock) {

    /** A partition, its committed offset (-1 if there is none), and the new offset. */
    private record Move(String topic, TopicPartition partition, long from, long position, long to, boolean isToTime) {}

    /** Resets the offsets and returns the changes. With {@code dryRun}, only returns them. */
    List<OffsetMove> reset(String group, OffsetReset wanted, boolean dryRun) {
        int ways =
                (wanted.to() == null ? 0 : 1) + (wanted.shiftBy() == null ? 0 : 1) + (wanted.offsets() == null ? 0 : 1);
        if (ways != 1) {
            throw BodyFields.invalid("/to", "Specify exactly one of 'to', 'shiftBy' and 'offsets'.");
        }
        if (wanted.partitions() != null
                && (wanted.offsets() != null
                        || wanted.topics() == null
                        || wanted.topics().size() != 1)) {
            throw BodyFields.invalid(
                    "/partitions", "'partitions' needs exactly one topic in 'topics', and no 'offsets'.");
        }
        boolean exists = checkEmpty(group);
        if (!exists && wanted.offsets() == null && wanted.topics() == null) {
            throw new ProblemException(
                    Fault.GROUP_ID_NOT_FOUND, "Group '" + group + "' does not exist. Specify 'topics' to create it.");
        }
        List<Move> moves = plan(group, committed(group), wanted);
        if (moves.isEmpty() && wanted.offsets() == null && wanted.topics() == null) {
            throw BodyFields.invalid(
                    "/topics", "Group '" + group + "' has committed in no existing topic. Specify 'topics'.");
        }
        moves.stream()
                .map(Move::topic)
                .distinct()
                .forEach(topic -> CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic));
        List<OffsetMove> views = moves.stream().map(this::view).toList();
        if (!dryRun && !moves.isEmpty()) {
            rejectUnwantedSkip(
                    Objects.requireNonNullElse(
                            wanted.allowSkip(), !moves.getFirst().isToTime()),
                    views);
            commit(group, moves);
        }
        return views;
    }

    /** Whoever goes to a time wants to go back, but a group may be further behind than that. */
    private static void rejectUnwantedSkip(boolean maySkip, List<OffsetMove> moves) {
        long skipped = moves.stream()
                .mapToLong(move -> Objects.requireNonNullElse(move.skipped(), 0L))
                .sum();
        if (skipped > 0 && !maySkip) {
            throw BodyFields.invalid(
                            "/allowSkip",
                            "The group is further behind, so the reset would skip " + skipped + " unread record"
                                    + (skipped == 1 ? "" : "s") + ". Skipping must be allowed.")
                    .suggest("allowSkip=true");
        }
    }

    /**
     * Whether the group exists. Throws a problem if it has members, because only members may then change its offsets.
     */
    private boolean checkEmpty(String group) {
        return switch (groups.outcome(new DescribeGroup(group))) {
            case Outcome.Ok<Description>(Description found) -> {
                if (!found.members().isEmpty()) {
                    throw new ProblemException(
                            Fault.NON_EMPTY_GROUP,
                            "The group has " + found.members().size()
                                    + " members; stop them first, or have them seek.");
                }
                yield true;
            }
            case Outcome.Rejected<Description>(Fault fault, String detail, String _) -> {
                if (fault != Fault.GROUP_ID_NOT_FOUND) {
                    throw new ProblemException(fault, GroupCalls.withFullStop(detail));
                }
                yield false;
            }
        };
    }

    private Map<TopicPartition, Long> committed(String group) {
        Map<TopicPartition, Long> committed = new TreeMap<>(
                Comparator.comparing(TopicPartition::topicId).thenComparingInt(TopicPartition::partition));
        groups.ask(new FetchOffsets(group, Optional.empty(), -1, Optional.empty()))
                .positions()
                .forEach(one ->
                        committed.put(one.offset().partition(), one.offset().offset()));
        return committed;
    }

    private List<Move> plan(String group, Map<TopicPartition, Long> committed, OffsetReset wanted) {
        List<Move> moves = new ArrayList<>();
        if (wanted.offsets() != null) {
            for (int i = 0; i < wanted.offsets().size(); i++) {
                FetchPosition at = wanted.offsets().get(i);
                String pointer = "/offsets/" + i;
                if (at.offset() < 0) {
                    throw BodyFields.invalid(pointer + "/offset", "The offset must be 0 or more.");
                }
                if (!CommittedOffsets.isOfDeletedTopic(images, at.topic(), at.topicId(), i)) {
                    moves.add(move(committed, partition(at, pointer), new OffsetSpec.At(at.offset())));
                }
            }
            return moves;
        }
        Collection<TopicPartition> partitions =
                only(wanted.partitions(), partitions(group, committed, wanted.topics()));
        OffsetSpec to = wanted.to() == null
                ? new OffsetSpec.Earliest()
                : parse(wanted.to()).disambiguate(offsets, partitions, Isolation.READ_UNCOMMITTED);
        Long shift = wanted.shiftBy();
        if (shift == null) {
            moves.addAll(ParallelLookups.map(
                    to instanceof OffsetSpec.AtTime, List.copyOf(partitions), one -> move(committed, one, to)));
            return moves;
        }
        for (TopicPartition partition : partitions) {
            long shifted = OffsetGaps.shift(images.current(), partition, position(committed, partition), shift);
            moves.add(move(committed, partition, new OffsetSpec.At(shifted)));
        }
        return moves;
    }

    /** As for the lag, a partition without a commit counts from its start. */
    private long position(Map<TopicPartition, Long> committed, TopicPartition partition) {
        Long offset = committed.get(partition);
        return offset == null
                ? new OffsetSpec.Earliest().resolveClamped(offsets, partition, Isolation.READ_COMMITTED)
                : offset;
    }

    private OffsetSpec parse(String to) {
        return OffsetSpec.parse(to, clock.wallMs())
                .orElseThrow(() -> BodyFields.invalid(
                        "/to",
                        "'to' must be earliest, latest, an offset, or a time such as 2026-01-01T00:00:00Z or -1h."));
    }

    private TopicPartition partition(FetchPosition at, String pointer) {
        CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, at.topic());
        return images.current()
                .topic(at.topic())
                .filter(topic -> topic.partition(at.partition()).isPresent())
                .map(topic -> new TopicPartition(topic.id(), at.partition()))
                .orElseThrow(() -> ProblemException.at(
                        Fault.UNKNOWN_TOPIC_OR_PARTITION,
                        pointer,
                        "Topic '" + Parameters.abbreviate(at.topic()) + "' has no partition " + at.partition() + "."));
    }

    /** All partitions of the topics, by default of all that the group reads. */
    private Collection<TopicPartition> partitions(
            String group, Map<TopicPartition, Long> committed, @Nullable List<String> topics) {
        if (topics == null) {
            List<String> lastTopics = LastTopics.of(groups.ask(LastTopics.request(group)));
            return GroupPartitions.of(images.current(), List.of(), lastTopics, committed.keySet())
                    .toList();
        }
        List<TopicPartition> partitions = new ArrayList<>();
        for (int i = 0; i < topics.size(); i++) {
            String name = topics.get(i);
            CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, name);
            String pointer = "/topics/" + i;
            TopicImage topic = images.current()
                    .topic(name)
                    .orElseThrow(() -> ProblemException.at(
                            Fault.UNKNOWN_TOPIC_OR_PARTITION,
                            pointer,
                            "Topic '" + Parameters.abbreviate(name) + "' does not exist."));
            topic.partitions().forEach(one -> partitions.add(new TopicPartition(topic.id(), one.partition())));
        }
        return partitions;
    }

    /** The partitions with these numbers, or all. */
    private static Collection<TopicPartition> only(@Nullable List<Integer> numbers, Collection<TopicPartition> all) {
        if (numbers == null) {
            return all;
        }
        if (numbers.isEmpty()) {
            throw BodyFields.invalid("/partitions", "Name at least one partition, or leave 'partitions' out.");
        }
        for (int i = 0; i < numbers.size(); i++) {
            if (numbers.get(i) < 0 || numbers.get(i) >= all.size()) {
                throw ProblemException.at(
                        Fault.UNKNOWN_TOPIC_OR_PARTITION,
                        "/partitions/" + i,
                        "The topic has no partition " + numbers.get(i) + "; it has " + all.size() + ".");
            }
        }
        Set<Integer> wanted = Set.copyOf(numbers);
        return all.stream().filter(one -> wanted.contains(one.partition())).toList();
    }

    private Move move(Map<TopicPartition, Long> committed, TopicPartition partition, OffsetSpec to) {
        String topic = images.current()
                .topic(partition.topicId())
                .map(TopicImage::name)
                .orElse("");
        long position = position(committed, partition);
        long offset = to.resolveClamped(offsets, partition, Isolation.READ_UNCOMMITTED);
        if (!(to instanceof OffsetSpec.At) && offset > position) {
            // Only an offset may skip the records of an open transaction. A group that has read past them stays there.
            offset = Math.max(position, to.resolveClamped(offsets, partition, Isolation.READ_COMMITTED));
        }
        return new Move(
                topic,
                partition,
                committed.getOrDefault(partition, -1L),
                position,
                offset,
                to instanceof OffsetSpec.AtTime);
    }

    private void commit(String group, List<Move> moves) {
        List<NewOffset> wanted = moves.stream()
                .map(move -> new NewOffset(move.partition(), move.to(), OptionalInt.empty(), ""))
                .toList();
        Outcome<io.jofka.node.groups.message.GroupResponse.Committed> outcome =
                groups.outcome(new CommitOffsets(group, "", -1, Optional.empty(), wanted, false));
        if (outcome instanceof Outcome.Rejected<?>(Fault fault, String detail, String _)
                && fault == Fault.UNKNOWN_MEMBER_ID) {
            throw new ProblemException(Fault.NON_EMPTY_GROUP, GroupCalls.withFullStop(detail));
        }
        valueOrThrow(outcome).results().stream()
                .flatMap(Optional::stream)
                .findFirst()
                .ifPresent(fault -> {
                    throw new ProblemException(
                            fault, "A partition was deleted during the reset; the others were reset.");
                });
    }

    private OffsetMove view(Move move) {
        boolean known = move.from() >= 0;
        return new OffsetMove(
                move.topic(),
                move.partition().partition(),
                known ? move.from() : null,
                move.to(),
                OffsetGaps.used(images.current(), move.partition(), move.position(), move.to()),
                OffsetGaps.used(images.current(), move.partition(), move.to(), move.position()));
    }
}
