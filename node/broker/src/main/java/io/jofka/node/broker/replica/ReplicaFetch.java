package io.jofka.node.broker.replica;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.jofka.api.batch.BadBatch;
import io.jofka.node.broker.replica.proto.ReplicaFetchRequest;
import io.jofka.node.broker.replica.proto.ReplicaFetchResponse;
import io.jofka.node.broker.replica.proto.ReplicaFetchResult;
import io.jofka.node.broker.replica.proto.ReplicaPosition;
import io.jofka.node.common.ByteStrings;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.Log.StateSnapshot;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * One request of this node's followers to a leader, and the processing of its response. The caller decides when to send
 * it and how long to wait. Does not block; used once, by one thread.
 */
final class ReplicaFetch {
    private static final System.Logger LOG = System.getLogger(ReplicaFetch.class.getName());
    private static final int MAX_BYTES = 8 << 20;
    private static final int MAX_PARTITION_BYTES = 1 << 20;
    /**
     * Maximum wait while producers depend on truncated records: other replicas may follow the new leader a moment
     * later.
     */
    private static final int TRUNCATION_WAIT_MS = 10;

    private final FollowerReplicas followers;
    private final List<FetchedReplica> asked;
    private boolean appended;

    /**
     * @param arriving whether the replica is being moved here and is not in sync yet: its bytes count towards the
     *     throttle
     * @param servedNanos when the replica last received a batch
     */
    private record FetchedReplica(
            FollowerReplica replica, FollowerReplica.Position position, boolean arriving, long servedNanos) {}

    /**
     * @param succeeded whether the next request may follow without a pause
     * @param idle whether no partition has new records, and all followers know the high watermark
     * @param arrivedBytes bytes received for replicas that are being moved here
     * @param flushed completes when the appended records are as durable as the next request claims; never fails
     */
    record Result(boolean succeeded, boolean idle, long arrivedBytes, CompletableFuture<Void> flushed) {}

    private ReplicaFetch(FollowerReplicas followers, List<FetchedReplica> asked) {
        this.followers = followers;
        this.asked = asked;
    }

    /** Covers every follower of this leader that can append. */
    static ReplicaFetch with(int leader, FollowerReplicas followers) {
        return with(leader, followers, followers.all(), ReplicaThrottle.UNLIMITED, 0);
    }

    /**
     * Covers some of the followers, and only as many of the replicas being moved here as the throttle allows.
     *
     * @param some followers of other leaders are skipped
     * @param available bytes that the replicas being moved here may fetch; exceeded by at most one partition's share
     * @param turn increases from round to round, so that each of these replicas has its turn
     */
    static ReplicaFetch with(
            int leader, FollowerReplicas followers, Collection<FollowerReplica> some, long available, int turn) {
        List<FetchedReplica> asked = new ArrayList<>();
        List<FetchedReplica> arriving = new ArrayList<>();
        for (FollowerReplica replica : some) {
            if (replica.leader() == leader) {
                boolean arrives = replica.isBeingAdded();
                Optional<FollowerReplica.Position> position = replica.position();
                position.ifPresent(at -> (arrives ? arriving : asked)
                        .add(new FetchedReplica(replica, at, arrives, replica.servedNanos())));
            }
        }
        long left = available;
        for (int i = 0; i < arriving.size() && left > 0; i++) {
            asked.add(arriving.get(Math.floorMod(turn + i, arriving.size())));
            left -= MAX_PARTITION_BYTES;
        }
        // the leader fills its response in this order: the replica that has waited longest comes first
        asked.sort((one, other) -> Long.signum(one.servedNanos() - other.servedNanos()));
        return new ReplicaFetch(followers, asked);
    }

    boolean isEmpty() {
        return asked.isEmpty();
    }

    /** Whether any batches of the response were appended. */
    boolean hasAppended() {
        return appended;
    }

    /** Number of requested partitions. */
    int size() {
        return asked.size();
    }

    /** Returns a check that takes no lock: whether the records that this request acknowledges are flushed by now, where they must be. */
    BooleanSupplier flushCheck() {
        List<BooleanSupplier> checks = new ArrayList<>();
        for (FetchedReplica one : asked) {
            Log log = one.replica().followerLog().writable();
            if (log == null || one.replica().followerLog().needsFlush()) {
                checks.add(() ->
                        log != null && log.flushedOffset() >= one.position().offset());
            }
        }
        return () -> checks.stream().allMatch(BooleanSupplier::getAsBoolean);
    }

    /**
     * Starts missing flushes: the records that this request acknowledges must be as durable as the topic promises. They
     * may not be after a kill, or if the leader changed during a flush. Returns empty if no flush is missing; otherwise
     * the caller drops this request and creates a new one when the flushes are done.
     */
    Optional<CompletableFuture<Void>> startFlushes(FlushQueue flushQueue) {
        List<FetchedReplica> unflushed = asked.stream()
                .filter(one -> one.replica().followerLog().needsFlush())
                .toList();
        return unflushed.isEmpty() ? Optional.empty() : Optional.of(flush(unflushed, flushQueue));
    }

    /**
     * @param incarnation incarnation id of this node
     * @param waitMs how long the leader may wait for new data
     * @param hasRoom whether the disk of this node has space for records
     */
    byte[] request(UUID incarnation, int waitMs, boolean hasRoom) {
        boolean doubtful = asked.stream().anyMatch(one -> one.replica().hasTruncatedAppends());
        ReplicaFetchRequest.Builder ask = ReplicaFetchRequest.newBuilder()
                .setIncarnationHigh(incarnation.getMostSignificantBits())
                .setIncarnationLow(incarnation.getLeastSignificantBits())
                .setMaxWaitMs(doubtful ? Math.min(waitMs, TRUNCATION_WAIT_MS) : waitMs)
                .setHasRoom(hasRoom)
                .setMaxBytes(MAX_BYTES)
                .setMaxPartitionBytes(MAX_PARTITION_BYTES);
        asked.forEach(one -> ask.addPositions(position(one)));
        return ask.build().toByteArray();
    }

    private static ReplicaPosition position(FetchedReplica one) {
        FollowerReplica.Position at = one.position();
        ReplicaPosition.Builder position = ReplicaPosition.newBuilder();
        one.replica().followerLog().compactedTo().ifPresent(position::setCompactedTo);
        one.replica().view().announce().ifPresent(position::setReadable);
        return position.setTopicHigh(one.replica().partition().topicId().getMostSignificantBits())
                .setTopicLow(one.replica().partition().topicId().getLeastSignificantBits())
                .setPartition(one.replica().partition().partition())
                .setLeaderEpoch(at.leaderEpoch())
                .setOffset(at.offset())
                .setLastEpoch(at.lastEpoch())
                .setLogStart(one.replica().logStart())
                .setDoubtful(one.replica().hasTruncatedAppends())
                .setKeepsCommitted(one.replica().kept() == FollowerReplica.Kept.COMMITTED)
                .setKeepsLongerLog(one.replica().kept() == FollowerReplica.Kept.LONGER_LOG)
                .build();
    }

    /** Processes the response: appends, truncates and starts flushes. */
    Result applyResponse(byte[] bytes, FlushQueue flushQueue) throws InvalidProtocolBufferException {
        ReplicaFetchResponse response = parse(bytes);
        if (response.getPartsCount() != asked.size()) {
            throw new InvalidProtocolBufferException("a response with " + response.getPartsCount() + " parts");
        }
        boolean rejected = false;
        boolean committed = true;
        long arrivedBytes = 0;
        List<FetchedReplica> taken = new ArrayList<>();
        for (int i = 0; i < asked.size(); i++) {
            FetchedReplica one = asked.get(i);
            ReplicaFetchResult part = response.getParts(i);
            committed &= part.getHighWatermark() == part.getLogEnd();
            arrivedBytes += one.arriving() ? part.getBatches().size() : 0;
            try {
                rejected |= part.getOutcomeCase() == ReplicaFetchResult.OutcomeCase.REFUSED;
                if (applyResponse(one, part)) {
                    taken.add(one);
                }
                rejected |= one.replica().kept() != FollowerReplica.Kept.NOTHING;
            } catch (BadBatch e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0}: batches from the leader were not appended: {1}",
                        one.replica().partition(),
                        e.getMessage());
                rejected = true;
            } catch (RuntimeException e) {
                // a fault affects only this replica: the others continue
                if (!(e instanceof StorageFailure full) || full.scope() != StorageFailure.Scope.FULL) {
                    followers.failed(one.replica(), e);
                }
                rejected = true;
            }
        }
        this.appended = !taken.isEmpty();
        return new Result(!rejected, !appended && committed, arrivedBytes, flush(taken, flushQueue));
    }

    /** Parses without copying the batches, which make up most of the response. */
    private static ReplicaFetchResponse parse(byte[] bytes) throws InvalidProtocolBufferException {
        CodedInputStream input = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
        input.enableAliasing(true);
        try {
            return ReplicaFetchResponse.parseFrom(input);
        } catch (InvalidProtocolBufferException e) {
            throw e;
        } catch (IOException e) {
            throw new InvalidProtocolBufferException(e);
        }
    }

    /** Returns whether anything was appended. */
    private static boolean applyResponse(FetchedReplica one, ReplicaFetchResult part) {
        FollowerReplica replica = one.replica();
        if (part.hasBatches()) {
            replica.followerLog().allCompactedTo(part.hasCompactedTo() ? part.getCompactedTo() : Long.MAX_VALUE);
        }
        if (!part.hasBatches()) {
            replica.view().clear();
        }
        if (part.hasAgreedEpoch()) {
            replica.confirmTruncation(one.position(), part.getAgreedEpoch());
        }
        if (!part.getBatches().isEmpty()) {
            // a replica that cannot append, for example because the disk is full, must not stay in first place
            replica.served();
        }
        return switch (part.getOutcomeCase()) {
            case BATCHES -> {
                boolean appended = replica.append(
                        one.position(),
                        ByteStrings.buffer(part.getBatches()),
                        part.getAgeMs(),
                        part.getHighWatermark(),
                        part.getLogStart());
                replica.leaderEndsAt(one.position(), part.getLogEnd());
                replica.view().reported(one.position().leaderEpoch(), part);
                yield appended;
            }
            case DIVERGED -> {
                replica.diverged(
                        one.position(),
                        new EpochEnd(
                                part.getDiverged().getEpoch(),
                                part.getDiverged().getEndOffset()),
                        part.getLogStart(),
                        part.getDiverged().getUnconfirmed(),
                        part.getDiverged().getNothingCommitted());
                yield false;
            }
            case OUT_OF_RANGE -> {
                replica.outOfRange(one.position(), part.getLogStart(), part.getLogEnd());
                yield false;
            }
            case RESTART -> {
                replica.restart(
                        one.position(),
                        new StateSnapshot(
                                part.getRestart().getOffset(),
                                part.getRestart().getProducers().toByteArray()));
                yield false;
            }
            case REFUSED, OUTCOME_NOT_SET -> false;
        };
    }

    private CompletableFuture<Void> flush(List<FetchedReplica> appended, FlushQueue flushQueue) {
        List<CompletableFuture<?>> running = new ArrayList<>();
        for (FetchedReplica one : appended) {
            one.replica()
                    .followerLog()
                    .startFlush(flushQueue)
                    .ifPresent(force -> running.add(force.handle((offset, failure) -> {
                        if (failure != null) {
                            Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                            followers.failed(
                                    one.replica(),
                                    cause instanceof RuntimeException e ? e : new IllegalStateException(cause));
                        }
                        return 0;
                    })));
        }
        return CompletableFuture.allOf(running.toArray(CompletableFuture[]::new));
    }
}
