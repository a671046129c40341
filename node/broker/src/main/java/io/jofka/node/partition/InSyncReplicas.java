package io.jofka.node.partition;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The in-sync replicas and the known log end of each follower. Owned by the leader machine; a partition with one
 * replica allocates no map.
 *
 * <p>A proposed set that is not decided yet counts together with the committed one (KIP-497): the controller may
 * already have committed it and may elect one of its members.
 */
final class InSyncReplicas {
    /** Minimum pause after a rejected proposal. */
    private static final long BACKOFF_NANOS = 500_000_000L;

    private static final long RECENT_FETCH_NANOS = 1_000_000_000L;

    private final int self;
    private CommittedReplicas committed;
    /** Replicas proposed since the last commit; the controller may have committed them. */
    private Set<Integer> proposed;

    private boolean proposalInFlight;
    /**
     * Whether the outcome of a proposal is unknown: then no proposed replica may be forgotten until the next commit.
     */
    private boolean uncertain;

    private boolean backingOff;
    private long backoffEndNanos;
    private Map<Integer, Follower> followers = Map.of();

    /** Progress of a follower, from its fetches in this leader epoch. */
    private static final class Follower {
        /** Incarnation of the node that fetched; null before the first fetch. */
        @Nullable
        UUID incarnation;

        long start;
        long end;
        long fetchedNanos;
        long leaderEndThen = Long.MAX_VALUE;
        long caughtUpNanos;
        /** Whether its last fetch lacked only what was appended a moment ago. */
        boolean isAtEnd;

        Follower(long nowNanos) {
            this.fetchedNanos = nowNanos;
            this.caughtUpNanos = nowNanos;
        }
    }

    /** @param undecided replicas proposed in this partition epoch before; the controller may still commit them */
    InSyncReplicas(int self, CommittedReplicas committed, Set<Integer> undecided) {
        this.self = self;
        this.committed = committed;
        this.proposed = undecided;
        this.uncertain = !undecided.isEmpty();
    }

    Set<Integer> proposed() {
        return proposed;
    }

    private Set<Integer> isr() {
        return committed.isr();
    }

    boolean isFollower(int node) {
        return node != self && committed.replicas().contains(node);
    }

    int partitionEpoch() {
        return committed.partitionEpoch();
    }

    /**
     * As in Kafka, a follower has caught up if it has everything that the leader had at this fetch or at the one
     * before. A restarted node may have lost records, so the progress of its earlier incarnation is forgotten
     * (KIP-903).
     */
    void fetched(int node, UUID incarnation, long start, long end, long leaderEnd, long nowNanos) {
        Follower follower = follower(node, nowNanos);
        if (follower.incarnation != null && !follower.incarnation.equals(incarnation)) {
            followers.remove(node);
            follower = follower(node, nowNanos);
        }
        follower.incarnation = incarnation;
        if (end >= leaderEnd) {
            follower.caughtUpNanos = nowNanos;
        } else if (end >= follower.leaderEndThen) {
            follower.caughtUpNanos = Math.max(follower.caughtUpNanos, follower.fetchedNanos);
        }
        follower.isAtEnd = end >= leaderEnd
                || (end >= follower.leaderEndThen && nowNanos - follower.fetchedNanos <= RECENT_FETCH_NANOS);
        follower.start = Math.max(follower.start, start);
        follower.end = Math.max(follower.end, end);
        follower.leaderEndThen = leaderEnd;
        follower.fetchedNanos = nowNanos;
    }

    private Follower follower(int node, long nowNanos) {
        if (followers.isEmpty()) {
            followers = new HashMap<>();
        }
        return followers.computeIfAbsent(node, n -> new Follower(nowNanos));
    }

    /**
     * The larger set to propose if the node has everything below {@code needed}. With too few replicas in sync, the high watermark stands
     * still while records with {@code acks=1} pile up behind it, so the node must then have reached the end of the log.
     */
    Optional<Set<Integer>> maybeExpand(int node, long end, long needed, int minInsyncReplicas, long nowNanos) {
        Follower follower = follower(node, nowNanos);
        boolean isBehind = end < needed || (!follower.isAtEnd && !meetsMinIsr(minInsyncReplicas));
        if (isr().contains(node) || isBehind || !mayPropose(nowNanos)) {
            return Optional.empty();
        }
        Set<Integer> larger = new HashSet<>(isr());
        larger.add(node);
        return Optional.of(propose(larger));
    }

    /**
     * The smaller set to propose if a follower has not caught up for {@code lagNanos}. While the outcome of a proposal
     * is unknown, a set is proposed in any case: its decision brings or reveals a newer partition epoch and so resolves
     * the uncertainty. Otherwise the high watermark could wait for a dead follower.
     */
    Optional<Set<Integer>> maybeShrink(long requiredStart, long leaderEnd, long nowNanos, long lagNanos) {
        if ((isr().size() == 1 && !uncertain) || !mayPropose(nowNanos)) {
            return Optional.empty();
        }
        Set<Integer> smaller = new HashSet<>();
        for (int node : isr()) {
            if (node == self) {
                smaller.add(node);
            } else {
                Follower follower = follower(node, nowNanos);
                boolean complete = follower.end == leaderEnd && follower.start >= requiredStart;
                if (complete || nowNanos - follower.caughtUpNanos <= lagNanos) {
                    smaller.add(node);
                }
            }
        }
        return smaller.size() == isr().size() && !uncertain ? Optional.empty() : Optional.of(propose(smaller));
    }

    private boolean mayPropose(long nowNanos) {
        if (backingOff && nowNanos - backoffEndNanos >= 0) {
            backingOff = false;
        }
        return !proposalInFlight && !backingOff;
    }

    private Set<Integer> propose(Set<Integer> set) {
        proposalInFlight = true;
        Set<Integer> all = new HashSet<>(proposed);
        all.addAll(set);
        proposed = Set.copyOf(all);
        return Set.copyOf(set);
    }

    /** Called when a proposal was rejected or, if not {@code certain}, when its outcome is unknown. */
    void rejected(int ofPartitionEpoch, boolean certain, long nowNanos) {
        if (ofPartitionEpoch == partitionEpoch() && proposalInFlight) {
            proposalInFlight = false;
            backingOff = true;
            backoffEndNanos = nowNanos + BACKOFF_NANOS;
            uncertain |= !certain;
            if (!uncertain) {
                proposed = Set.of();
            }
        }
    }

    /** Forgets the progress of followers, which counts for one leader epoch only. */
    void forgetAcknowledgements() {
        followers = Map.of();
    }

    /** Applies committed replicas; returns false if they are not newer. */
    boolean committed(CommittedReplicas next) {
        if (next.partitionEpoch() <= partitionEpoch()) {
            return false;
        }
        committed = next;
        proposed = Set.of();
        proposalInFlight = false;
        uncertain = false;
        if (!followers.isEmpty()) {
            followers.keySet().retainAll(next.replicas());
        }
        return true;
    }

    /**
     * Whether enough replicas are in sync. Like Kafka 4's effectiveMinIsr (KIP-966), this never requires more replicas
     * than the partition has. Unlike there, replicas that a reassignment adds do not count, so that the partition stays
     * writable meanwhile. The controller counts the same way when it elects a leader that is not in sync.
     */
    boolean meetsMinIsr(int minInsyncReplicas) {
        int has = committed.replicas().size() - committed.adding().size();
        return isr().size() >= Math.min(minInsyncReplicas, has);
    }

    int size() {
        return isr().size();
    }

    /** Whether all other replicas that are in sync, or proposed to be, have fetched in this leader epoch. */
    boolean haveAllFetched() {
        return Stream.concat(isr().stream(), proposed.stream()).allMatch(node -> {
            Follower follower = followers.get(node);
            return node == self || (follower != null && follower.incarnation != null);
        });
    }

    /**
     * The offset below which every in-sync replica has everything; {@code own} is the offset that counts on this node.
     */
    long commonEnd(long own) {
        if (proposed.isEmpty() && isr().size() == 1 && isr().contains(self)) {
            return own;
        }
        return Math.min(commonEnd(own, isr()), commonEnd(own, proposed));
    }

    /** The offset below which no replica that is in sync, or proposed to be, has records. */
    long commonStart(long own) {
        return Stream.concat(isr().stream(), proposed.stream())
                .filter(node -> node != self)
                .map(followers::get)
                .mapToLong(follower -> follower == null ? 0 : follower.start)
                .reduce(own, Math::min);
    }

    private long commonEnd(long own, Set<Integer> nodes) {
        long end = own;
        for (int node : nodes) {
            if (node != self) {
                Follower follower = followers.get(node);
                end = Math.min(end, follower == null ? 0 : follower.end);
            }
        }
        return end;
    }
}
