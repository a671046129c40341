package io.jofka.node.broker.replica;

import com.google.protobuf.UnsafeByteOperations;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.replica.proto.ReplicaPosition;
import io.jofka.node.broker.replica.proto.Restart;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.MetadataCommand.RemoteCommit;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.partition.LeaderMachine;
import io.jofka.node.partition.ProducerSnapshot;
import io.jofka.node.storage.Log.StateSnapshot;
import io.jofka.node.storage.StorageFailure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What a leader does besides uploads if its partition is tiered. Never blocks on the object store. Thread-safe. */
final class LeaderTier {
    private static final System.Logger LOG = System.getLogger(LeaderTier.class.getName());
    private static final long MAX_LOADING_NANOS = 5_000_000_000L;
    static final ProduceOutcome LOADING =
            new ProduceOutcome.Rejected(Fault.LEADER_NOT_AVAILABLE, "The new leader is loading its producer state.");

    private final LeaderReplica leader;
    private final LeaderReplica.Context context;

    /** The producer state at the remote end; null while that is 0. */
    private volatile @Nullable StateSnapshot base;

    private volatile long storedBaseOffset;
    private volatile boolean loading;
    private volatile boolean loadFailed;

    LeaderTier(LeaderReplica leader, LeaderReplica.Context context) {
        this.leader = leader;
        this.context = context;
    }

    /** Called by the partition's owner thread whenever the metadata of the remote log may have changed. */
    void applyRemotePointer(PartitionSettings settings, LeaderMachine<?> machine) {
        long remoteEnd = settings.remoteEnd();
        base = remoteEnd == 0 ? null : BaseSnapshots.at(remoteEnd, machine.producers());
        try {
            settings.remote()
                    .ifPresent(
                            remote -> leader.log().advanceStart(Math.min(remote.logStart(), machine.highWatermark())));
        } catch (StorageFailure e) {
            // short of file descriptors; retention still deletes the segments below the pointer's start
            if (e.scope() != StorageFailure.Scope.FULL) {
                throw e;
            }
        }
    }

    /** The start of the whole log. */
    long logStart() {
        long localStart = leader.localStart();
        return leader.settings().logStart(localStart);
    }

    /** Called during maintenance. */
    void applyLocalRetention(long nowMs) {
        if (loadFailed) {
            leader.remote().ifPresent(this::loadProducers);
        }
        StateSnapshot now = base;
        if (now != null && !isLoading()) {
            if (now.offset() != storedBaseOffset && BaseSnapshots.store(leader.log(), now)) {
                storedBaseOffset = now.offset();
            }
            leader.log().applyRetention(nowMs, now.offset());
        }
    }

    /** For a leader whose disk lacks the producers of remote records. Maintenance repeats it until it succeeds. */
    void loadProducers(RemoteLog remote) {
        boolean first = !loading;
        loading = true;
        loadFailed = false;
        var _ = context.remoteReads().producers(remote).whenComplete((found, failure) -> {
            if (failure == null) {
                leader.run(owner -> addProducers(owner, found));
                return;
            }
            loadFailed = true;
            LOG.log(
                    first ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                    "Partition {0} cannot load the producer state of its remote records: {1}",
                    leader.partition(),
                    failure.getMessage());
        });
    }

    private void addProducers(LeaderExecutor owner, Optional<StateSnapshot> found) {
        found.flatMap(s -> ProducerSnapshot.decode(
                                s.bytes(), s.offset(), context.config().maxProducers())
                        .map(state -> state.before(s.offset())))
                .ifPresent(owner.machine().producers()::addUnknown);

        owner.configure(leader.settings());
        storedBaseOffset = 0;
        loading = false;
    }

    /** Whether idempotent producers and restarting followers have to retry until {@link #loadProducers} has ended. */
    boolean isLoading() {
        return loading
                && leader.remote().isPresent()
                && context.clock().nanos() - leader.startNanos() < MAX_LOADING_NANOS;
    }

    /** Raises the log start in the pointer, and then on the replicas. */
    CompletableFuture<Outcome<Long>> deleteRecords(RemoteLog remote, long beforeOffset, long deadlineNanos) {
        PartitionOffsets offsets = leader.offsets();
        long to = beforeOffset == -1 ? offsets.highWatermark() : beforeOffset;
        if (to > offsets.highWatermark()) {
            return CompletableFuture.completedFuture(Outcome.rejected(
                    Fault.OFFSET_OUT_OF_RANGE,
                    "Records before " + to + " cannot be deleted: the high watermark is " + offsets.highWatermark()
                            + "."));
        }
        if (to <= remote.logStart() || leader.offline() != null) {
            return leader.deleteOnReplicas(to, deadlineNanos);
        }
        return context.remoteCommits()
                .commit(List.of(RemoteCommit.start(leader.partition(), offsets.leaderEpoch(), remote.directory(), to)))
                .thenComposeAsync(
                        outcomes -> outcomes.getFirst() instanceof Outcome.Rejected<Long> rejected
                                ? CompletableFuture.completedFuture(retriable(rejected))
                                : leader.deleteOnReplicas(to, deadlineNanos),
                        context.limits().handOver());
    }

    /** A failed precondition means that this leader's image is stale. */
    private static Outcome<Long> retriable(Outcome.Rejected<Long> rejected) {
        return rejected.fault() == Fault.PRECONDITION_FAILED
                ? Outcome.rejected(Fault.LEADER_NOT_AVAILABLE, rejected.detail())
                : rejected;
    }

    /** Where a follower has to restart with an empty log; null if it continues its own. */
    @Nullable
    Restart restartOf(ReplicaPosition follower) {
        long localStart = leader.localStart();
        StateSnapshot now = base;
        RemoteLog remote = leader.remote().orElse(null);
        if (now == null || remote == null || localStart > now.offset()) {
            return null;
        }
        boolean restarts = follower.getLastEpoch() < 0
                ? follower.getOffset() < now.offset()
                : follower.getOffset() < localStart || mayDivergeBelow(localStart, follower, remote);
        return restarts
                ? Restart.newBuilder()
                        .setOffset(now.offset())
                        .setProducers(UnsafeByteOperations.unsafeWrap(now.bytes()))
                        .build()
                : null;
    }

    /** This log has no epochs below its start, so only the pointer can confirm a follower whose last epoch ends there. */
    private boolean mayDivergeBelow(long localStart, ReplicaPosition follower, RemoteLog remote) {
        int epoch = follower.getLastEpoch();
        if (localStart <= remote.logStart()
                || epoch == follower.getLeaderEpoch()
                || leader.log().endOffsetFor(epoch).endOffset() > localStart) {
            return false;
        }
        int remoteEpoch = remote.manifest().lastEpoch();
        // a longer log of a later epoch is truncated first, unless it has records that this one has lost
        return epoch < remoteEpoch || (epoch > remoteEpoch && follower.getOffset() == localStart);
    }
}
