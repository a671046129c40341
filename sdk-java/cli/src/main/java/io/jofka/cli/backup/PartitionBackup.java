package io.jofka.cli.backup;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.CutReader;
import io.jofka.api.model.CutPartition;
import io.jofka.cli.backup.Manifest.SavedPartition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Copies the committed batches of one partition up to a cut, and can continue up to a later one. Not thread-safe. */
final class PartitionBackup {
    private static final int BUFFER_BYTES = 1 << 20;

    private final BatchFile file;
    private final BatchFile.Mark empty;
    private final List<ByteBuffer> unwritten = new ArrayList<>();
    private int unwrittenBytes;
    private long start;
    private long end;
    private long records;
    private int largestBatch;
    /** The checkpoint at the last stable offset, from which a copy up to a later cut resumes. */
    private Stable stable;

    private record Stable(BatchFile.Mark file, long offset, long records) {}

    PartitionBackup(BatchFile file) {
        this.file = file;
        this.empty = file.mark();
        this.stable = new Stable(empty, 0, 0);
    }

    SavedPartition saved() {
        return new SavedPartition(start, end, records);
    }

    int largestBatch() {
        return largestBatch;
    }

    /** Returns false if records of the cut were deleted before they were read. */
    boolean copy(CutPartition cut, CutReader.Source source) throws IOException {
        if (cut.startOffset() > stable.offset() || cut.stableOffset() < stable.offset()) {
            startAt(cut.startOffset());
        }
        file.reset(stable.file());
        records = stable.records();
        CutReader reader = new CutReader((offset, committed) -> {
            CutReader.Page page = source.read(offset, committed);
            if (page.isDeleted()) {
                startAt(page.nextOffset());
            }
            return page;
        });
        reader.readStable(stable.offset(), cut.stableOffset(), this::add);
        write();
        stable = new Stable(file.mark(), Math.max(start, cut.stableOffset()), records);
        reader.readUnstable(cut.stableOffset(), cut.endOffset(), this::add);
        write();
        end = cut.endOffset();
        return !reader.hasMissedRecords();
    }

    private void startAt(long offset) throws IOException {
        write();
        file.reset(empty);
        start = offset;
        records = 0;
        stable = new Stable(empty, offset, 0);
    }

    private void add(BatchReader batch) throws IOException {
        BatchHeader header = batch.header();
        largestBatch = Math.max(largestBatch, header.sizeBytes());
        // the first batch may begin before the first offset
        records += header.baseOffset() >= start
                ? header.recordCount()
                : batch.toList().stream()
                        .filter(record -> record.offset() >= start)
                        .count();
        // a copy, since the batch would keep its whole response in memory
        unwritten.add(ByteBuffer.allocate(header.sizeBytes()).put(batch.bytes()).flip());
        unwrittenBytes += header.sizeBytes();
        if (unwrittenBytes >= BUFFER_BYTES) {
            write();
        }
    }

    private void write() throws IOException {
        if (unwrittenBytes > 0) {
            ByteBuffer all = ByteBuffer.allocate(unwrittenBytes);
            unwritten.forEach(all::put);
            file.append(all.flip());
        }
        unwritten.clear();
        unwrittenBytes = 0;
    }
}
