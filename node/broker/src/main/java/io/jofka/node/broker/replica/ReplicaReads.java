package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.StorageFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Serves callers that compare the replicas of a partition: a replica on this node returns its own records, even if it
 * follows. All other reads go to leaders. Thread-safe.
 */
record ReplicaReads(FetchService led, FollowerReplicas followers) implements FetchService {
    @Override
    public List<FetchOutcome> fetch(FetchRequest request) {
        return led.fetch(request);
    }

    /**
     * A follower does not wake readers: if there is nothing new, this method waits for the full time and reads once
     * more.
     */
    @Override
    public List<FetchOutcome> fetchHere(FetchRequest request) {
        if (request.positions().stream().allMatch(position -> followers.get(position.partition()) == null)) {
            return led.fetch(request);
        }
        List<FetchOutcome> outcomes = read(request);
        boolean nothing = outcomes.stream()
                .allMatch(outcome -> outcome instanceof FetchOutcome.Data data
                        && data.slice().isEmpty());
        if (!nothing || request.maxWaitMs() == 0) {
            return outcomes;
        }
        FetchOutcome.close(outcomes);
        try {
            TimeUnit.MILLISECONDS.sleep(request.maxWaitMs());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return read(request);
    }

    private List<FetchOutcome> read(FetchRequest request) {
        List<FetchOutcome> outcomes = new ArrayList<>(request.positions().size());
        int left = request.maxBytes();
        try {
            for (FetchPosition position : request.positions()) {
                FetchOutcome outcome = read(position, left, left == request.maxBytes(), request.isolation());
                outcomes.add(outcome);
                left -= outcome instanceof FetchOutcome.Data data
                        ? Math.min(left, data.slice().sizeBytes())
                        : 0;
            }
            return outcomes;
        } catch (RuntimeException e) {
            FetchOutcome.close(outcomes);
            throw e;
        }
    }

    private FetchOutcome read(FetchPosition position, int left, boolean nothingYet, Isolation isolation) {
        FollowerReplica follower = followers.get(position.partition());
        return follower == null
                ? led.fetch(new FetchRequest(List.of(position), 0, left, 0, isolation))
                        .getFirst()
                : followed(position, follower, Math.min(left, position.maxBytes()), nothingYet);
    }

    /** Reads below the high watermark, since a follower may truncate anything above it at any time. */
    private static FetchOutcome followed(
            FetchPosition position, FollowerReplica follower, int maxBytes, boolean nothingYet) {
        Log log = follower.log();
        if (log == null || !follower.offline().isEmpty()) {
            return new FetchOutcome.Refused(
                    Fault.LEADER_NOT_AVAILABLE, "The replica is not following the leader.", PartitionOffsets.UNKNOWN);
        }
        try {
            long end = follower.highWatermark();
            PartitionOffsets offsets =
                    new PartitionOffsets(log.logStartOffset(), end, end, log.logEndOffset(), follower.leaderEpoch());
            if (position.offset() < offsets.logStartOffset() || position.offset() > offsets.logEndOffset()) {
                return new FetchOutcome.Refused(
                        Fault.OFFSET_OUT_OF_RANGE,
                        "The replica does not have offset " + position.offset() + ".",
                        offsets);
            }
            boolean some = position.offset() < end && (maxBytes > 0 || nothingYet);
            return new FetchOutcome.Data(
                    some ? log.read(position.offset(), maxBytes, end, nothingYet) : LogSlice.empty(position.offset()),
                    offsets,
                    List.of());
        } catch (DamagedRecords e) {
            DamageRefusal why = DamageRefusal.of(e, follower.highWatermark());
            return new FetchOutcome.Refused(why.fault(), why.detail(), PartitionOffsets.UNKNOWN);
        } catch (StorageFailure e) {
            return new FetchOutcome.Refused(
                    Fault.STORAGE_OFFLINE, Optional.ofNullable(e.getMessage()).orElse(""), PartitionOffsets.UNKNOWN);
        }
    }
}
