package io.jofka.node.groups.copy;

import io.jofka.api.model.Finding;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Compares the offsets of one group with those of its source, in both directions. Pure.
 *
 * @param obsolete the partitions in which the source has no offset any more
 */
public record OffsetPlan(List<NewOffset> commits, List<TopicPartition> obsolete, List<Finding> findings) {
    /** Unchanged offsets are committed again, so that they do not expire. */
    private static final long RENEWAL_MS = TimeUnit.DAYS.toMillis(1);

    private static final int MAX_NAMES = 10;

    /** What the source may do to the group. */
    public enum Policy {
        /** The group belongs to the source. */
        FOLLOW,
        /** The group has run here, so nothing changes, and the source must not get ahead of it. */
        WATCH,
        /** The group is moved or restored. Only its own offsets stay. */
        REPLACE
    }

    /**
     * An offset of the source.
     *
     * @param here what to commit for it
     * @param isFinal otherwise it only fills a partition that has no offset
     * @param name of the partition
     */
    public record Wanted(NewOffset here, long atSource, boolean isFinal, String name) {}

    /**
     * The group in this cluster.
     *
     * @param offsets in the partitions that are compared
     * @param own the partitions whose offsets a client has committed
     */
    public record Local(
            String group, Map<TopicPartition, CommittedOffset> offsets, Set<TopicPartition> own, boolean hasMembers) {}

    public static OffsetPlan of(Policy policy, List<Wanted> source, Local local, long nowMs) {
        List<NewOffset> commits = new ArrayList<>();
        List<String> ahead = new ArrayList<>();
        for (Wanted wanted : source) {
            CommittedOffset here = local.offsets().get(wanted.here().partition());
            if (policy == Policy.WATCH || local.own().contains(wanted.here().partition())) {
                if (wanted.atSource() > (here == null ? 0 : here.offset().offset())) {
                    ahead.add(wanted.name());
                }
            } else if (here == null || (wanted.isFinal() && isDue(wanted.here(), here, policy, nowMs))) {
                commits.add(wanted.here());
            }
        }
        Set<TopicPartition> stays = new HashSet<>(local.own());
        source.forEach(one -> stays.add(one.here().partition()));
        List<TopicPartition> obsolete = local.offsets().keySet().stream()
                .filter(partition -> policy != Policy.WATCH && !stays.contains(partition))
                .toList();
        List<Finding> findings = new ArrayList<>();
        String group = local.group();
        if (!ahead.isEmpty()) {
            String names = ahead.stream().sorted().limit(MAX_NAMES).collect(Collectors.joining(", "));
            String message =
                    "Group " + group + " has committed offsets here, and later ones at the source, in " + names;
            String remedy =
                    "To take those of the source, stop it and delete it here. To keep them, delete the group at the source.";
            findings.add(Finding.error("group-runs-twice", group, message + ".", remedy));
        }
        if (local.hasMembers() && !(commits.isEmpty() && obsolete.isEmpty())) {
            String message = "The offsets of group " + group + " cannot be copied while it has members here.";
            findings.add(Finding.error("group-has-members", group, message, "Stop them."));
            return new OffsetPlan(List.of(), List.of(), findings);
        }
        return new OffsetPlan(commits, obsolete, findings);
    }

    private static boolean isDue(NewOffset wanted, CommittedOffset here, Policy policy, long nowMs) {
        return !wanted.equals(here.offset()) || (policy == Policy.FOLLOW && nowMs - here.committedAtMs() > RENEWAL_MS);
    }

    public boolean has(String code) {
        return findings.stream().anyMatch(finding -> finding.code().equals(code));
    }
}
