package io.jofka.node.broker.replica;

import io.jofka.node.broker.IsrProposals;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.PartitionImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Recovers replicas of this node that failed while the log directory still works. A failed replica leaves the in-sync
 * replicas, and so loses leadership, if another replica can take over. Its log is reopened after a pause that grows
 * with every failure. One thread calls {@link #check}.
 */
final class FailedReplicas implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(FailedReplicas.class.getName());
    private static final int CHECK_INTERVAL_MS = 500;
    private static final long MIN_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** Time after which an undecided proposal is sent to the controller again. */
    private static final long ASK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** A replica without a failure for this long has recovered: its next failure counts as the first one. */
    private static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final int self;
    private final LocalPartitions partitions;
    private final LogStore store;
    private final MetadataImages images;
    private final IsrProposals proposals;
    private final Repairs repairs;
    private final Clock clock;
    private final Map<TopicPartition, Failures> known = new HashMap<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("jofka-reopen").daemon(true).factory());

    /** Failure history of a replica. */
    private static final class Failures {
        long pauseNanos = MIN_BACKOFF_NANOS;
        long reopenNanos;
        long nextProposalNanos;
        long failedNanos;
        boolean awaitsReopen;
    }

    FailedReplicas(
            int self,
            LocalPartitions partitions,
            LogStore store,
            MetadataImages images,
            IsrProposals proposals,
            Repairs repairs,
            Clock clock) {
        this.repairs = repairs;
        this.self = self;
        this.partitions = partitions;
        this.store = store;
        this.images = images;
        this.proposals = proposals;
        this.clock = clock;
    }

    /** @param also runs after each check, on the same thread */
    void start(Runnable also) {
        var _ = thread.scheduleWithFixedDelay(
                () -> guarded(also), CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private void guarded(Runnable also) {
        try {
            check();
            also.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "Internal error while handling failed replicas; retrying", e);
        }
    }

    /** Proposes to remove failed replicas from the in-sync replicas, and reopens those whose pause is over. */
    void check() {
        Set<TopicPartition> failed = partitions.failed();
        if ((failed.isEmpty() && known.isEmpty()) || !store.offlineReason().isEmpty()) {
            // after a failed write only a restart shows what is on the disk; the controller fences the node
            return;
        }
        long now = clock.nanos();
        known.values().removeIf(one -> now - one.failedNanos > FORGET_NANOS);
        known.forEach((id, one) -> one.awaitsReopen &= failed.contains(id));
        for (TopicPartition id : failed) {
            check(id, known.computeIfAbsent(id, _ -> new Failures()), now);
        }
    }

    private void check(TopicPartition id, Failures one, long now) {
        one.failedNanos = now;
        if (!one.awaitsReopen) {
            one.awaitsReopen = true;
            one.nextProposalNanos = now;
            one.reopenNanos = now + one.pauseNanos;
            one.pauseNanos = Math.min(MAX_BACKOFF_NANOS, 2 * one.pauseNanos);
        }
        if (now - one.nextProposalNanos >= 0) {
            one.nextProposalNanos = now + ASK_AGAIN_NANOS;
            resign(id);
        }
        if (now - one.reopenNanos >= 0 || mayBeTruncated(id)) {
            one.awaitsReopen = false;
            partitions.reopen(id);
        }
    }

    /** A damaged follower is reopened before its pause ends if it can no longer be elected and there is a leader. */
    private boolean mayBeTruncated(TopicPartition id) {
        return images.current()
                        .partition(id)
                        .filter(image -> image.leader() >= 0 && !image.isElectable(self))
                        .isPresent()
                && partitions.isDamaged(id);
    }

    private void resign(TopicPartition id) {
        Optional<PartitionImage> image = images.current().partition(id);
        if (image.isEmpty()) {
            return;
        }
        PartitionImage is = image.get();
        List<Integer> others = is.isr().stream().filter(node -> node != self).toList();
        boolean isElectionCandidate =
                is.isr().contains(self) || (is.eligible().contains(self) && partitions.isDamaged(id));
        // the last in-sync replica gives up only if it lacks records that another replica has
        boolean replaceable = partitions.isDamaged(id) && (!is.eligible().isEmpty() || repairs.isLongerElsewhere(id));
        if (isElectionCandidate && (!others.isEmpty() || replaceable)) {
            // a rejection needs no handling: the next image shows the result, or the proposal is sent again
            proposals.propose(id, is.leaderEpoch(), is.partitionEpoch(), others, Map.of(), (certain, why) -> {});
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
