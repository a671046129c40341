package io.jofka.node.broker.replica;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.replica.proto.ReadableRange;
import io.jofka.node.broker.replica.proto.ReplicaFetchResult;
import io.jofka.node.storage.Log;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What consumers may read from a follower: the offsets that its leader last reported. The follower has every record
 * below that high watermark, so it knows the outcome of all transactions below the last stable offset. Thread-safe.
 */
final class FollowerView {
    /** Leaders send consumers only to followers that fetched within this time. Idle ones fetch every 1.5 s. */
    static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** Longer, so that the leader does not send back the consumers that an isolated follower returns to it. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(3);

    private record Report(PartitionOffsets offsets, long atNanos) {}

    final FetchWaiters waiters = new FetchWaiters();
    private final FollowerReplica replica;
    private final LongSupplier nanos;
    private volatile @Nullable Report report;
    private volatile long announcedStart = Long.MAX_VALUE;

    FollowerView(FollowerReplica replica, LongSupplier nanos) {
        this.replica = replica;
        this.nanos = nanos;
    }

    /** Called after the batches of a response are appended. */
    void reported(int leaderEpoch, ReplicaFetchResult part) {
        Report before = report;
        long end = part.getHighWatermark();
        if (part.hasLastStable()
                && replica.highWatermark() >= end
                && replica.followerLog().isComplete()) {
            PartitionOffsets offsets =
                    new PartitionOffsets(part.getLogStart(), part.getLastStable(), end, end, leaderEpoch);
            report = new Report(offsets, nanos.getAsLong());
            if (before == null || !before.offsets().equals(offsets)) {
                waiters.wakeAll();
            }
        } else if (before != null) {
            clear();
        }
    }

    void clear() {
        report = null;
        waiters.wakeAll();
    }

    /** Null while the follower may not serve consumers. */
    @Nullable
    PartitionOffsets offsets() {
        Report last = report;
        return last != null
                        && nanos.getAsLong() - last.atNanos() < VALID_NANOS
                        && last.offsets().leaderEpoch() == replica.leaderEpoch()
                ? last.offsets()
                : null;
    }

    /** The range that the next request announces to the leader. */
    Optional<ReadableRange> announce() {
        PartitionOffsets offsets = offsets();
        Log log = offsets == null ? null : replica.followerLog().writable();
        if (offsets == null || log == null) {
            return Optional.empty();
        }
        announcedStart = log.logStartOffset();
        return Optional.of(ReadableRange.newBuilder()
                .setStart(announcedStart)
                .setEnd(offsets.highWatermark())
                .build());
    }

    /** The leader sends consumers here from this offset on. */
    long announcedStart() {
        return announcedStart;
    }
}
