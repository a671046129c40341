package io.jofka.node.backup.restore;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.CutReader;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Reads the committed records of a partition of this cluster. Blocks, and throws problems; single use. */
final class ExistingLog {
    private static final int PAGE_BYTES = 1 << 20;

    private final BackupContext cluster;
    private final TopicPartition id;
    private final PartitionOffsets offsets;
    private final Deque<LogRecord> records = new ArrayDeque<>();
    private long next;
    private long until;
    private boolean differs;

    ExistingLog(BackupContext cluster, TopicPartition id) {
        this.cluster = cluster;
        this.id = id;
        this.offsets = cluster.withRetries(
                BackupContext.TIMEOUT_MS,
                () -> valueOrThrow(cluster.platform().partitions().offsets().offsets(id, -1)));
    }

    long start() {
        return offsets.logStartOffset();
    }

    long end() {
        return offsets.highWatermark();
    }

    boolean hasRecords(long from, long to) {
        seek(from, to);
        return peek() != null;
    }

    /** Whether it has the saved records up to its end, and no others. Compaction may have removed any but the last. */
    boolean isBeginningOf(SourceBackup source, SavedLog log) {
        if (offsets.lastStableOffset() < offsets.logEndOffset() || hasRecords(log.getEndOffset(), end())) {
            return false;
        }
        boolean isCompacted = cluster.currentImage()
                .topic(id.topicId())
                .filter(topic -> cluster.settings(topic).compact())
                .isPresent();
        seek(0, log.getEndOffset());
        Iterator<SourceBackup.Fetched> pieces = source.fetch(source.pieces(log).stream()
                        .filter(piece -> piece.baseOffset() < end())
                        .toList())
                .iterator();
        while (!differs && pieces.hasNext()) {
            boolean isRead = source.read(
                    pieces.next(),
                    batch -> batch.forEach(saved -> {
                        if (!differs && saved.offset() >= log.getStartOffset() && saved.offset() < end()) {
                            compare(saved, isCompacted);
                        }
                    }));
            differs |= !isRead;
        }
        return !differs && peek() == null;
    }

    private void compare(LogRecord saved, boolean isCompacted) {
        LogRecord own = peek();
        if (saved.equals(own)) {
            records.remove();
        } else {
            differs = !isCompacted || own == null || own.offset() <= saved.offset() || saved.offset() < start();
        }
    }

    private void seek(long from, long to) {
        records.clear();
        next = Math.max(from, start());
        until = Math.min(to, offsets.lastStableOffset());
    }

    private @Nullable LogRecord peek() {
        while (records.isEmpty() && next < until) {
            long from = next;
            CutReader.Page page =
                    cluster.withRetries(BackupContext.TIMEOUT_MS, () -> cluster.read(id, from, PAGE_BYTES, true));
            for (BatchReader batch : page.batches()) {
                if (!batch.header().isControl()) {
                    batch.toList().stream()
                            .filter(record -> record.offset() >= from)
                            .forEach(records::add);
                }
            }
            if (page.nextOffset() <= from) {
                throw new ProblemException(Fault.LEADER_NOT_AVAILABLE, "The leader of a partition has changed.");
            }
            next = page.nextOffset();
        }
        return records.peek();
    }
}
