package io.jofka.node.broker.replica;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.jofka.node.broker.RemoteReads;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The records of a leader that are only in the object store. Retention may delete local segments at any time, so callers
 * ask the local log first and get this part afterwards: it then covers whatever the log lacked.
 *
 * @param log ends at the local start
 */
record RemotePart(RemoteReads reads, RemoteLog log) {
    /** Null if all records are local. */
    static @Nullable RemotePart of(LeaderReplica leader, LeaderReplica.Context context) {
        long localStart = leader.localStart();
        RemoteLog pointer = leader.remote().orElse(null);
        if (pointer == null) {
            return null;
        }
        long start = Math.max(pointer.logStart(), leader.offsets().logStartOffset());
        return start < localStart
                ? new RemotePart(
                        context.remoteReads(),
                        new RemoteLog(pointer.directory(), start, localStart, pointer.manifest()))
                : null;
    }

    RemoteLog before(long end) {
        return new RemoteLog(log.directory(), log.logStart(), Math.min(end, log.remoteEnd()), log.manifest());
    }

    /** Corrects the answer of the local log, which has forgotten the epochs of deleted segments. */
    static CompletableFuture<EpochEnd> endOffsetFor(LeaderReplica leader, LeaderReplica.Context context, int epoch) {
        EpochEnd local = leader.log().endOffsetFor(epoch);
        RemotePart part = epoch < leader.offsets().leaderEpoch() ? of(leader, context) : null;
        return part == null ? completedFuture(local) : part.endOffsetFor(epoch, local);
    }

    private CompletableFuture<EpochEnd> endOffsetFor(int epoch, EpochEnd local) {
        int lastEpoch = log.manifest().lastEpoch();
        if (epoch < 0 || lastEpoch < 0 || local.endOffset() > log.remoteEnd()) {
            return completedFuture(local);
        } else if (epoch >= lastEpoch) {
            return completedFuture(new EpochEnd(lastEpoch, log.remoteEnd()));
        }
        return reads.epochs(log).thenApply(starts -> {
            Integer known = starts.floorKey(epoch);
            Map.Entry<Integer, Long> next = starts.higherEntry(epoch);
            long end = next == null ? log.remoteEnd() : Math.max(log.logStart(), next.getValue());
            return new EpochEnd(known == null || end == log.logStart() ? epoch : known, end);
        });
    }

    /** -1 until the manifest is loaded: clients do without, and the log start must not depend on the store. */
    int epochAtStart() {
        if (log.manifest().lastEpoch() == 0) {
            return 0;
        }
        var starts = reads.epochs(log);
        return starts.state() != Future.State.SUCCESS
                ? -1
                : starts.resultNow().entrySet().stream()
                        .filter(start -> start.getValue() <= log.logStart())
                        .mapToInt(Map.Entry::getKey)
                        .max()
                        .orElse(-1);
    }

    CompletableFuture<TimestampedOffset> findByTimestamp(long timestampMs, long end, TimestampedOffset local) {
        return isOlderThan(timestampMs)
                ? completedFuture(local)
                : reads.findByTimestamp(before(end), timestampMs).thenApply(found -> found.orElse(local));
    }

    /** Opens a remote block only if its timestamps reach that of the local record. */
    CompletableFuture<TimestampedOffset> maxTimestamp(long end, TimestampedOffset local) {
        return findByTimestamp(Math.max(0, local.timestampMs()), end, local)
                .thenCompose(first -> first.equals(local)
                        ? completedFuture(local)
                        : reads.maxTimestamp(before(end)).thenApply(found -> found.orElse(first)));
    }

    private boolean isOlderThan(long timestampMs) {
        return log.manifest().summary().newestMs() < timestampMs;
    }

    /** Returns the error message that a client gets for a failed load. */
    static String detail(Future<?> failed) {
        Throwable cause = failed.exceptionNow();
        return "The records cannot be read from the object store: "
                + (cause instanceof NoSuchFileException ? "An object is missing" : cause.getMessage());
    }
}
