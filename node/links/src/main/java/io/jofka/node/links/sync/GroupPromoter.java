package io.jofka.node.links.sync;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.MovedGroupRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.rest.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One attempt to move groups independently of their topics. Blocks.
 *
 * @param patterns of the groups
 */
record GroupPromoter(LinkContext context, LinkRow link, List<String> patterns, SourceAdmin source) {
    /**
     * Moves all of them, or none if the report has errors.
     *
     * @param announcement empty for a dry run
     */
    Report attempt(Optional<Announcement> announcement) {
        GroupSync sync =
                new GroupSync(context, link, source, LinkRows.withPromoted(context.image(), link.getName()), true);
        Set<String> topics = sync.copies().keySet();
        List<SourceAdmin.Group> groups = source.groups(name -> Wildcards.matches(patterns, name));
        var offsets = PromotionCheck.within(topics, source.offsets(groups, false));
        requireMatches(offsets.keySet());
        SourceView view = SourceView.read(context, link, source);
        var all = offsets.values().stream()
                .flatMap(ofGroup -> ofGroup.entrySet().stream())
                .toList();
        Set<String> read = all.stream().map(one -> one.getKey().topic()).collect(Collectors.toSet());
        Report report = new Report()
                .add(
                        "records-differ",
                        sync.copies().values().stream()
                                .filter(copy -> read.contains(copy.name()) && !hasSameRecords(view, copy))
                                .map(TopicCopy::name))
                .add(
                        "groups-ahead",
                        all.stream()
                                .filter(one -> one.getValue().offset() > end(sync, one.getKey()))
                                .map(Map.Entry::getKey));
        PromotionCheck.requireStopped(source, groups, topics, offsets, report);
        boolean applies = announcement.isPresent()
                && !report.hasErrors()
                && !sync.run(offsets, GroupSync.ALL_SAFE, true).hasErrors();
        report.add(sync.run(offsets, GroupSync.ALL_SAFE, !applies));
        if (applies && !report.hasErrors()) {
            context.table().change((image, rows) -> {
                announcement.get().require(image);
                offsets.forEach((group, atSource) -> rows.put(
                        LinkRows.groupKey(link.getName(), group),
                        MovedGroupRow.newBuilder()
                                .putAllChecksums(GroupOwners.checksums(atSource))
                                .build()));
            });
        }
        return report.add("groups-promoted", offsets.keySet());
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

    private static long end(GroupSync sync, SourcePartition partition) {
        return sync.local().getOrDefault(partition, PartitionOffsets.UNKNOWN).highWatermark();
    }

    private static boolean hasSameRecords(SourceView view, TopicCopy copy) {
        return view.of(copy.name(), copy.row()).isPresent()
                && (copy.isPromoted()
                        ? view.writtenSince(copy.name(), copy.row()).equals(Optional.of(0L))
                        : copy.isFollowing());
    }
}
