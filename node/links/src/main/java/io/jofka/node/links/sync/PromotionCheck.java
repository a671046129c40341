package io.jofka.node.links.sync;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One comparison of copies with their source, before a planned promotion.
 *
 * @param offsets of the selected groups in these topics
 * @param obstacles empty if the copies equal the source, and nothing there is about to change
 */
record PromotionCheck(
        List<TopicCopy> copies,
        SourceView source,
        Map<SourcePartition, PartitionOffsets> local,
        Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> offsets,
        List<String> obstacles) {

    static PromotionCheck run(
            LinkContext context, LinkRow link, List<String> patterns, SourceAdmin admin, NodeReports reports) {
        SourceView source = SourceView.read(context, link, admin);
        List<TopicCopy> copies = Promoter.selected(context.image(), link, patterns);
        Set<String> names = copies.stream().map(TopicCopy::name).collect(Collectors.toSet());
        List<SourceAdmin.Group> groups =
                link.getGroupsCount() == 0 ? List.of() : admin.groups(GroupSync.selection(link));
        PromotionCheck check = new PromotionCheck(
                copies,
                source,
                context.offsetsOf(copies),
                within(names, admin.offsets(groups, false)),
                new ArrayList<>());
        if (link.getPaused()) {
            check.obstacles.add("The link is paused.");
        }
        NewTopics plan = NewTopics.plan(context, link, source);
        plan.skipped().entrySet().stream()
                .filter(topic -> Wildcards.matches(patterns, topic.getKey()))
                .limit(Sentences.MAX_ITEMS)
                .forEach(topic -> check.obstacles.add("Topic " + topic.getKey() + " is not copied. " + topic.getValue()
                        + " To promote without it, name the other topics."));
        check.add(
                "These topics are not copied yet: %s.",
                plan.planned().stream()
                        .map(SourceTopic::name)
                        .filter(name -> Wildcards.matches(patterns, name))
                        .toList());
        check.topics(new TopicSync(context, link, source), context.image());
        check.partitions(admin.ends(check.sourceTopics(), true), reports);
        check.add(
                "These groups have members at the source: %s.",
                groups.stream()
                        .filter(group -> group.hasMembers() && check.offsets.containsKey(group.name()))
                        .map(SourceAdmin.Group::name)
                        .toList());
        if (check.obstacles.isEmpty() && !check.offsets.equals(within(names, admin.offsets(groups, true)))) {
            check.obstacles.add("Offsets of groups are still changing at the source.");
        }
        if (!check.obstacles.isEmpty()) {
            check.obstacles.addAll(reports.errors(link.getName()));
        }
        return check;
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
                obstacles.add("Topic " + copy.name() + " is "
                        + TopicCopy.word(copy.row().getState()) + ". "
                        + copy.row().getDetail());
            } else if (source.of(copy.name(), copy.row()).isEmpty()
                    || !sync.updated(image, copy.name(), copy.row()).equals(Optional.of(copy.row()))
                    || copy.topic().partitions().size() < copy.row().getPartitions()
                    || !CopiedConfigs.changes(copy).isEmpty()) {
                different.add(copy.name());
            }
        }
        add("These topics do not have the partitions or settings of the source yet: %s.", different);
    }

    private void partitions(Map<SourcePartition, Long> stableEnds, NodeReports reports) {
        List<SourcePartition> silent = new ArrayList<>();
        List<String> unequal = new ArrayList<>();
        List<SourcePartition> open = new ArrayList<>();
        for (SourcePartition partition : sourceTopics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .toList()) {
            Long end = source.ends().get(partition);
            Long stable = stableEnds.get(partition);
            PartitionOffsets here = local.get(partition);
            if (end == null || stable == null || here == null) {
                silent.add(partition);
            } else if (here.highWatermark() != end || stable > end) {
                unequal.add(partition + " (" + here.highWatermark() + " here, " + Math.max(end, stable) + " there)");
            } else if (stable < end) {
                open.add(partition);
            }
        }
        add("These partitions have no leader, here or at the source: %s.", silent);
        add("These partitions do not end where they end at the source: %s.", unequal);
        add("These partitions have an open transaction: %s.", open);
        if (obstacles.isEmpty()) {
            add(
                    "These partitions are not compared with the source yet: %s.",
                    copies.stream()
                            .flatMap(copy -> reports.uncompared(copy).stream())
                            .toList());
        }
    }

    private void add(String sentence, Collection<?> items) {
        Sentences.addIfAny(obstacles, sentence, items);
    }

    /** Whether neither check has an obstacle, and nothing has changed between them. */
    boolean isConfirmedBy(PromotionCheck later) {
        return obstacles.isEmpty()
                && later.obstacles.isEmpty()
                && offsets.equals(later.offsets)
                && sourceTopics().equals(later.sourceTopics())
                && sourceTopics().stream()
                        .allMatch(topic -> source.endsOf(topic).equals(later.source.endsOf(topic)));
    }
}
