package io.jofka.node.links.sync;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.Promotion;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * One attempt to move groups independently of their topics. Blocks.
 *
 * @param patterns of the groups
 */
record GroupPromoter(LinkContext context, LinkRow link, List<String> patterns, SourceAdmin source) {
    /**
     * Moves all of them, or none if the result has obstacles.
     *
     * @param announcement empty for a dry run
     */
    Promotion attempt(Optional<Announcement> announcement) {
        Map<String, TopicCopy> topics = new TreeMap<>();
        LinkRows.topics(context.image(), link.getName())
                .forEach((name, row) -> context.image()
                        .topic(UUID.fromString(row.getTopicId()))
                        .ifPresent(topic -> topics.put(name, new TopicCopy(topic, row))));
        Predicate<String> selection = name -> Wildcards.matches(patterns, name);
        List<SourceAdmin.Group> groups = source.groups(selection);
        var offsets = PromotionCheck.within(topics.keySet(), source.offsets(groups, false));
        requireMatches(offsets.keySet());
        var local =
                context.offsets(topics.values().stream().map(TopicCopy::topic).toList());
        List<String> obstacles = obstacles(groups, offsets, topics, local);
        if (obstacles.isEmpty()
                && !offsets.equals(PromotionCheck.within(topics.keySet(), source.offsets(groups, true)))) {
            obstacles.add("Offsets of groups are still changing at the source.");
        }
        GroupSync sync = new GroupSync(context, link, offsets::containsKey, List.copyOf(topics.values()), local);
        GroupSync.Result plan = sync.run(offsets, GroupSync.Mode.MOVE, true);
        obstacles.addAll(plan.errors());
        if (obstacles.isEmpty() && announcement.isPresent()) {
            obstacles.addAll(sync.run(offsets, GroupSync.Mode.MOVE, false).errors());
            obstacles.addAll(sync.deleteObsolete(source, offsets, GroupSync.Mode.MOVE));
            if (obstacles.isEmpty()) {
                new MovedGroups(context, link.getName()).add(offsets, announcement.get());
            }
        }
        List<String> notes = new ArrayList<>();
        Sentences.addIfAny(
                notes, "These groups continue here, and their topics stay as they are: %s.", offsets.keySet());
        Sentences.addIfAny(notes, "These groups have read here, and keep their own offsets: %s.", plan.kept());
        return new Promotion(List.of(), obstacles, notes);
    }

    private void requireMatches(Set<String> groups) {
        for (String pattern : patterns) {
            if (groups.stream().noneMatch(group -> Wildcards.matches(List.of(pattern), group))) {
                throw new ProblemException(
                        Fault.PRECONDITION_FAILED,
                        "No group of the source that matches '" + pattern + "' has offsets in the topics of the link.");
            }
        }
        if (groups.size() > LinkTable.ROWS_PER_CHANGE) {
            throw new ProblemException(
                    Fault.POLICY_VIOLATION,
                    "At most " + LinkTable.ROWS_PER_CHANGE + " groups can be promoted at once.");
        }
    }

    private List<String> obstacles(
            List<SourceAdmin.Group> groups,
            Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> offsets,
            Map<String, TopicCopy> topics,
            Map<SourcePartition, PartitionOffsets> local) {
        SourceView view = SourceView.read(context, link, source);
        var all = offsets.values().stream()
                .flatMap(ofGroup -> ofGroup.entrySet().stream())
                .toList();
        List<String> obstacles = new ArrayList<>();
        Sentences.addIfAny(
                obstacles,
                "These groups have members at the source: %s.",
                groups.stream()
                        .filter(group -> group.hasMembers() && offsets.containsKey(group.name()))
                        .map(SourceAdmin.Group::name)
                        .toList());
        Sentences.addIfAny(
                obstacles,
                "The source has other records than this cluster in these topics of the groups: %s.",
                all.stream()
                        .map(one -> one.getKey().topic())
                        .distinct()
                        .filter(name -> !hasSameRecords(view, Objects.requireNonNull(topics.get(name))))
                        .toList());
        Sentences.addIfAny(
                obstacles,
                "These partitions have not reached the offsets of the groups: %s.",
                all.stream()
                        .filter(one -> one.getValue().offset()
                                > local.getOrDefault(one.getKey(), PartitionOffsets.UNKNOWN)
                                        .highWatermark())
                        .map(Map.Entry::getKey)
                        .distinct()
                        .toList());
        return obstacles;
    }

    private static boolean hasSameRecords(SourceView view, TopicCopy copy) {
        return copy.row().getState() == LinkedTopicRow.State.PROMOTED
                ? view.writtenSince(copy.name(), copy.row()).equals(Optional.of(0L))
                : copy.isFollowing() && view.of(copy.name(), copy.row()).isPresent();
    }
}
