package io.jofka.node.storage.log;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchRewriter;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.storage.Log.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one pass of compaction keeps of each batch, by Kafka's rules:
 *
 * <ul>
 *   <li>a record is kept unless a later record below the end of the pass has the same key; records without a key are
 *     removed;
 *   <li>records of aborted transactions are removed;
 *   <li>a tombstone, or the marker of a transaction with no records left, is first given a delete horizon (KIP-534) and
 *     removed after it, once all other replicas have compacted their logs beyond it;
 *   <li>the latest batch of a producer is kept, if necessary without records, to preserve its sequence number (KIP-98);
 *   <li>so is the last batch of the pass, since readers reach the end of a log only through a batch that ends there.
 * </ul>
 *
 * Batches must be passed in log order. Not thread-safe.
 */
final class BatchCleaner {
    private final OffsetMap latest;
    private final long mapEnd;
    private final long nowMs;
    private final long horizonMs;
    private final long purgeBelow;
    private final LogContext context;
    private final Map<Long, Long> newestOfProducer;
    private final Map<Long, List<AbortedTransaction>> aborted = new HashMap<>();

    /** Producers with a record kept since their last marker. */
    private final Set<Long> withRecords = new HashSet<>();

    /**
     * Producers with aborted records removed since their last marker, which a repair can have copied. The marker stays
     * for this pass: its transaction would leave the index before the records leave the log.
     */
    private final Set<Long> withAborted = new HashSet<>();

    private final Set<Long> removedMarkers = new HashSet<>();

    /**
     * @param mapEnd offset below which {@code latest} has all keys; records at or above it are kept
     * @param newestOfProducer base offset of the last batch of each live producer in the whole log
     */
    BatchCleaner(LogInternals log, OffsetMap latest, long mapEnd, long nowMs, Map<Long, Long> newestOfProducer) {
        this.context = log.context;
        this.latest = latest;
        this.mapEnd = mapEnd;
        this.nowMs = nowMs;
        this.purgeBelow = log.integrity.purgeBelow();
        this.horizonMs = nowMs + log.config().deleteRetentionMs();
        this.newestOfProducer = newestOfProducer;
        for (AbortedTransaction transaction : log.aborted.overlapping(0, mapEnd)) {
            aborted.computeIfAbsent(transaction.producerId(), id -> new ArrayList<>())
                    .add(transaction);
        }
    }

    /** Offsets of the markers removed so far, also of those whose empty batch is kept. */
    Set<Long> removedMarkers() {
        return removedMarkers;
    }

    /** Whether the batch belongs to an aborted transaction. */
    boolean isAborted(BatchHeader header) {
        if (!header.isTransactional() || header.isControl()) {
            return false;
        }
        for (AbortedTransaction transaction : aborted.getOrDefault(header.producerId(), List.of())) {
            if (header.baseOffset() >= transaction.firstOffset() && header.baseOffset() <= transaction.lastOffset()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the replacement for a batch with a valid CRC: the same buffer, a smaller batch, or null to remove it. */
    @Nullable
    ByteBuffer clean(ByteBuffer batch, BatchHeader header) {
        if (header.baseOffset() >= mapEnd) {
            return batch;
        }
        try {
            if (header.isControl()) {
                return cleanMarker(batch, header);
            }
            return cleanRecords(batch, header, isAborted(header));
        } catch (BadBatch damage) {
            throw DirectoryHealth.damaged("Damaged batch at offset " + header.baseOffset() + ": " + damage.detail());
        }
    }

    private @Nullable ByteBuffer cleanMarker(ByteBuffer batch, BatchHeader header) {
        boolean needed = withRecords.remove(header.producerId());
        boolean hidesRecords = withAborted.remove(header.producerId());
        if (needed || header.recordCount() == 0) {
            return needed || mustRemain(header) ? batch : null;
        }
        if (!header.hasDeleteHorizon()) {
            return rewrite(batch, header, Set.of(), true);
        }
        if (hidesRecords || nowMs <= header.baseTimestampMs() || header.baseOffset() >= purgeBelow) {
            return batch;
        }
        removedMarkers.add(header.baseOffset());
        return mustRemain(header) ? rewrite(batch, header, null, false) : null;
    }

    private @Nullable ByteBuffer cleanRecords(ByteBuffer batch, BatchHeader header, boolean isAborted) {
        Set<Long> dropped = new HashSet<>();
        boolean tombstoneStays = false;
        if (!isAborted) {
            boolean late = header.hasDeleteHorizon() && nowMs > header.baseTimestampMs();
            for (LogRecord record : BatchReader.of(batch, 0, context.inflation())) {
                ByteBuffer key = record.key();
                boolean tombstone = record.value() == null;
                // the map may end inside the batch: older values of a key beyond its end are still in the log
                boolean expired = tombstone && late && record.offset() < Math.min(mapEnd, purgeBelow);
                if (key == null || latest.get(key) > record.offset() || expired) {
                    dropped.add(record.offset());
                } else {
                    tombstoneStays |= tombstone;
                }
            }
        }
        if (isAborted && header.recordCount() > 0) {
            withAborted.add(header.producerId());
        }
        boolean nothing = isAborted || dropped.size() == header.recordCount();
        if (nothing) {
            if (!mustRemain(header)) {
                return null;
            }
            // earlier versions left the codec in an emptied batch, which a rewrite removes
            boolean isEmptied = header.recordCount() == 0 && header.compression() == Compression.NONE;
            return isEmptied ? batch : rewrite(batch, header, null, false);
        }
        if (header.isTransactional()) {
            withRecords.add(header.producerId());
        }
        boolean setHorizon = tombstoneStays && !header.hasDeleteHorizon();
        return dropped.isEmpty() && !setHorizon ? batch : rewrite(batch, header, dropped, setHorizon);
    }

    /** Whether the batch stays even without records. */
    private boolean mustRemain(BatchHeader header) {
        Long newest = newestOfProducer.get(header.producerId());
        return header.nextOffset() == mapEnd
                || (header.hasProducerId() && newest != null && newest == header.baseOffset());
    }

    /** Rewrites the batch without the dropped records; null drops all. */
    private ByteBuffer rewrite(ByteBuffer batch, BatchHeader header, @Nullable Set<Long> dropped, boolean setHorizon) {
        return new BatchRewriter(header.compression(), -1, context.inflation())
                .rewrite(
                        batch,
                        0,
                        record -> dropped != null && !dropped.contains(record.offset()),
                        setHorizon ? OptionalLong.of(horizonMs) : OptionalLong.empty());
    }
}
