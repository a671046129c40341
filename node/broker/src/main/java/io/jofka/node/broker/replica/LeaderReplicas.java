package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.TieredLeader;
import io.jofka.node.common.EventSink;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.StorageFailure;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The partitions that this node leads. Thread-safe; opener threads do the work on files. */
final class LeaderReplicas {
    private static final Logger LOG = System.getLogger(LeaderReplicas.class.getName());

    private final LogStore store;
    private final LeaderOpener opener;
    private final Executor openers;
    private final FollowerReplicas followers;
    private final EventSink events;
    private final Consumer<Throwable> bugs;
    private final Map<TopicPartition, LedPartition> partitions = new ConcurrentHashMap<>();

    /** @param followers take over the unacknowledged appends of partitions that this node no longer leads */
    LeaderReplicas(
            LogStore store,
            LeaderOpener opener,
            Executor openers,
            FollowerReplicas followers,
            EventSink events,
            Consumer<Throwable> bugs) {
        this.store = store;
        this.opener = opener;
        this.openers = openers;
        this.followers = followers;
        this.events = events;
        this.bugs = bugs;
    }

    Collection<LedPartition> all() {
        return partitions.values();
    }

    @Nullable
    LedPartition get(TopicPartition partition) {
        return partitions.get(partition);
    }

    /** Replicas whose log is open. */
    List<LeaderReplica> open() {
        return partitions.values().stream()
                .map(LedPartition::leader)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the tiered partitions led here. Two elements are equal if they belong to the same leadership. */
    List<TieredLeader> tiered(ToLongFunction<TopicPartition> holds) {
        return open().stream()
                .filter(leader -> leader.offline() == null && leader.remote().isPresent())
                .<TieredLeader>map(leader -> new Tiered(leader, leader.offsets().leaderEpoch(), holds))
                .toList();
    }

    private record Tiered(LeaderReplica leader, int epoch, ToLongFunction<TopicPartition> holds)
            implements TieredLeader {
        @Override
        public long heldFrom() {
            return holds.applyAsLong(partition());
        }

        @Override
        public TopicPartition partition() {
            return leader.partition();
        }

        @Override
        public PartitionOffsets offsets() {
            PartitionOffsets at = leader.offsets();
            // until then, a transaction may seem ended by a marker that is not committed
            return leader.inherited().knowsHighWatermark(at)
                    ? at
                    : new PartitionOffsets(
                            at.logStartOffset(),
                            at.logStartOffset(),
                            at.highWatermark(),
                            at.logEndOffset(),
                            at.leaderEpoch());
        }

        @Override
        public Log log() {
            return leader.log();
        }

        @Override
        public TopicSettings topic() {
            return leader.settings().topic();
        }

        @Override
        public boolean isLeading() {
            return leader.offline() == null && offsets().leaderEpoch() == epoch;
        }
    }

    long offlineCount() {
        return partitions.values().stream().filter(LedPartition::isOffline).count();
    }

    /** Partitions that have failed and are not being closed. */
    Set<TopicPartition> failed() {
        return partitions.values().stream()
                .filter(partition -> partition.isOffline() && !partition.isClosed())
                .map(LedPartition::partition)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Leads the partition, or applies a newer image to it. */
    void lead(TopicPartition id, PartitionImage image, PartitionSettings settings, PreviousRole previous) {
        LedPartition here = partitions.get(id);
        if (here != null) {
            here.update(image, settings);
            return;
        }
        LedPartition added = new LedPartition(id, image, settings, previous);
        partitions.put(id, added);
        openers.execute(() -> open(added));
    }

    private void open(LedPartition added) {
        try {
            added.open(store, opener);
        } catch (StorageFailure e) {
            Fault fault = e.scope() == StorageFailure.Scope.FULL ? Fault.DISK_FULL : Fault.STORAGE_OFFLINE;
            added.failed(store, fault, "The partition's log cannot be opened: " + e.getMessage());
            LOG.log(Level.ERROR, "Partition " + added.partition() + " is offline: its log cannot be opened", e);
            events.publish(
                    "partition.offline",
                    "Partition " + added.partition() + " is offline: " + e.getMessage(),
                    Map.of("partition", added.partition().toString(), "reason", String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            added.failed(store, Fault.INTERNAL, "The partition's log could not be opened: " + e.getMessage());
            bugs.accept(e);
        }
    }

    /**
     * Closes the partition, then calls {@code closed}; only then may it be opened in another role.
     *
     * @param gone whether to delete the files; evaluated on an opener thread, after the log was closed
     */
    void release(LedPartition here, Fault fault, String detail, BooleanSupplier gone, Consumer<PreviousRole> closed) {
        TopicPartition id = here.partition();
        var _ = here.close(fault, detail)
                .whenCompleteAsync(
                        (v, e) -> {
                            if (gone.getAsBoolean()) {
                                removeFiles(id);
                            }
                            LeaderReplica leader = here.leader();
                            // before this node can follow: a follower that has truncated its log can no longer judge
                            // these appends
                            followers.expect(id, leader == null ? List.of() : leader.orphaned());
                            partitions.remove(id, here);
                            closed.accept(here.role());
                            followers.forgetExpected(id);
                        },
                        openers);
    }

    private void removeFiles(TopicPartition id) {
        try {
            store.remove(id);
        } catch (StorageFailure e) {
            LOG.log(Level.WARNING, "Deleting the files of " + id + " failed", e);
        }
    }

    /** Called when the topic was deleted. */
    void removed(TopicPartition id) {
        LedPartition here = partitions.remove(id);
        if (here != null) {
            openers.execute(() -> here.delete(() -> removeFiles(id)));
        }
    }

    /** Completes when every partition serves or is known to be unavailable. */
    CompletableFuture<Void> allOpened() {
        return CompletableFuture.allOf(
                partitions.values().stream().map(LedPartition::opened).toArray(CompletableFuture[]::new));
    }

    void failAll(Fault fault, String detail) {
        open().forEach(leader -> leader.fail(fault, detail));
    }

    /** Stops serving, then flushes and closes all logs. */
    CompletableFuture<Void> close() {
        return CompletableFuture.allOf(
                partitions.values().stream().map(this::close).toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> close(LedPartition partition) {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        openers.execute(() -> {
            var _ = partition
                    .close(Fault.SHUTTING_DOWN, "The node is shutting down.")
                    .whenComplete((v, e) -> closed.complete(null));
        });
        return closed;
    }
}
