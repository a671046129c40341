package io.jofka.node.consensus;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.NotifyingRawSnapshotWriter;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.apache.kafka.snapshot.Snapshots;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a running engine from sending damaged snapshots and committed records to other nodes. The cure for both is a new
 * snapshot from the image in memory: see {@link MetadataLog#damage}. Thread-safe.
 */
final class RaftDamage {
    /** A snapshot is sent in many parts, and checked only once in this time. */
    private static final int RECHECK_INTERVAL_MS = 1_000;

    private record Checked(OffsetAndEpoch id, long atMs) {}

    private final RaftLog log;
    private final Function<OffsetAndEpoch, RawSnapshotWriter> writers;
    private final Time time;
    private volatile @Nullable Checked intact;
    private volatile @Nullable OffsetAndEpoch damagedSnapshot;
    private volatile long damagedOffset = -1;
    private final AtomicLong replacements = new AtomicLong();

    /** @param writers write a snapshot in the place of an existing one */
    RaftDamage(RaftLog log, Function<OffsetAndEpoch, RawSnapshotWriter> writers, Time time) {
        this.log = log;
        this.writers = writers;
        this.time = time;
    }

    /** The damage that a new snapshot would cure. */
    Optional<String> currentDamage() {
        OffsetAndEpoch id = damagedSnapshot;
        if (id != null && log.latestSnapshotId().equals(Optional.of(id))) {
            return Optional.of("the snapshot " + Snapshots.filenameFromSnapshotId(id) + Snapshots.SUFFIX);
        }
        long offset = damagedOffset;
        return offset >= 0 && !isInSnapshot(offset) ? Optional.of("the log at index " + offset) : Optional.empty();
    }

    private boolean isInSnapshot(long offset) {
        return log.latestSnapshotId().filter(id -> id.offset() > offset).isPresent();
    }

    /** Returns empty if the snapshot is damaged; the fetching node then restarts its fetch. */
    Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
        long replacementsBefore = replacements.get();
        Optional<RawSnapshotReader> reader = log.readSnapshot(id);
        Checked last = intact;
        if (last != null && last.id().equals(id) && time.milliseconds() - last.atMs() < RECHECK_INTERVAL_MS) {
            return reader;
        }
        if (reader.filter(RaftDamage::isIntact).isPresent()) {
            intact = new Checked(id, time.milliseconds());
            return reader;
        }
        boolean isLatest = log.latestSnapshotId().equals(Optional.of(id));
        synchronized (this) {
            // a file that was replaced during the check says nothing about its successor
            if (isLatest && replacements.get() == replacementsBefore) {
                damagedSnapshot = id;
            }
        }
        return Optional.empty();
    }

    /** Whether all batches of a snapshot are valid, and the last one is its footer. */
    static boolean isIntact(RawSnapshotReader snapshot) {
        try {
            RecordBatch last = null;
            long bytes = 0;
            for (RecordBatch batch : snapshot.records().batches()) {
                if (!batch.isValid() || batch.baseOffset() != (last == null ? 0 : last.nextOffset())) {
                    return false;
                }
                bytes += batch.sizeInBytes();
                last = batch;
            }
            return last != null
                    && bytes == snapshot.sizeInBytes()
                    && last.isControlBatch()
                    && ControlRecordType.parse(last.iterator().next().key()) == ControlRecordType.SNAPSHOT_FOOTER;
        } catch (KafkaException | IllegalArgumentException | IllegalStateException e) {
            return false;
        }
    }

    /** Replaces a damaged snapshot; the engine's log itself never writes one twice. */
    Optional<RawSnapshotWriter> createSnapshot(OffsetAndEpoch id) {
        if (!id.equals(damagedSnapshot)) {
            return log.createNewSnapshot(id);
        }
        return Optional.of(new NotifyingRawSnapshotWriter(writers.apply(id), _ -> {
            log.onSnapshotFrozen(id);
            synchronized (this) {
                replacements.incrementAndGet();
                damagedSnapshot = null;
            }
        }));
    }

    /** Committed records are read with {@code UNCOMMITTED} only for a node that lags. It gets a snapshot instead of damaged ones. */
    LogFetchInfo read(long offset, Isolation isolation, int maxBytes) {
        if (isolation != Isolation.UNCOMMITTED || offset >= log.highWatermark().offset()) {
            return log.read(offset, isolation, maxBytes);
        }
        long next = offset;
        try {
            LogFetchInfo read = log.read(offset, isolation, maxBytes);
            boolean valid = true;
            for (RecordBatch batch : read.records.batches()) {
                valid = isValid(batch, next);
                if (!valid) {
                    break;
                }
                next = batch.nextOffset();
            }
            if (valid && next > offset) {
                return read;
            }
        } catch (KafkaException | IllegalArgumentException e) {
            System.getLogger(RaftDamage.class.getName()).log(Level.DEBUG, "The metadata log cannot be read", e);
        }
        damagedOffset = next;
        if (isInSnapshot(next)) {
            log.latestSnapshotId().ifPresent(log::deleteBeforeSnapshot);
        }
        return new LogFetchInfo(MemoryRecords.EMPTY, new LogOffsetMetadata(offset));
    }

    private boolean isValid(RecordBatch batch, long offset) {
        OffsetAndEpoch term = log.endOffsetForEpoch(batch.partitionLeaderEpoch());
        return batch.isValid()
                && batch.baseOffset() == offset
                && term.epoch() == batch.partitionLeaderEpoch()
                && term.offset() >= batch.nextOffset();
    }
}
