package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.Finding;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.Wildcards;
import io.jofka.node.groups.copy.OffsetPlan;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.machine.GroupRules;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.MovedGroupRow;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Reads the groups of both clusters, and carries out an {@link OffsetPlan} for each. Rounds and all kinds of promotion use it. Blocks.
 *
 * @param copies the topics whose offsets are compared, by name
 * @param local their offsets
 * @param moves whether these groups of the source are promoted, rather than all that the link selects are followed
 */
record GroupSync(
        LinkContext context,
        LinkRow link,
        SourceAdmin source,
        Map<String, TopicCopy> copies,
        Map<SourcePartition, PartitionOffsets> local,
        boolean moves) {
    static final BiPredicate<SourcePartition, Long> ALL_SAFE = (_, _) -> true;
    private static final int OFFSETS_PER_COMMIT = 1_000;

    GroupSync(LinkContext context, LinkRow link, SourceAdmin source, List<TopicCopy> copies, boolean moves) {
        this(context, link, source, Maps.uniqueIndex(copies, TopicCopy::name), context.offsetsOf(copies), moves);
    }

    static Predicate<String> selection(LinkRow link) {
        return group -> Wildcards.matches(link.getGroupsList(), group);
    }

    /** @param isSafe whether the copies have the results of a partition's records from an offset on. If not, a new group starts at the first record */
    Report run(
            Map<String, Map<SourcePartition, SourceAdmin.CommittedOffset>> atSource,
            BiPredicate<SourcePartition, Long> isSafe,
            boolean dryRun) {
        GroupOwners owners = GroupOwners.read(context, link.getName());
        Report report = new Report();
        List<String> kept = new ArrayList<>();

        Set<String> groups = moves
                ? atSource.keySet()
                : Sets.filter(Sets.union(atSource.keySet(), owners.listed().keySet()), selection(link)::test);
        for (String group : new TreeSet<>(groups)) {
            var offsets =
                    Maps.filterKeys(atSource.getOrDefault(group, Map.of()), one -> copies.containsKey(one.topic()));
            try {
                OffsetPlan.Local here = owners.local(group);
                if (offsets.isEmpty() && here.offsets().isEmpty()) {
                    continue;
                }
                Optional<MovedGroupRow> owner = owners.owner(here);
                OffsetPlan plan = plan(owners, here, owner, offsets, isSafe);
                List<TopicPartition> deleted = confirmed(owners, group, plan.obsolete());
                report.findings().addAll(plan.findings());
                if (!deleted.isEmpty() || !plan.commits().isEmpty()) {
                    report.changes()
                            .add("Set " + plan.commits().size() + " and delete " + deleted.size() + " offsets of group "
                                    + group + ".");
                }
                if (!offsets.isEmpty() && (moves ? !here.own().isEmpty() : owner.isPresent())) {
                    kept.add(group);
                }
                if (!dryRun) {
                    owners.store(group, owner);
                    apply(group, plan.commits(), deleted);
                }
            } catch (ProblemException e) {
                report.add("offsets-failed", group, String.valueOf(e.getMessage()));
            }
        }
        return report.add("groups-moved", kept);
    }

    private OffsetPlan plan(
            GroupOwners owners,
            OffsetPlan.Local all,
            Optional<MovedGroupRow> owner,
            Map<SourcePartition, SourceAdmin.CommittedOffset> atSource,
            BiPredicate<SourcePartition, Long> isSafe) {
        if (!moves
                && owner.filter(row -> row.getReason() == MovedGroupRow.Reason.PROMOTED)
                        .isPresent()) {
            return new OffsetPlan(List.of(), List.of(), commitsSince(all.group(), owner.orElseThrow(), atSource));
        }
        var offsets = Maps.filterKeys(
                all.offsets(), one -> copies.containsKey(owners.topic(one).name()));
        List<OffsetPlan.Wanted> wanted = new ArrayList<>();
        atSource.forEach((partition, offset) -> {
            TopicPartition id = new TopicPartition(
                    Objects.requireNonNull(copies.get(partition.topic()))
                            .topic()
                            .id(),
                    partition.number());
            PartitionOffsets log = local.get(partition);
            long start = log == null ? 0 : log.logStartOffset();
            boolean isFinal = log != null
                    && isSafe.test(
                            partition,
                            Optional.ofNullable(offsets.get(id))
                                    .map(here -> here.offset().offset())
                                    .orElse(start));
            // without a leader, a partition only counts as present
            if (log != null || offsets.containsKey(id)) {
                long position =
                        log != null && isFinal ? GroupRules.limit(offset.offset(), start, log.highWatermark()) : start;
                wanted.add(new OffsetPlan.Wanted(
                        new NewOffset(id, position, NewOffset.COPIED, isFinal ? offset.metadata() : ""),
                        offset.offset(),
                        isFinal,
                        partition.toString()));
            }
        });
        OffsetPlan.Policy policy = moves
                ? OffsetPlan.Policy.REPLACE
                : owner.isPresent() ? OffsetPlan.Policy.WATCH : OffsetPlan.Policy.FOLLOW;
        return OffsetPlan.of(
                policy,
                wanted,
                new OffsetPlan.Local(all.group(), offsets, all.own(), all.hasMembers()),
                context.wallMs());
    }

    private static List<Finding> commitsSince(
            String group, MovedGroupRow promoted, Map<SourcePartition, SourceAdmin.CommittedOffset> atSource) {
        Set<String> changed = Maps.filterEntries(
                        GroupOwners.checksums(atSource),
                        topic -> !topic.getValue()
                                .equals(promoted.getChecksumsMap().get(topic.getKey())))
                .keySet();
        return changed.isEmpty()
                ? List.of()
                : new Report()
                        .add("promoted-group-commits", group, Sentences.list(changed))
                        .findings();
    }

    /** A group is also missing from a list if it is hidden or has no coordinator, so the source must confirm it, and still have the same topic. */
    private List<TopicPartition> confirmed(GroupOwners owners, String group, List<TopicPartition> obsolete) {
        List<TopicPartition> following =
                obsolete.stream().filter(one -> owners.topic(one).isFollowing()).toList();
        Optional<Set<SourcePartition>> present =
                following.isEmpty() ? Optional.empty() : source.committedPartitions(group);
        if (present.isEmpty()) {
            return List.of();
        }
        Map<String, SourceTopic> topics = source.topics(name ->
                following.stream().anyMatch(one -> owners.topic(one).name().equals(name)));
        return following.stream()
                .filter(one -> {
                    TopicCopy copy = owners.topic(one);
                    SourceTopic topic = topics.get(copy.name());
                    return topic != null
                            && topic.hasId(copy.row().getSourceTopicId())
                            && !present.get().contains(new SourcePartition(copy.name(), one.partition()));
                })
                .toList();
    }

    /** A failover may have come in between. */
    private boolean mayChange(TopicPartition partition) {
        return moves
                || context.image()
                        .topic(partition.topicId())
                        .filter(CopyEpochs::isCopy)
                        .isPresent();
    }

    private void apply(String group, List<NewOffset> commits, List<TopicPartition> deletions) {
        for (List<NewOffset> some : Lists.partition(
                commits.stream().filter(one -> mayChange(one.partition())).toList(), OFFSETS_PER_COMMIT)) {
            requireNoFault(context.groups()
                    .ask(new GroupRequest.CommitOffsets(group, "", -1, Optional.empty(), some, false))
                    .results());
        }
        delete(context, group, deletions.stream().filter(this::mayChange).toList());
    }

    static void delete(LinkContext context, String group, List<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            requireNoFault(context.groups()
                    .ask(new GroupRequest.DeleteOffsets(group, partitions))
                    .results());
        }
    }

    private static void requireNoFault(List<Optional<Fault>> results) {
        Optional<Fault> fault = results.stream().flatMap(Optional::stream).findFirst();
        if (fault.isPresent()) {
            throw new ProblemException(fault.get(), fault.get().title() + ".");
        }
    }
}
