package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchHeader;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.storage.Log;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a partition has committed, and which of it may be gone. Checks its replicas against that. */
final class TierHistory {
    /** No record of the simulation takes more, even in a batch of its own. */
    private static final int MAX_RECORD_BYTES = 100;

    final int partition;
    final PlainLog log = new PlainLog();

    private final TierWorld tier;
    private final ReplicaWorld world;
    private final PlainLog beforeLoss = new PlainLog();
    private final Map<Integer, Leadership> leaders = new HashMap<>();
    /** Base offsets of batches whose marker an unclean election has removed: their outcome is unspecified. */
    private final Set<Long> undecided = new HashSet<>();

    private Optional<RemoteLog> pointer = Optional.empty();
    /** Records below have expired, or were deleted on request. */
    private long removable;
    /** No later leader may serve records below. */
    private long deleted;
    /** The largest size that a replica can have reached, including uncommitted and deleted records. */
    private long largestBytes;
    /** The epoch of the unclean election, or -1. */
    private int uncleanEpoch = -1;
    /** From an unclean election until its leader shows what is left. */
    private boolean lossUnknown;

    /** The batches are read early, because a leader can commit them and close its log in one step. */
    private static final class Leadership {
        final LeaderReplica leader;
        final Deque<PlainBatch> uncommitted = new ArrayDeque<>();
        PartitionOffsets seen = PartitionOffsets.UNKNOWN;

        Leadership(LeaderReplica leader) {
            this.leader = leader;
        }
    }

    TierHistory(TierWorld tier, int partition) {
        this.tier = tier;
        this.world = tier.world;
        this.partition = partition;
    }

    TopicPartition id() {
        return ReplicaController.id(partition);
    }

    PartitionImage state() {
        return world.controller.partition(partition);
    }

    Optional<RemoteLog> pointer() {
        return pointer;
    }

    long remoteEnd() {
        return pointer.isPresent() ? pointer.get().remoteEnd() : 0;
    }

    long removable() {
        return removable;
    }

    boolean hadUncleanElection() {
        return uncleanEpoch >= 0;
    }

    /** Whether the model describes the log of a leader in this epoch. */
    boolean covers(int epoch) {
        return lossUnknown ? epoch < uncleanEpoch : epoch >= uncleanEpoch;
    }

    PlainLog logOf(int epoch) {
        return covers(epoch) ? log : beforeLoss;
    }

    /** The decision is final once any leader has a marker, even before that is committed. */
    Optional<PlainBatch> markerOf(PlainBatch data) {
        return log.markerOf(data)
                .or(() -> leaders.values().stream()
                        .flatMap(led -> led.uncommitted.stream())
                        .filter(batch -> batch.base() > data.base()
                                && batch.producer() == data.producer()
                                && batch.header().isControl())
                        .findFirst());
    }

    boolean isUndecided(PlainBatch batch) {
        return undecided.contains(batch.base());
    }

    AssertionError violation(String message) {
        return new AssertionError(message + "; at " + world.now / ReplicaWorld.MS + " ms, committed " + log.end()
                + ", removable " + removable + ", unclean epoch " + uncleanEpoch + ", " + pointer + ", " + state());
    }

    /** Called before a client asks to delete records. */
    void deleting(long before) {
        removable = Math.max(removable, before);
    }

    /** Called when a deletion is confirmed. Without tiering, only the in-sync replicas have taken part. */
    void deleted(long before) {
        if (!hadUncleanElection() && state().eligible().isEmpty()) {
            deleted = Math.max(deleted, before);
        }
    }

    // ---------------------------------------------------------------- the controller

    void committed(PartitionImage before, Optional<RemoteLog> next) {
        PartitionImage after = state();
        if (after.leader() >= 0 && !before.isElectable(after.leader())) {
            uncleanEpoch = after.leaderEpoch();
            lossUnknown = true;
            deleted = 0;
            long end = tier.node(after.leader()).logEnd(partition);
            tier.reachedIf(end >= 0 && end < remoteEnd(), TierPath.UNCLEAN_LEADER_BELOW_REMOTE_END);
        }
        if (!next.equals(pointer)) {
            pointer.ifPresent(previous -> checkSuccessor(previous, next));
            tier.reachedIf(pointer.isEmpty() && log.end() > 0, TierPath.TURNED_ON_LATE);
            pointer = next;
            next.ifPresent(remote -> checkStart(remote.logStart(), "I3 the pointer"));
            tier.objects.check(this);
        }
        if (!before.equals(after)) {
            checkElectable();
        }
    }

    private void checkSuccessor(RemoteLog previous, Optional<RemoteLog> next) {
        if (next.isEmpty() || !next.get().directory().equals(previous.directory())) {
            deleting(previous.remoteEnd());
            tier.reachedIf(previous.hasRecords(), TierPath.TURNED_OFF);
        } else if (next.get().remoteEnd() < previous.remoteEnd() || next.get().logStart() < previous.logStart()) {
            throw violation("I3 the pointer falls to " + next.get());
        }
    }

    /** Records below a log start must have been deleted on request, or be beyond a retention that the topic has had. */
    void checkStart(long start, String who) {
        if (start <= removable) {
            return;
        }
        if (start > log.end() && !hadUncleanElection()) {
            throw violation(who + " starts at " + start + ", beyond the committed records");
        }
        for (PlainBatch batch : log.from(removable)) {
            if (batch.base() >= start) {
                break;
            }
            if (tier.latestWallMs() - batch.header().maxTimestampMs() >= tier.shortestRetentionMs()) {
                tier.reachedIf(pointer.isPresent(), TierPath.EXPIRED_BY_TIME);
            } else if (largestBytes - log.bytesBelow(batch.end()) >= tier.smallestRetentionBytes()) {
                tier.reachedIf(pointer.isPresent(), TierPath.EXPIRED_BY_SIZE);
            } else {
                throw violation(who + " starts at " + start + ", but " + batch + " has not expired");
            }
        }
        removable = start;
    }

    // ---------------------------------------------------------------- replicas

    void stepped(ReplicaNode node, ReplicaBroker broker) {
        LeaderReplica leader = broker.leader(partition);
        Leadership led = leaders.get(node.id);
        if (leader != null && (led == null || !leader.equals(led.leader))) {
            led = new Leadership(leader);
            leaders.put(node.id, led);
        }
        if (led != null && !led.leader.offsets().equals(led.seen)) {
            checkLeader(node, led);
            led.seen = led.leader.offsets();
        }
        checkElectable(node);
    }

    private void checkLeader(ReplicaNode node, Leadership led) {
        LeaderReplica leader = led.leader;
        PartitionOffsets offsets = leader.offsets();
        boolean isCurrent = offsets.leaderEpoch() == state().leaderEpoch();
        if (lossUnknown && offsets.leaderEpoch() >= uncleanEpoch) {
            acceptLoss(node, leader.log());
        }
        if (!covers(offsets.leaderEpoch())) {
            return;
        }
        // a leader writes its queued appends in the step in which it resigns
        if (leader.offline() == null || leader.log().equals(node.log(partition))) {
            led.uncommitted.addAll(PlainBatch.local(
                    node, leader.log(), Math.max(log.end(), led.seen.logEndOffset()), offsets.logEndOffset()));
        }
        if (offsets.highWatermark() > log.end()) {
            led.uncommitted.removeIf(batch -> batch.end() <= log.end());
            led.uncommitted.stream()
                    .filter(batch -> batch.end() <= offsets.highWatermark())
                    .forEach(this::commit);
            checkElectable();
        }
        largestBytes = Math.max(
                largestBytes, log.bytesBelow(log.end()) + (offsets.logEndOffset() - log.end()) * MAX_RECORD_BYTES);
        if (isCurrent) {
            checkStart(offsets.logStartOffset(), "I3 the leader");
        }
        if (isCurrent && led.seen.equals(PartitionOffsets.UNKNOWN)) {
            checkContent(node, leader.log());
            if (offsets.logStartOffset() < deleted) {
                throw violation("I3 the leader has " + offsets + ", but records below " + deleted + " were deleted");
            }
        }
    }

    private void commit(PlainBatch batch) {
        if (batch.base() != log.end() && !hadUncleanElection()) {
            throw violation("I1 " + batch + " does not continue the log");
        }
        BatchHeader header = batch.header();
        if (header.hasProducerId() && !header.isControl()) {
            log.lastOf(batch.producer())
                    .filter(last -> last.base() >= removable && last.header().producerEpoch() == header.producerEpoch())
                    .filter(last -> last.header().lastSequence() + 1 != header.baseSequence())
                    .ifPresent(last -> {
                        throw violation("I5 " + batch + " was stored after " + last);
                    });
        }
        log.add(batch);
    }

    /** The log of an uncleanly elected leader is the truth from now on, but it must keep all remote records. */
    private void acceptLoss(ReplicaNode node, Log local) {
        long common = PlainBatch.local(node, local, 0, local.logEndOffset()).stream()
                .filter(batch -> !log.contains(batch))
                .mapToLong(PlainBatch::base)
                .findFirst()
                .orElse(local.logEndOffset());
        if (local.logEndOffset() < remoteEnd()
                || (common < remoteEnd() && pointer.orElseThrow().hasRecords())) {
            throw violation("I1 an unclean election has lost the remote records from " + common + " on");
        }
        log.from(0).forEach(beforeLoss::add);
        log.truncate(common);
        log.from(0).stream()
                .filter(batch -> batch.base() < remoteEnd() && log.isOpen(batch))
                .forEach(batch -> undecided.add(batch.base()));
        lossUnknown = false;
    }

    void checkContent(ReplicaNode node, Log local) {
        for (PlainBatch batch : PlainBatch.local(node, local, removable, local.logEndOffset())) {
            if (batch.base() < log.end() && !log.contains(batch)) {
                throw violation("I1 node " + node.id + " has " + batch + " instead of " + log.at(batch.base()));
            }
        }
    }

    private void checkElectable() {
        world.nodes.values().forEach(this::checkElectable);
    }

    private void checkElectable(ReplicaNode node) {
        Log local = node.log(partition);
        if (local == null || lossUnknown) {
            return;
        }
        long needed = Math.max(removable, remoteEnd());
        boolean isShort = local.logEndOffset() < log.end() && log.end() > needed;
        if ((isShort || local.logStartOffset() > needed) && state().isElectable(node.id)) {
            if (isShort) {
                throw violation("I1 electable node " + node.id + " ends at " + local.logEndOffset());
            }
            checkStart(local.logStartOffset(), "I1 electable node " + node.id);
        }
    }
}
