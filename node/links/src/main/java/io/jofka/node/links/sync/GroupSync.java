package io.jofka.node.links.sync;

import com.google.common.collect.Collections2;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.Wildcards;
import io.jofka.node.groups.copy.OffsetPlan;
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

    GroupSync(LinkContext context, LinkRow link, SourceAdmin source, List<TopicCopy> copies, boolean moves) {
        this(context, link, source, Maps.uniqueIndex(copies, TopicCopy::name), context.offsetsOf(copies), moves);
    }

    TopicPartition id(SourcePartition partition) {
        TopicCopy copy = Objects.requireNonNull(copies.get(partition.topic()));
        return new TopicPartition(copy.id(), partition.number());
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
                report.addAll(plan.findings());
                if (!deleted.isEmpty() || !plan.commits().isEmpty()) {
                    String counts = "Set " + plan.commits().size() + " and delete " + deleted.size();
                    report.changes().add(counts + " offsets of group " + group + ".");
                }
                if (!offsets.isEmpty() && (moves ? !here.own().isEmpty() : owner.isPresent())) {
                    kept.add(group);
                }
                if (!dryRun) {
                    owners.store(group, owner);
                    var commits = plan.commits().stream().filter(one -> mayChange(one.partition()));
                    owners.commit(group, commits.toList());
                    owners.delete(group, List.copyOf(Collections2.filter(deleted, this::mayChange)));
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
        if (!moves && GroupOwners.isPromoted(owner)) {
            var sums = owner.orElseThrow().getChecksumsMap();
            Set<String> changed = new TreeSet<>();
            Sets.difference(GroupOwners.checksums(atSource).entrySet(), sums.entrySet())
                    .forEach(sum -> changed.add(sum.getKey()));
            Report report = new Report().add("promoted-group-commits", all.group(), Sentences.list(changed));
            return new OffsetPlan(List.of(), List.of(), changed.isEmpty() ? List.of() : report.findings());
        }
        var offsets = Maps.filterKeys(
                all.offsets(), one -> copies.containsKey(owners.topic(one).name()));
        List<OffsetPlan.Wanted> wanted = new ArrayList<>();
        atSource.forEach((partition, offset) -> {
            TopicPartition id = id(partition);
            PartitionOffsets log = local.get(partition);
            long start = log == null ? 0 : log.logStartOffset();
            var here = offsets.get(id);
            long from = here == null ? start : Math.max(start, here.offset().offset());
            boolean isFinal = log != null && isSafe.test(partition, from);
            // without a leader, a partition only counts as present
            if (log != null || here != null) {
                long safeEnd = log != null && isFinal ? log.highWatermark() : start;
                long position = GroupRules.limit(offset.offset(), start, safeEnd);
                var commit = new NewOffset(id, position, NewOffset.COPIED, isFinal ? offset.metadata() : "");
                wanted.add(new OffsetPlan.Wanted(commit, offset.offset(), isFinal, partition.toString()));
            }
        });
        var following = owner.isPresent() ? OffsetPlan.Policy.WATCH : OffsetPlan.Policy.FOLLOW;
        var inCopies = new OffsetPlan.Local(all.group(), offsets, all.own(), all.hasMembers());
        return OffsetPlan.of(moves ? OffsetPlan.Policy.REPLACE : following, wanted, inCopies, context.wallMs());
    }

    /** A group is also missing from a list if it is hidden or has no coordinator, so the source must confirm it, and still have the same topic. */
    private List<TopicPartition> confirmed(GroupOwners owners, String group, List<TopicPartition> obsolete) {
        List<TopicPartition> following = new ArrayList<>(obsolete);
        following.removeIf(one -> !owners.topic(one).isFollowing());
        var present = Optional.of(group).filter(_ -> !following.isEmpty()).flatMap(source::committedPartitions);
        if (present.isEmpty()) {
            return List.of();
        }
        Map<String, SourceTopic> topics = source.topics(name ->
                following.stream().anyMatch(one -> owners.topic(one).name().equals(name)));
        following.removeIf(one -> {
            TopicCopy copy = owners.topic(one);
            SourceTopic topic = topics.get(copy.name());
            boolean isSame = topic != null && topic.hasId(copy.row().getSourceTopicId());
            return !isSame || present.get().contains(new SourcePartition(copy.name(), one.partition()));
        });
        return following;
    }

    /** A failover may have come in between. */
    private boolean mayChange(TopicPartition partition) {
        return moves || context.image().topic(partition.topicId()).stream().anyMatch(CopyEpochs::isCopy);
    }
}
