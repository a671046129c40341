package io.jofka.node.links.sync;

import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.copy.OffsetPlan;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.machine.GroupRules;
import io.jofka.node.links.proto.MovedGroupRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.TopicCopy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Reads the groups of this cluster, and stores which of them it owns. Blocks.
 *
 * @param topics of the link, also the promoted ones
 * @param listed the groups of this cluster
 */
record GroupOwners(
        LinkContext context, String link, Map<UUID, TopicCopy> topics, Map<String, GroupResponse.Listed> listed) {
    static GroupOwners read(LinkContext context, String link) {
        return new GroupOwners(
                context,
                link,
                Maps.uniqueIndex(
                        LinkRows.withPromoted(context.image(), link),
                        copy -> copy.topic().id()),
                Maps.uniqueIndex(
                        context.groups().list(new GroupRequest.ListGroups(Set.of(), Set.of())),
                        GroupResponse.Listed::group));
    }

    /** With its offsets in the topics of the link. Those from before an adopted topic became a copy are not its own. */
    OffsetPlan.Local local(String group) {
        Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();
        Set<TopicPartition> own = new HashSet<>();
        GroupResponse.Listed here = listed.get(group);
        if (here != null) {
            for (CommittedOffset one : context.groups()
                    .ask(new GroupRequest.FetchOffsets(group, Optional.empty(), -1, Optional.empty()))
                    .offsets()) {
                TopicCopy copy = topics.get(one.offset().partition().topicId());
                if (copy != null) {
                    offsets.put(one.offset().partition(), one);
                    if (!one.offset().isCopied()
                            && one.committedAtMs() >= copy.row().getSinceMs()) {
                        own.add(one.offset().partition());
                    }
                }
            }
        }
        return new OffsetPlan.Local(group, offsets, own, here != null && here.state() != GroupState.EMPTY);
    }

    Optional<MovedGroupRow> stored(String group) {
        return LinkRows.movedGroup(context.image(), link, group);
    }

    /** The row that the group is to have; empty if it belongs to the source. */
    Optional<MovedGroupRow> owner(OffsetPlan.Local here) {
        boolean isRehearsal =
                topics.values().stream().anyMatch(copy -> copy.row().getIsRehearsal());
        return GroupRules.owner(stored(here.group()), here, () -> hasHadMembers(here), isRehearsal);
    }

    /** Since the link has last set its offsets, or has adopted their topics. */
    private boolean hasHadMembers(OffsetPlan.Local here) {
        long sinceMs = here.offsets().values().stream()
                .mapToLong(one -> Math.max(
                        one.committedAtMs(),
                        topic(one.offset().partition()).row().getSinceMs()))
                .max()
                .orElseThrow();
        return !Objects.requireNonNull(listed.get(here.group())).protocolType().isEmpty()
                && context.groups()
                                .ask(new GroupRequest.DescribeGroup(here.group()))
                                .emptySinceMs()
                        > sinceMs;
    }

    TopicCopy topic(TopicPartition partition) {
        return Objects.requireNonNull(topics.get(partition.topicId()));
    }

    /** Does not undo a promotion that came in between. */
    void store(String group, Optional<MovedGroupRow> row) {
        Optional<MovedGroupRow> before = stored(group);
        if (!before.equals(row)
                && before.filter(old -> old.getReason() == MovedGroupRow.Reason.PROMOTED)
                        .isEmpty()) {
            context.table().change((image, rows) -> {
                if (LinkRows.link(image, link).isPresent()
                        && LinkRows.movedGroup(image, link, group).equals(before)) {
                    String key = LinkRows.groupKey(link, group);
                    row.ifPresentOrElse(owned -> rows.put(key, owned), () -> rows.remove(key));
                }
            });
        }
    }

    /** By topic. They show whether a promoted group has committed at the source again. */
    static Map<String, Long> checksums(Map<SourcePartition, SourceAdmin.CommittedOffset> offsets) {
        Map<String, Long> sums = new TreeMap<>();
        offsets.forEach((partition, committed) -> sums.merge(
                partition.topic(),
                Hashing.sha256()
                        .newHasher()
                        .putInt(partition.number())
                        .putLong(committed.offset())
                        .hash()
                        .asLong(),
                (one, other) -> one ^ other));
        return sums;
    }
}
