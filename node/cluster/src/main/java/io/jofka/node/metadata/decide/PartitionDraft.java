package io.jofka.node.metadata.decide;

import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.MetadataRecord.PartitionChange;
import io.jofka.node.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;

/** A partition while a decision changes it, and the record that applies the decision. Confined to one decision. */
final class PartitionDraft {
    private final PartitionImage old;
    List<Integer> replicas;
    List<Integer> isr;
    List<Integer> eligible;
    List<Integer> adding;
    List<Integer> removing;
    int leader;
    private boolean newEpoch;
    private boolean confirmed;

    PartitionDraft(PartitionImage old) {
        this.old = old;
        this.replicas = old.replicas();
        this.isr = old.isr();
        this.eligible = old.eligible();
        this.adding = old.adding();
        this.removing = old.removing();
        this.leader = old.leader();
    }

    PartitionImage old() {
        return old;
    }

    /** Keeps the leader and starts a new epoch. */
    void sameLeaderNewEpoch() {
        newEpoch = true;
    }

    /** Keeps the in-sync set and raises the partition epoch. */
    void confirmIsr() {
        confirmed = true;
    }

    /**
     * Sets the in-sync set. Replicas that leave it have all records committed so far, and become eligible (KIP-966).
     */
    void isr(List<Integer> next) {
        Set<Integer> left = new LinkedHashSet<>(eligible);
        left.addAll(isr);
        next.forEach(left::remove);
        eligible = List.copyOf(left);
        isr = List.copyOf(next);
    }

    static List<Integer> without(List<Integer> from, List<Integer> what) {
        List<Integer> left = new ArrayList<>(from);
        left.removeAll(what);
        return List.copyOf(left);
    }

    /** The record; empty if the decision changes nothing. */
    Optional<MetadataRecord> record(UUID topicId) {
        // a fetch in progress from a removed replica must not count for it if it is added again
        boolean leaderLeaves = leader >= 0 && !replicas.containsAll(old.replicas());
        boolean newLeader = newEpoch || leaderLeaves || leader != old.leader();
        PartitionChange change = new PartitionChange(
                topicId,
                old.partition(),
                changed(old.replicas(), replicas),
                confirmed ? Optional.of(isr) : changed(old.isr(), isr),
                changed(old.eligible(), eligible),
                newLeader ? OptionalInt.of(leader) : OptionalInt.empty(),
                changed(old.adding(), adding),
                changed(old.removing(), removing));
        boolean nothing = !newLeader
                && change.replicas().isEmpty()
                && change.isr().isEmpty()
                && change.eligible().isEmpty()
                && change.adding().isEmpty()
                && change.removing().isEmpty();
        return nothing ? Optional.empty() : Optional.of(change);
    }

    private static Optional<List<Integer>> changed(List<Integer> before, List<Integer> after) {
        return before.equals(after) ? Optional.empty() : Optional.of(after);
    }
}
