package io.jofka.node.consensus;

import static io.jofka.node.consensus.QuorumHistory.require;

import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/**
 * The engine's own log in files, and beside it the one in memory: both do everything, and must answer the same. So the one in
 * memory may stand for the other where thousands of seeds are run. One thread.
 */
final class TwinLog implements RaftLog {
    private final SimulatedRaftLog model;
    private final RaftLog files;

    TwinLog(SimulatedRaftLog model, RaftLog files) {
        this.model = model;
        this.files = files;
        same("end", log -> log.endOffset().offset());
        same("start", RaftLog::startOffset);
        same("last term", RaftLog::lastFetchedEpoch);
    }

    private <T> T same(String what, Function<RaftLog, T> response) {
        T expected = response.apply(model);
        T actual = response.apply(files);
        require(actual.equals(expected), () -> what + ": in memory " + expected + ", in files " + actual);
        return actual;
    }

    /** Positions in files are known to one of them only. */
    private LogOffsetMetadata sameOffset(String what, Function<RaftLog, LogOffsetMetadata> response) {
        same(what, log -> response.apply(log).offset());
        return response.apply(files);
    }

    @Override
    public LogAppendInfo appendAsLeader(Records records, int epoch) {
        return append(log -> log.appendAsLeader(records, epoch));
    }

    @Override
    public LogAppendInfo appendAsFollower(Records records, int epoch) {
        return append(log -> log.appendAsFollower(records, epoch));
    }

    private LogAppendInfo append(Function<RaftLog, LogAppendInfo> append) {
        LogAppendInfo expected = append.apply(model);
        LogAppendInfo actual = append.apply(files);
        require(actual.equals(expected), () -> "appended " + expected + " in memory, " + actual + " in files");
        same("end after append", log -> log.endOffset().offset());
        return actual;
    }

    @Override
    public LogFetchInfo read(long from, Isolation isolation, int maxBytes) {
        // a file is read up to the byte, also in the middle of a batch, so that sizes differ
        same(
                "place of " + from,
                log -> log.read(from, isolation, maxBytes).startOffsetMetadata.offset());
        return files.read(from, isolation, maxBytes);
    }

    @Override
    public int lastFetchedEpoch() {
        return same("last term", RaftLog::lastFetchedEpoch);
    }

    @Override
    public OffsetAndEpoch endOffsetForEpoch(int epoch) {
        return same("end of term " + epoch, log -> log.endOffsetForEpoch(epoch));
    }

    @Override
    public LogOffsetMetadata endOffset() {
        return sameOffset("end", RaftLog::endOffset);
    }

    @Override
    public LogOffsetMetadata highWatermark() {
        return sameOffset("high watermark", RaftLog::highWatermark);
    }

    @Override
    public long startOffset() {
        return same("start", RaftLog::startOffset);
    }

    @Override
    public void initializeLeaderEpoch(int epoch) {
        model.initializeLeaderEpoch(epoch);
        files.initializeLeaderEpoch(epoch);
    }

    @Override
    public void truncateTo(long offset) {
        model.truncateTo(offset);
        files.truncateTo(offset);
        same("end after truncation to " + offset, log -> log.endOffset().offset());
    }

    @Override
    public boolean truncateToLatestSnapshot() {
        return same("truncation to the checkpoint", RaftLog::truncateToLatestSnapshot);
    }

    @Override
    public void updateHighWatermark(LogOffsetMetadata to) {
        model.updateHighWatermark(to);
        files.updateHighWatermark(to);
    }

    @Override
    public boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
        model.deleteBeforeSnapshot(id);
        boolean deleted = files.deleteBeforeSnapshot(id);
        same("start after " + id, RaftLog::startOffset);
        return deleted;
    }

    @Override
    public void flush(boolean activeSegmentToo) {
        model.flush(activeSegmentToo);
        files.flush(activeSegmentToo);
    }

    @Override
    public boolean maybeClean() {
        return same("cleaned", RaftLog::maybeClean);
    }

    @Override
    public TopicPartition topicPartition() {
        return same("partition", RaftLog::topicPartition);
    }

    @Override
    public Uuid topicId() {
        return same("topic", RaftLog::topicId);
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
        return both(model.createNewSnapshot(id), files.createNewSnapshot(id));
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
        return both(model.createNewSnapshotUnchecked(id), files.createNewSnapshotUnchecked(id));
    }

    private static Optional<RawSnapshotWriter> both(
            Optional<RawSnapshotWriter> expected, Optional<RawSnapshotWriter> actual) {
        require(expected.isPresent() == actual.isPresent(), () -> "checkpoint " + expected + ", in files " + actual);
        return expected.map(writer -> new TwinWriter(writer, actual.orElseThrow()));
    }

    @Override
    public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
        same("size of " + id, log -> log.readSnapshot(id).map(RawSnapshotReader::sizeInBytes));
        return files.readSnapshot(id);
    }

    @Override
    public Optional<RawSnapshotReader> latestSnapshot() {
        return latestSnapshotId().flatMap(this::readSnapshot);
    }

    @Override
    public Optional<OffsetAndEpoch> latestSnapshotId() {
        return same("newest checkpoint", RaftLog::latestSnapshotId);
    }

    @Override
    public Optional<OffsetAndEpoch> earliestSnapshotId() {
        return same("oldest checkpoint", RaftLog::earliestSnapshotId);
    }

    @Override
    public void onSnapshotFrozen(OffsetAndEpoch id) {
        // both writers have told already
    }

    @Override
    public void close() {
        files.close();
    }

    private record TwinWriter(RawSnapshotWriter model, RawSnapshotWriter files) implements RawSnapshotWriter {
        @Override
        public OffsetAndEpoch snapshotId() {
            return files.snapshotId();
        }

        @Override
        public long sizeInBytes() {
            return files.sizeInBytes();
        }

        @Override
        public void append(MemoryRecords records) {
            model.append(records);
            files.append(records);
        }

        @Override
        public void append(UnalignedMemoryRecords records) {
            model.append(records);
            files.append(records);
        }

        @Override
        public boolean isFrozen() {
            return files.isFrozen();
        }

        @Override
        public void freeze() {
            model.freeze();
            files.freeze();
        }

        @Override
        public void close() {
            model.close();
            files.close();
        }
    }
}
