package io.jofka.node.storage.log;

import io.jofka.api.batch.BatchFields;
import io.jofka.node.common.ReplicaFiles;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The {@link ReplicaFiles} of the open logs in a {@link LogDirectory}. */
public record DirectoryReplicaFiles(LogDirectory directory) implements ReplicaFiles {
    private Optional<SegmentLog> open(TopicPartition partition) {
        return directory
                .integrity(partition)
                .map(integrity -> ((SegmentLogIntegrity) integrity).log())
                .filter(log -> !log.internals().isClosed());
    }

    @Override
    public Optional<Batch> findCommittedBatch(TopicPartition partition) {
        return open(partition).flatMap(log -> {
            long end = log.integrity().highWatermark();
            return read(log, (log.logStartOffset() + end) / 2, end);
        });
    }

    private static Optional<Batch> read(SegmentLog log, long offset, long endOffset) {
        if (offset < log.logStartOffset() || offset >= endOffset) {
            return Optional.empty();
        }
        try (LogSlice slice = log.load(offset, 1, endOffset, Integer.MAX_VALUE)) {
            return slice.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Batch(
                            slice.baseOffset(), slice.toBuffer().slice().getInt(BatchFields.CRC)));
        } catch (DamagedRecords recorded) {
            return Optional.empty();
        }
    }

    @Override
    public boolean isDamaged(TopicPartition partition) {
        return directory
                .integrity(partition)
                .filter(log -> log.needsRepair() || log.missingEnd().isPresent())
                .isPresent();
    }

    @Override
    public boolean hasIntactBatch(TopicPartition partition, Batch batch) {
        return open(partition).filter(log -> hasIntactBatch(log, batch)).isPresent();
    }

    private static boolean hasIntactBatch(SegmentLog log, Batch batch) {
        return read(log, Math.max(batch.baseOffset(), log.logStartOffset()), log.logEndOffset())
                .equals(Optional.of(batch));
    }

    @Override
    public boolean flipBit(TopicPartition partition, Batch batch, Runnable announce) {
        SegmentLog log = open(partition).orElse(null);
        if (log == null) {
            return false;
        }
        // after a crash, recovery would end the log at damage beyond the checkpoint
        var _ = log.flush();
        directory.checkpoint();
        // segments are not replaced or deleted under this lock
        synchronized (log.internals().forceLock()) {
            if (!hasIntactBatch(log, batch)) {
                return false;
            }
            announce.run();
            flipLastBit(log.internals(), batch.baseOffset());
        }
        var _ = hasIntactBatch(log, batch);
        return true;
    }

    private static void flipLastBit(LogInternals log, long baseOffset) {
        Segment[] all = log.segments();
        try (SegmentReader reader = new SegmentReader(log, all[LogInternals.floor(all, baseOffset)]);
                BatchCursor walk =
                        BatchCursor.scan(reader, reader.before(baseOffset)).ignoringDamage()) {
            while (walk.next() && walk.baseOffset() <= baseOffset) {
                if (walk.baseOffset() == baseOffset) {
                    ByteBuffer bytes = walk.load();
                    byte[] flipped = {(byte) (bytes.get(bytes.limit() - 1) ^ 1)};
                    reader.file().file().write(new ByteBuffer[] {ByteBuffer.wrap(flipped)}, walk.end() - 1L);
                    return;
                }
            }
        } catch (IOException failure) {
            throw log.paths.writeFailed("flip a bit", failure);
        }
    }
}
