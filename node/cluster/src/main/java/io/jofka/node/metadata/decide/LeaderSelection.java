package io.jofka.node.metadata.decide;

import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Determines in-sync sets and leaders from the nodes that are alive: the rules that all decisions about partitions
 * share. A leader comes from the in-sync set or, if none of that set is alive, from the eligible replicas (KIP-966),
 * never from elsewhere. The last members of an in-sync set stay in it when they fail, since only they are known to have
 * all records. Pure, confined to one decision.
 */
final class LeaderSelection {
    private final MetadataImage image;
    private final Map<Integer, NodeImage> changedNodes;
    private final WeakestSettings settings;

    /** @param changedNodes nodes as they will be once the decision is committed */
    LeaderSelection(MetadataImage image, Map<Integer, NodeImage> changedNodes) {
        this.image = image;
        this.changedNodes = changedNodes;
        this.settings = new WeakestSettings(image);
    }

    boolean isAlive(int node) {
        return node(node).filter(n -> n.broker() && !n.fenced()).isPresent();
    }

    boolean mayLead(int node) {
        return node(node).filter(NodeImage::isUsable).isPresent();
    }

    private Optional<NodeImage> node(int id) {
        NodeImage changed = changedNodes.get(id);
        return changed == null ? image.node(id) : Optional.of(changed);
    }

    boolean forced(TopicImage topic) {
        return settings.forced(topic);
    }

    /**
     * Whether the leader can commit records that only the in-sync set has. Counts as the leader does: it never requires
     * more replicas than the partition has, without those that are being added.
     */
    private boolean hasMinIsr(TopicImage topic, PartitionDraft draft) {
        int has = draft.replicas.size() - draft.adding.size();
        return draft.isr.size() >= Math.min(settings.minInsyncReplicas(topic), has);
    }

    /**
     * Replicas outside the in-sync set have all committed records only as long as nothing is committed without them.
     */
    private void clearStaleEligible(TopicImage topic, PartitionDraft draft) {
        if (!draft.eligible.isEmpty() && hasMinIsr(topic, draft)) {
            draft.eligible = List.of();
        }
    }

    /** The record that applies the decision about a partition; empty if nothing changes. */
    Optional<MetadataRecord> record(TopicImage topic, PartitionDraft draft) {
        clearStaleEligible(topic, draft);
        return draft.record(topic.id());
    }

    /** Removes dead nodes from the in-sync set, as long as a live one remains, and ensures a live leader. */
    void repair(TopicImage topic, PartitionDraft draft) {
        List<Integer> living = draft.isr.stream().filter(this::isAlive).toList();
        if (!living.isEmpty() && living.size() < draft.isr.size()) {
            draft.isr(living);
        }
        electLeader(topic, draft);
    }

    /**
     * Elects the leader; -1 if no replica is electable. A draining leader stays only if no other replica can take over.
     */
    void electLeader(TopicImage topic, PartitionDraft draft) {
        boolean leads = draft.isr.contains(draft.leader) && draft.replicas.contains(draft.leader);
        if (leads && mayLead(draft.leader)) {
            return;
        }
        Optional<Integer> next = first(draft.replicas, id -> draft.isr.contains(id) && mayLead(id));
        if (next.isEmpty() && leads && isAlive(draft.leader)) {
            return;
        }
        next = next.or(() -> first(draft.replicas, id -> draft.isr.contains(id) && isAlive(id)));
        if (next.isPresent()) {
            draft.leader = next.get();
            return;
        }
        clearStaleEligible(topic, draft);
        Optional<Integer> eligible = first(draft.replicas, id -> draft.eligible.contains(id) && isAlive(id));
        if (eligible.isPresent()) {
            // the dead in-sync replicas have all committed records, too, and become eligible in turn
            draft.isr(List.of(eligible.get()));
            draft.leader = eligible.get();
            completeReassignment(topic, draft);
        } else {
            draft.leader = -1;
        }
    }

    /**
     * Completes a move once all added replicas are in sync: drops the old replicas, and one of those that stay leads. An
     * old replica that is in sync stays for as long as the partition needs it for {@code min.insync.replicas}.
     */
    void completeReassignment(TopicImage topic, PartitionDraft draft) {
        List<Integer> staying = PartitionDraft.without(draft.isr, draft.removing);
        if ((draft.adding.isEmpty() && draft.removing.isEmpty())
                || !draft.isr.containsAll(draft.adding)
                || staying.isEmpty()) {
            return;
        }
        List<Integer> target = PartitionDraft.without(draft.replicas, draft.removing);
        if (staying.size() < draft.isr.size()
                && staying.size() < Math.min(settings.minInsyncReplicas(topic), target.size())) {
            return;
        }
        draft.replicas = target;
        draft.isr = staying;
        draft.eligible = PartitionDraft.without(draft.eligible, draft.removing);
        draft.adding = List.of();
        draft.removing = List.of();
        electLeader(topic, draft);
    }

    private static Optional<Integer> first(List<Integer> replicas, IntPredicate test) {
        for (int id : replicas) {
            if (test.test(id)) {
                return Optional.of(id);
            }
        }
        return Optional.empty();
    }

    /** Repairs all partitions that have a replica on the node, up to {@code max} changes. */
    List<MetadataRecord> repairPartitionsOn(int node, int max) {
        return changePartitionsOn(node, max, this::repair);
    }

    /** Applies a change to the partitions with a replica on the node; returns at most {@code max} records. */
    List<MetadataRecord> changePartitionsOn(int node, int max, BiConsumer<TopicImage, PartitionDraft> change) {
        return image.load(node).replicas() == 0
                ? List.of()
                : changeAll(partition -> partition.replicas().contains(node), max, change);
    }

    /**
     * After a change of {@code min.insync.replicas}, completes the moves that no longer have to wait, and drops eligible
     * replicas that may now miss committed records, up to {@code max} changes.
     */
    List<MetadataRecord> reviewMinIsr(int max) {
        return changeAll(
                partition -> !partition.eligible().isEmpty() || partition.isMoving(), max, this::completeReassignment);
    }

    private List<MetadataRecord> changeAll(
            Predicate<PartitionImage> wanted, int max, BiConsumer<TopicImage, PartitionDraft> change) {
        List<MetadataRecord> records = new ArrayList<>();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                if (wanted.test(partition) && records.size() < max) {
                    PartitionDraft draft = new PartitionDraft(partition);
                    change.accept(topic, draft);
                    record(topic, draft).ifPresent(records::add);
                }
            }
        }
        return records;
    }
}
