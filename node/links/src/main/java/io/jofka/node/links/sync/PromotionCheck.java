package io.jofka.node.links.sync;

import com.google.common.collect.Collections2;
import io.jofka.api.model.Finding;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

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

    static PromotionCheck run(LinkContext context, String name, Predicate<String> selects, SourceAdmin admin) {
        LinkRow link = LinkTable.require(context.table().latest(), name);
        NodeReports reports = NodeReports.collect(context);
        SourceView source = SourceView.read(context, link, admin);
        List<TopicCopy> copies = context.copies(link, copy -> selects.test(copy.name()));
        Set<String> names = Set.copyOf(TopicCopy.names(copies));
        List<SourceAdmin.Group> groups =
                link.getGroupsCount() == 0 ? List.of() : admin.groups(GroupSync.selection(link));
        PromotionCheck check = new PromotionCheck(
                copies, source, context.offsetsOf(copies), within(names, admin.offsets(groups, false)), new Report());
        check.report.addIf(link.getPaused(), "link-paused");
        SourceView.Plan plan = source.plan();
        plan.skipped().entrySet().stream()
                .filter(topic -> selects.test(topic.getKey()))
                .limit(Sentences.MAX_ITEMS)
                .forEach(topic -> check.report.add("topic-skipped", topic.getKey(), topic.getValue()));
        var planned = plan.planned().stream().map(SourceTopic::name);
        check.report.add("topics-not-copied", planned.filter(selects));
        check.topics(new TopicSync(context, link, source));
        check.partitions(admin.ends(source.of(copies), true), reports);
        requireStopped(admin, groups, names, check.offsets, check.report);
        if (check.report.hasErrors()) {
            check.report.addAll(Collections2.filter(reports.of(name).findings(), Finding::blocks));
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
        var running = groups.stream().filter(group -> group.hasMembers() && offsets.containsKey(group.name()));
        report.add("source-has-members", running.map(SourceAdmin.Group::name));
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
        return source.of(copies);
    }

    private void topics(TopicSync sync) {
        List<String> different = new ArrayList<>();
        for (TopicCopy copy : copies) {
            if (!copy.isFollowing()) {
                report.add("copy-stopped", copy.name(), copy.stopReason());
            } else if (source.of(copy).isEmpty()
                    || !sync.isUpToDate(copy.name(), copy.row())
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
        report.add("no-leader", silent).add("ends-differ", unequal).add("open-transaction", open);
        if (!report.hasErrors()) {
            report.add("not-compared", copies.stream().flatMap(copy -> reports.uncompared(copy).stream()));
        }
    }

    /** Whether a later check has no error either, and nothing has changed. */
    boolean isConfirmedBy(PromotionCheck later) {
        return !later.report.hasErrors()
                && offsets.equals(later.offsets)
                && sourceTopics().equals(later.sourceTopics())
                && sourceTopics().stream().allMatch(one -> source.endsOf(one).equals(later.source.endsOf(one)));
    }
}
