package io.jofka.node.links.sync;

import io.jofka.api.model.Finding;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One comparison of copies with their source, before a planned promotion.
 *
 * @param offsets of the selected groups in these topics
 * @param report has no error if the copies equal the source, and nothing there is about to change
 */
record PromotionCheck(
        List<TopicCopy> copies,
        SourceView source,
        Map<SourcePartition, PartitionOffsets> local,
        Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> offsets,
        Report report) {

    static PromotionCheck run(
            LinkContext context, LinkRow link, List<String> patterns, SourceAdmin admin, NodeReports reports) {
        SourceView source = SourceView.read(context, link, admin);
        List<TopicCopy> copies = Promoter.selected(context.image(), link, patterns);
        Set<String> names = copies.stream().map(TopicCopy::name).collect(Collectors.toSet());
        List<SourceAdmin.Group> groups =
                link.getGroupsCount() == 0 ? List.of() : admin.groups(GroupSync.selection(link));
        PromotionCheck check = new PromotionCheck(
                copies, source, context.offsetsOf(copies), within(names, admin.offsets(groups, false)), new Report());
        check.report.addIf(link.getPaused(), "link-paused");
        NewTopics plan = NewTopics.plan(context, link, source);
        plan.skipped().entrySet().stream()
                .filter(topic -> Wildcards.matches(patterns, topic.getKey()))
                .limit(Sentences.MAX_ITEMS)
                .forEach(topic -> check.report.add("topic-skipped", topic.getKey(), topic.getValue()));
        check.report.add(
                "topics-not-copied",
                plan.planned().stream().map(SourceTopic::name).filter(name -> Wildcards.matches(patterns, name)));
        check.topics(new TopicSync(context, link, source), context.image());
        check.partitions(admin.ends(check.sourceTopics(), true), reports);
        requireStopped(admin, groups, names, check.offsets, check.report);
        if (check.report.hasErrors()) {
            reports.of(link.getName()).findings().stream()
                    .filter(Finding::blocks)
                    .forEach(check.report.findings()::add);
        }
        return check;
    }

    /** Adds an error unless the groups that have these offsets have stopped at the source. */
    static void requireStopped(
            SourceAdmin admin,
            List<SourceAdmin.Group> groups,
            Set<String> topics,
            Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> offsets,
            Report report) {
        report.add(
                "source-has-members",
                groups.stream()
                        .filter(group -> group.hasMembers() && offsets.containsKey(group.name()))
                        .map(SourceAdmin.Group::name));
        report.addIf(
                !report.hasErrors() && !offsets.equals(within(topics, admin.offsets(groups, true))), "source-commits");
    }

    static Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> within(
            Set<String> topics, Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> offsets) {
        offsets.values().forEach(ofGroup -> ofGroup.keySet().removeIf(one -> !topics.contains(one.topic())));
        offsets.values().removeIf(Map::isEmpty);
        return offsets;
    }

    List<SourceTopic> sourceTopics() {
        return copies.stream()
                .flatMap(copy -> source.of(copy.name(), copy.row()).stream())
                .toList();
    }

    private void topics(TopicSync sync, ClusterImage image) {
        List<String> different = new ArrayList<>();
        for (TopicCopy copy : copies) {
            if (!copy.isFollowing()) {
                report.add("copy-stopped", copy.name(), copy.stopReason());
            } else if (source.of(copy.name(), copy.row()).isEmpty()
                    || !sync.updated(image, copy.name(), copy.row()).equals(Optional.of(copy.row()))
                    || copy.topic().partitions().size() < copy.row().getPartitions()
                    || !CopiedConfigs.changes(copy).isEmpty()) {
                different.add(copy.name());
            }
        }
        report.add("settings-behind", different);
    }

    private void partitions(Map<SourcePartition, Long> stableEnds, NodeReports reports) {
        List<SourcePartition> silent = new ArrayList<>();
        List<String> unequal = new ArrayList<>();
        List<SourcePartition> open = new ArrayList<>();
        for (SourcePartition partition : SourceAdmin.partitions(sourceTopics())) {
            Long end = source.ends().get(partition);
            Long stable = stableEnds.get(partition);
            PartitionOffsets here = local.get(partition);
            if (end == null || stable == null || here == null) {
                silent.add(partition);
            } else if (here.highWatermark() != end || stable > end) {
                long there = here.highWatermark() == end ? stable : end;
                unequal.add(partition + " (" + here.highWatermark() + " here, " + there + " there)");
            } else if (stable < end) {
                open.add(partition);
            }
        }
        report.add("no-leader", silent);
        report.add("ends-differ", unequal);
        report.add("open-transaction", open);
        if (!report.hasErrors()) {
            report.add("not-compared", copies.stream().flatMap(copy -> reports.uncompared(copy).stream()));
        }
    }

    /** Whether a later check has no error either, and nothing has changed. */
    boolean isConfirmedBy(PromotionCheck later) {
        return !later.report.hasErrors()
                && offsets.equals(later.offsets)
                && sourceTopics().equals(later.sourceTopics())
                && sourceTopics().stream()
                        .allMatch(topic -> source.endsOf(topic).equals(later.source.endsOf(topic)));
    }
}
