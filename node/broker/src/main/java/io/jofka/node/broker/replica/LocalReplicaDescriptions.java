package io.jofka.node.broker.replica;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.broker.replica.PartitionLookup.Found;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.StorageFailure;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Describes the partitions on this node. Thread-safe. */
record LocalReplicaDescriptions(
        PartitionLookup partitions,
        LeaderReplicas leaders,
        FollowerReplicas followers,
        LogStore store,
        Clock clock,
        ToLongFunction<TopicPartition> heldFrom)
        implements ReplicaDescriptions {
    private static final int ASK_TIMEOUT_MS = 5_000;

    @Override
    public Optional<Replica> replica(TopicPartition partition) {
        return Optional.ofNullable(leaders.get(partition))
                .map(this::describe)
                .or(() -> Optional.ofNullable(followers.get(partition)).map(LocalReplicaDescriptions::describe));
    }

    @Override
    public List<Replica> replicas() {
        return Stream.concat(
                        leaders.all().stream().map(this::describe),
                        followers.all().stream().map(LocalReplicaDescriptions::describe))
                .sorted(Comparator.comparing((Replica r) -> r.partition().topicId())
                        .thenComparingInt(r -> r.partition().partition()))
                .toList();
    }

    private Replica describe(LedPartition led) {
        return switch (led.found()) {
            case Found.Here h -> describe(h.leader());
            case Found.Opening o -> notServing(led.partition(), "The partition is being opened.");
            case Found.NotHere n -> notServing(led.partition(), n.detail());
        };
    }

    private static Replica describe(FollowerReplica follower) {
        Log log = follower.log();
        if (log == null || !follower.offlineReason().isEmpty()) {
            return notServing(
                    follower.partition(),
                    follower.offlineReason().isEmpty() ? "The replica is being opened." : follower.offlineReason());
        }
        try {
            long highWatermark = follower.highWatermark();
            return new Replica(
                    follower.partition(),
                    new PartitionOffsets(
                            logStart(follower, log),
                            highWatermark,
                            highWatermark,
                            log.logEndOffset(),
                            follower.leaderEpoch()),
                    log.flushedOffset(),
                    log.sizeBytes(),
                    log.segments(),
                    "");
        } catch (StorageFailure e) {
            return notServing(follower.partition(), String.valueOf(e.getMessage()));
        }
    }

    private static Replica describe(LeaderReplica leader) {
        LeaderReplica.Offline why = leader.offline();
        String reason = why == null ? "" : why.detail();
        try {
            Log log = leader.log();
            return new Replica(
                    leader.partition(), leader.offsets(), log.flushedOffset(), log.sizeBytes(), log.segments(), reason);
        } catch (StorageFailure e) {
            return notServing(leader.partition(), reason.isEmpty() ? String.valueOf(e.getMessage()) : reason);
        }
    }

    /** A follower may have restarted beyond the remote end of its own image. */
    private static long logStart(FollowerReplica follower, Log log) {
        return follower.followerLog()
                .settings()
                .remote()
                .filter(RemoteLog::hasRecords)
                .map(RemoteLog::logStart)
                .orElseGet(log::logStartOffset);
    }

    private static Replica notServing(TopicPartition partition, String reason) {
        return new Replica(partition, PartitionOffsets.UNKNOWN, -1, 0, List.of(), reason);
    }

    @Override
    public List<LogDirectory> directories() {
        String reason = store.offlineReason();
        long total = 0;
        long usable = 0;
        try {
            total = store.totalBytes();
            usable = store.usableBytes();
        } catch (StorageFailure e) {
            reason = reason.isEmpty() ? String.valueOf(e.getMessage()) : reason;
        }
        return List.of(new LogDirectory(store.path(), reason.isEmpty(), reason, total, usable));
    }

    @Override
    public List<ProducerEntry> producers(TopicPartition partition) {
        if (!(partitions.find(partition) instanceof Found.Here here)) {
            FollowerReplica follower = followers.get(partition);
            return follower == null
                    ? List.of()
                    : describeProducers(follower.followerLog().producers());
        }
        try {
            return here.leader()
                    .query(owner ->
                            describeProducers(owner.machine().producers().entries()))
                    .get(ASK_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        } catch (ExecutionException | TimeoutException e) {
            return List.of();
        }
    }

    @Override
    public List<Optional<LeaderDescription>> describeLeaders(List<TopicPartition> asked) {
        return asked.stream().map(this::describeLeaders).toList();
    }

    private Optional<LeaderDescription> describeLeaders(TopicPartition partition) {
        if (!(partitions.find(partition) instanceof Found.Here here)) {
            return Optional.empty();
        }
        LeaderReplica leader = here.leader();
        LeaderReplica.Offline why = leader.offline();
        long size;
        try {
            size = leader.log().sizeBytes();
        } catch (StorageFailure e) {
            size = 0;
        }
        long compacted = leader.log().integrity().compactedTo();
        return Optional.of(new LeaderDescription(
                leader.offsets(),
                size,
                why == null ? "" : why.detail(),
                leader.followers().all(clock.nanos()),
                Math.max(leader.localStart(), leader.offsets().logStartOffset()),
                compacted == 0 ? 0 : Math.min(compacted, heldFrom.applyAsLong(partition))));
    }

    @Override
    public CompletableFuture<Optional<LogEnd>> logEnd(int node, TopicPartition partition) {
        return CompletableFuture.completedFuture(logEnd(partition));
    }

    private Optional<LogEnd> logEnd(TopicPartition partition) {
        try {
            if (partitions.find(partition) instanceof Found.Here here) {
                Log log = here.leader().log();
                return Optional.of(new LogEnd(
                        here.leader().offsets().logStartOffset(),
                        log.logEndOffset(),
                        log.latestEpoch(),
                        here.leader().offsets().highWatermark()));
            }
            FollowerReplica follower = followers.get(partition);
            Log log = follower == null || !follower.offlineReason().isEmpty() ? null : follower.log();
            return follower == null || log == null
                    ? Optional.empty()
                    : Optional.of(new LogEnd(
                            logStart(follower, log),
                            log.logEndOffset(),
                            log.latestEpoch(),
                            follower.highWatermark(),
                            follower.followerLog().producers().stream()
                                    .mapToLong(producer -> producer.openTransactionStart())
                                    .filter(start -> start >= 0)
                                    .reduce(log.logEndOffset(), Math::min)));
        } catch (StorageFailure e) {
            return Optional.empty();
        }
    }

    private static List<ProducerEntry> describeProducers(Collection<io.jofka.node.partition.ProducerEntry> producers) {
        return producers.stream()
                .map(e -> new ProducerEntry(
                        e.producerId(),
                        e.epoch(),
                        e.lastSequence(),
                        e.lastTimestampMs(),
                        e.openTransactionStart(),
                        e.coordinatorEpoch()))
                .sorted(Comparator.comparingLong(ProducerEntry::producerId))
                .toList();
    }
}
