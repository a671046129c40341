package io.jofka.node.links.sync;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.rest.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One attempt to move groups before their topics, which stay copies. Blocks.
 *
 * @param patterns of the groups
 */
record GroupPromoter(LinkContext context, LinkRow link, List<String> patterns, SourceAdmin source) {
    /** Returns the groups, whose offsets are their own from now on unless there are obstacles or it is a dry run. */
    Set<String> attempt(boolean dryRun, List<String> obstacles) {
        List<TopicCopy> copies = LinkRows.copies(context.image(), link.getName());
        Set<String> topics = copies.stream().map(TopicCopy::name).collect(Collectors.toSet());
        List<SourceAdmin.Group> groups = source.groups(name -> Wildcards.matches(patterns, name));
        var offsets = PromotionCheck.within(topics, source.offsets(groups, false));
        var local = context.offsets(copies.stream().map(TopicCopy::topic).toList());
        for (String pattern : patterns) {
            if (offsets.keySet().stream().noneMatch(group -> Wildcards.matches(List.of(pattern), group))) {
                throw new ProblemException(
                        Fault.PRECONDITION_FAILED,
                        "No group of the source that matches '" + pattern + "' has offsets in the copies of the link.");
            }
        }
        Sentences.addIfAny(
                obstacles,
                "These groups have members at the source: %s.",
                groups.stream()
                        .filter(group -> group.hasMembers() && offsets.containsKey(group.name()))
                        .map(SourceAdmin.Group::name)
                        .toList());
        Sentences.addIfAny(
                obstacles,
                "These partitions have not reached the offsets of the groups: %s.",
                offsets.values().stream()
                        .flatMap(ofGroup -> ofGroup.entrySet().stream())
                        .filter(one -> one.getValue().offset()
                                > local.getOrDefault(one.getKey(), PartitionOffsets.UNKNOWN)
                                        .highWatermark())
                        .map(Map.Entry::getKey)
                        .distinct()
                        .toList());
        if (obstacles.isEmpty() && !offsets.equals(PromotionCheck.within(topics, source.offsets(groups, true)))) {
            obstacles.add("Offsets of groups are still changing at the source.");
        }
        if (obstacles.isEmpty() && !dryRun) {
            obstacles.addAll(new GroupSync(context, copies, local)
                    .run(offsets, GroupSync.Mode.HAND_OVER)
                    .errors());
        }
        return offsets.keySet();
    }
}
