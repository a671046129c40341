package io.jofka.node.tier.upload;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Retention;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides what a partition uploads and what has expired. Pure.
 *
 * <pre>
 * log start                       remote end              last stable offset
 *     |[ object ][ object ][ object ]|[ piece ][ piece ][ pie|ce ]
 *                         |----------- local segments ------------|
 * </pre>
 *
 * The records after the remote end are <em>pending</em>. A pending {@link Piece} is <em>eligible</em> once the topic's copy lag
 * no longer holds it back. Its upload is <em>due</em> when its segment is closed and stable, or when it has become too large or too old.
 *
 * @param nowMs wall time
 */
record TierPlan(
        UploadSettings settings,
        TopicSettings topic,
        RemoteLog log,
        PartitionOffsets offsets,
        Pending pending,
        long nowMs) {
    /** An object spans more than one segment only up to this share of the retention, because it expires as a whole. */
    private static final int RETENTION_DIVISOR = 8;

    /** Objects below this share of the full size are small. */
    private static final int SMALL_OBJECT_DIVISOR = 8;

    /** Beyond this share of the limit of objects, a small last one is merged with the next records. */
    private static final int MERGE_THRESHOLD_DIVISOR = 100;

    /** Keeps records that are past the local retention from being uploaded one by one. */
    private static final long MIN_WAIT_MS = 30_000;

    /** Records that expire together: an object, or the part of a segment that is not uploaded. */
    record Piece(long endOffset, long bytes, long writtenMs, boolean closed) {}

    /**
     * The records after {@code remoteEnd}.
     *
     * @param firstOffset of the first batch
     * @param sinceMs when that batch arrived
     */
    record Pending(List<Piece> pieces, long firstOffset, long sinceMs) {
        static final Pending NONE = new Pending(List.of(), Long.MAX_VALUE, Long.MAX_VALUE);

        long bytes() {
            return totalBytes(pieces);
        }
    }

    /** @param index of the object that is replaced, or the number of objects */
    record Range(int index, long from, long to, int maxBytes) {}

    /** Whether the log start has moved since the manifest was written. */
    boolean isManifestStale() {
        return log.manifest().summary().logStart() < log.logStart();
    }

    /** The log start, as far as it can be decided without the store. */
    long logStart() {
        if (offsets.logStartOffset() > log.remoteEnd()) {
            // these records were deleted before the topic was tiered
            return offsets.logStartOffset();
        }
        return log.hasRecords()
                ? firstRetainedOffset(List.of(
                        new Piece(log.remoteEnd(), 0, log.manifest().summary().newestMs(), true)))
                : firstRetainedOffset(List.of());
    }

    /** Whether {@link #logStart(Manifest)} may be higher. */
    boolean mayHaveExpiredObjects() {
        RemoteLog.Summary summary = log.manifest().summary();
        return log.hasRecords()
                && hasExpired(summary.firstMs(), log.manifest().dataBytes() - summary.firstBytes() + pending.bytes());
    }

    long logStart(Manifest manifest) {
        return firstRetainedOffset(manifest.getObjectsList().stream()
                .filter(object -> object.getEndOffset() > log.logStart())
                .map(object -> new Piece(object.getEndOffset(), object.getBatchBytes(), object.getWrittenMs(), true))
                .toList());
    }

    private long firstRetainedOffset(List<Piece> remote) {
        List<Piece> pieces = new ArrayList<>(remote);
        pieces.addAll(pending.pieces());
        long start = log.logStart();
        long newerBytes = totalBytes(pieces);
        for (Piece piece : pieces) {
            newerBytes -= piece.bytes();
            if (piece.endOffset() > offsets.highWatermark() || !hasExpired(piece.writtenMs(), newerBytes)) {
                break;
            }
            start = piece.endOffset();
        }
        return start;
    }

    private boolean hasExpired(long writtenMs, long newerBytes) {
        return topic.delete() && exceeds(writtenMs, topic.retentionMs(), newerBytes, topic.retentionBytes());
    }

    private boolean exceeds(long writtenMs, long limitMs, long newerBytes, long limitBytes) {
        return new Retention(limitMs, limitBytes).isExceeded(nowMs - writtenMs, newerBytes);
    }

    /** The first pending pieces, which the topic's settings do not hold back. */
    List<Piece> eligible() {
        TopicSettings.Tiering tiering = topic.tiering();
        long lagMs = tiering.copyLagMs() < 0 ? tiering.localRetentionMs() : tiering.copyLagMs();
        long lagBytes = tiering.copyLagBytes() < 0 ? tiering.localRetentionBytes() : tiering.copyLagBytes();
        boolean lags = lagMs != 0 && (lagMs > 0 || lagBytes > 0);
        long newerBytes = pending.bytes();
        int count = 0;
        for (Piece piece : pending.pieces()) {
            newerBytes -= piece.bytes();
            // a write under a clock that was ahead would hold back all later records
            boolean young = lags
                    && piece.writtenMs() <= nowMs + MIN_WAIT_MS
                    && !exceeds(piece.writtenMs(), lagMs, newerBytes, lagBytes);
            if (tiering.copyDisabled() || young) {
                break;
            }
            count++;
        }
        return pending.pieces().subList(0, count);
    }

    boolean isUploadDue() {
        return uploadEnd() > log.remoteEnd();
    }

    private long uploadEnd() {
        long end = log.remoteEnd();
        long stable = offsets.lastStableOffset();
        for (Piece piece : eligible()) {
            boolean complete = piece.closed() && piece.endOffset() <= stable;
            if (!(complete || isUrgent(piece))
                    || !expireTogether(pending.pieces().getFirst().writtenMs(), piece.writtenMs())) {
                break;
            }
            end = Math.min(piece.endOffset(), stable);
        }
        return stable > Math.max(pending.firstOffset(), log.remoteEnd()) ? end : log.remoteEnd();
    }

    private boolean isUrgent(Piece piece) {
        long waitedMs = nowMs - pending.sinceMs();
        long localMs = topic.tiering().localRetentionMs();
        boolean expiredLocally =
                exceeds(piece.writtenMs(), localMs, 0, topic.tiering().localRetentionBytes());
        return piece.bytes() >= settings.objectBytes()
                || waitedMs >= settings.intervalMs()
                || (expiredLocally && waitedMs >= (localMs < 0 ? MIN_WAIT_MS : Math.min(localMs, MIN_WAIT_MS)));
    }

    private boolean expireTogether(long olderMs, long newerMs) {
        return topic.retentionMs() < 0 || newerMs - olderMs <= topic.retentionMs() / RETENTION_DIVISOR;
    }

    /** The upload that is due. The objects are those from the log start on. */
    Range next(List<DataObject> objects, long localStart) {
        long share = topic.retentionBytes() < 0 ? Long.MAX_VALUE : topic.retentionBytes() / RETENTION_DIVISOR;
        int maxBytes = (int) Math.min(settings.objectBytes(), Math.max(topic.segmentBytes(), share));
        if (!objects.isEmpty()) {
            DataObject last = objects.getLast();
            long from = Math.max(last.getBaseOffset(), log.logStart());
            boolean crowded = objects.size() > settings.maxObjects() / MERGE_THRESHOLD_DIVISOR
                    && expireTogether(
                            objects.get(Math.max(0, objects.size() - 2)).getWrittenMs(),
                            pending.pieces().getFirst().writtenMs());
            if (last.getBatchBytes() < settings.objectBytes() / SMALL_OBJECT_DIVISOR
                    && last.getBatchBytes() + pending.pieces().getFirst().bytes() <= maxBytes
                    && from >= localStart
                    && crowded) {
                return new Range(objects.size() - 1, from, uploadEnd(), maxBytes);
            }
        }
        return new Range(objects.size(), log.remoteEnd(), uploadEnd(), maxBytes);
    }

    static long totalBytes(List<Piece> pieces) {
        long bytes = 0;
        for (Piece piece : pieces) {
            bytes += piece.bytes();
        }
        return bytes;
    }
}
