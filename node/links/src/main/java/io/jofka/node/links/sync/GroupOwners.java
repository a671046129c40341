package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.copy.OffsetPlan;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.machine.GroupRules;
import io.jofka.node.links.proto.MovedGroupRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.rest.ProblemException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Reads the groups of this cluster, changes their offsets, and stores which of them it owns. Blocks.
 *
 * @param topics of the link, also the promoted ones
 * @param listed the groups of this cluster
 */
record GroupOwners(
        LinkContext context, String link, Map<UUID, TopicCopy> topics, Map<String, GroupResponse.Listed> listed) {
    private static final int OFFSETS_PER_COMMIT = 1_000;

    static GroupOwners read(LinkContext context, String link) {
        var topics = Maps.uniqueIndex(LinkRows.withPromoted(context.image(), link), TopicCopy::id);
        var groups = context.groups().list(new GroupRequest.ListGroups(Set.of(), Set.of()));
        return new GroupOwners(context, link, topics, Maps.uniqueIndex(groups, GroupResponse.Listed::group));
    }

    /** With its offsets in the topics of the link. Those from before an adopted topic became a copy are not its own. */
    OffsetPlan.Local local(String group) {
        Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
        Set<TopicPartition> own = new HashSet<>();
        GroupResponse.Listed here = listed.get(group);
        var fetch = new GroupRequest.FetchOffsets(group, Optional.empty(), -1, Optional.empty());
        for (CommittedOffset one : context.groups().ask(fetch).offsets()) {
            TopicPartition partition = one.offset().partition();
            if (topics.containsKey(partition.topicId())) {
                offsets.put(partition, one);
                if (!one.offset().isCopied() && one.committedAtMs() >= sinceMs(one)) {
                    own.add(partition);
                }
            }
        }
        return new OffsetPlan.Local(group, offsets, own, here != null && here.state() != GroupState.EMPTY);
    }

    private long sinceMs(CommittedOffset committed) {
        return topic(committed.offset().partition()).row().getSinceMs();
    }

    static boolean isPromoted(Optional<MovedGroupRow> owner) {
        return owner.isPresent() && owner.get().getReason() == MovedGroupRow.Reason.PROMOTED;
    }

    /** The row that the group is to have; empty if it belongs to the source. */
    Optional<MovedGroupRow> owner(OffsetPlan.Local here) {
        boolean isRehearsal =
                topics.values().stream().anyMatch(copy -> copy.row().getIsRehearsal());
        var stored = LinkRows.movedGroup(context.image(), link, here.group());
        return GroupRules.owner(stored, here, () -> hasHadMembers(here), isRehearsal);
    }

    /** Since the link has last set its offsets, or has adopted their topics. */
    private boolean hasHadMembers(OffsetPlan.Local here) {
        var times = here.offsets().values().stream().mapToLong(one -> Math.max(one.committedAtMs(), sinceMs(one)));
        var describe = new GroupRequest.DescribeGroup(here.group());
        GroupResponse.Listed known = listed.get(here.group()); // null if it was created since the list
        boolean wasJoined = known != null && !known.protocolType().isEmpty();
        return wasJoined
                && context.groups().ask(describe).emptySinceMs() > times.max().orElseThrow();
    }

    TopicCopy topic(TopicPartition partition) {
        return Objects.requireNonNull(topics.get(partition.topicId()));
    }

    /** Does not undo a promotion that came in between. */
    void store(String group, Optional<MovedGroupRow> row) {
        Optional<MovedGroupRow> before = LinkRows.movedGroup(context.image(), link, group);
        if (!before.equals(row) && !isPromoted(before)) {
            context.table().change((image, rows) -> {
                if (LinkRows.link(image, link).isPresent()
                        && LinkRows.movedGroup(image, link, group).equals(before)) {
                    String key = LinkRows.groupKey(link, group);
                    row.ifPresentOrElse(owned -> rows.put(key, owned.toBuilder()), () -> rows.remove(key));
                }
            });
        }
    }

    /** By topic. They show whether a promoted group has committed at the source again. */
    static Map<String, Long> checksums(Map<SourcePartition, SourceAdmin.CommittedOffset> offsets) {
        Map<String, Long> sums = new TreeMap<>();
        offsets.forEach((partition, committed) -> {
            var hasher = Hashing.sha256().newHasher().putInt(partition.number()).putLong(committed.offset());
            sums.merge(partition.topic(), hasher.hash().asLong(), (one, other) -> one ^ other);
        });
        return sums;
    }

    void commit(String group, List<NewOffset> offsets) {
        for (List<NewOffset> some : Lists.partition(offsets, OFFSETS_PER_COMMIT)) {
            var commit = new GroupRequest.CommitOffsets(group, "", -1, Optional.empty(), some, false);
            requireNoFault(context.groups().ask(commit).results());
        }
    }

    void delete(String group, List<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            var deletion = new GroupRequest.DeleteOffsets(group, partitions);
            requireNoFault(context.groups().ask(deletion).results());
        }
    }

    private static void requireNoFault(List<Optional<Fault>> results) {
        results.forEach(result -> result.ifPresent(fault -> {
            throw new ProblemException(fault, fault.title() + ".");
        }));
    }
}
