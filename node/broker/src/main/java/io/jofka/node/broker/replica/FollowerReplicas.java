package io.jofka.node.broker.replica;

import io.jofka.node.common.EventSink;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.storage.StorageFailure;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The replicas on this node that follow a leader. Thread-safe; opener threads do the work on files. */
final class FollowerReplicas {
    private static final System.Logger LOG = System.getLogger(FollowerReplicas.class.getName());

    private final LogStore store;
    private final LeaderOpener opener;
    private final Executor openers;
    private final EventSink events;
    private final Consumer<Throwable> bugs;
    private final Map<TopicPartition, FollowerReplica> replicas = new ConcurrentHashMap<>();
    private final Map<TopicPartition, List<OrphanedAppend>> expected = new ConcurrentHashMap<>();
    /** Replicas that took over unacknowledged appends, for which callers may still wait. */
    private final Set<FollowerReplica> withOrphans = ConcurrentHashMap.newKeySet();

    private volatile IntConsumer moreToFetch = _ -> {};

    FollowerReplicas(
            LogStore store, LeaderOpener opener, Executor openers, EventSink events, Consumer<Throwable> bugs) {
        this.store = store;
        this.opener = opener;
        this.openers = openers;
        this.events = events;
        this.bugs = bugs;
    }

    /** Sets the listener. Called with the id of a leader that may have more to fetch. */
    void onMoreToFetch(IntConsumer listener) {
        moreToFetch = listener;
    }

    Collection<FollowerReplica> all() {
        return replicas.values();
    }

    @Nullable
    FollowerReplica get(TopicPartition partition) {
        return replicas.get(partition);
    }

    /** Replicas that have failed and are not being closed. */
    Set<TopicPartition> failed() {
        return replicas.values().stream()
                .filter(replica -> !replica.offlineReason().isEmpty() && !replica.isLeaving())
                .map(FollowerReplica::partition)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Follows the leader that the image names. */
    void follow(TopicPartition partition, PartitionImage image, PartitionSettings settings) {
        FollowerReplica here = replicas.get(partition);
        if (here != null) {
            if (here.update(image, settings)) {
                moreToFetch.accept(image.leader());
            }
            return;
        }
        FollowerReplica added = new FollowerReplica(partition, image, settings, opener);
        List<OrphanedAppend> appends = expected.get(partition);
        if (appends != null) {
            added.adopt(appends);
            withOrphans.add(added);
            expected.remove(partition);
        }
        replicas.put(partition, added);
        openers.execute(() -> {
            work(added, () -> added.open(store));
            moreToFetch.accept(added.leader());
        });
    }

    /** Keeps unacknowledged appends for the follower that is created next. */
    void expect(TopicPartition partition, List<OrphanedAppend> appends) {
        if (!appends.isEmpty()) {
            expected.put(partition, appends);
        }
    }

    /** Called if no follower was created: the outcome of the appends stays unknown. */
    void forgetExpected(TopicPartition partition) {
        List<OrphanedAppend> left = expected.remove(partition);
        if (left != null) {
            left.forEach(OrphanedAppend::completeUnknown);
        }
    }

    /** Whether callers still wait for appends that this node wrote as leader. */
    boolean hasOrphanedAppends() {
        // checked in the order in which appends move, so that none is missed on its way
        return !expected.isEmpty() || withOrphans.stream().anyMatch(FollowerReplica::hasOrphanedAppends);
    }

    /** Answers orphaned appends whose deadline has passed; called by one thread. */
    void checkDeadlines(long nowNanos) {
        withOrphans.removeIf(replica -> {
            replica.checkDeadlines(nowNanos);
            return !replica.hasOrphanedAppends();
        });
    }

    private void work(FollowerReplica replica, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            failed(replica, e);
        }
    }

    /** Takes the replica offline after a storage failure or an internal error. */
    void failed(FollowerReplica replica, RuntimeException fault) {
        replica.fail(
                fault instanceof StorageFailure
                        ? "The replica is offline: " + fault.getMessage()
                        : "The replica stopped after an internal error: " + fault);
        if (!(fault instanceof StorageFailure)) {
            bugs.accept(fault);
        }
        LOG.log(System.Logger.Level.ERROR, "Replica " + replica.partition() + " is offline", fault);
        events.publish(
                "partition.offline",
                "The replica of " + replica.partition() + " on this node is offline: " + fault.getMessage(),
                Map.of("partition", replica.partition().toString(), "reason", String.valueOf(fault.getMessage())));
    }

    /**
     * Closes the replica, then calls {@code closed} with what it knew; only then may the partition be opened in
     * another role. Every image that arrives meanwhile calls this method again: the replica is closed once, and only
     * the {@code closed} of the first call runs, so that a log is never opened while it is being closed.
     *
     * @param gone whether to delete the files; evaluated on an opener thread, just before the log is closed
     * @return completes when the replica is closed
     */
    CompletableFuture<@Nullable Void> release(
            FollowerReplica replica, BooleanSupplier gone, Consumer<PreviousRole> closed) {
        if (replica.beginLeaving()) {
            openers.execute(() -> {
                work(replica, () -> {
                    if (gone.getAsBoolean()) {
                        replica.delete(store);
                    } else {
                        replica.close();
                    }
                });
                replicas.remove(replica.partition(), replica);
                replica.whenReleased().complete(null);
                closed.accept(replica.role());
            });
        }
        return replica.whenReleased();
    }

    /** Called when the topic was deleted. */
    void removed(TopicPartition partition) {
        FollowerReplica replica = replicas.get(partition);
        if (replica != null) {
            var _ = release(replica, () -> true, hw -> {});
        }
    }

    void failAll(String why) {
        replicas.values().forEach(replica -> replica.fail(why));
    }

    CompletableFuture<Void> close() {
        return CompletableFuture.allOf(replicas.values().stream()
                .map(replica -> release(replica, () -> false, hw -> {}))
                .toArray(CompletableFuture[]::new));
    }
}
