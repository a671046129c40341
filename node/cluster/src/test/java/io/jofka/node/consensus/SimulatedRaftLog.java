package io.jofka.node.consensus;

import static io.jofka.node.consensus.QuorumHistory.require;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.raft.ValidOffsetAndEpoch;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/**
 * The engine's log in memory, with what a disk keeps of it: appended batches, and truncations too, are lost in a power cut
 * unless they were flushed. It outlives the runs of the engine, which {@link #open} it. One thread.
 */
final class SimulatedRaftLog implements RaftLog {
    /** A batch as it was appended; {@code end} is exclusive, {@code voters} the set that it makes valid. */
    record Entry(long base, long end, int epoch, byte[] bytes, Optional<VoterSet> voters) {}

    private final Fuse fuse;
    private final Consumer<Mark> marks;
    private final List<Entry> entries = new ArrayList<>();
    private final TreeMap<OffsetAndEpoch, SimulatedCheckpoint> checkpoints = new TreeMap<>();
    private final SimulatedEpochs epochs = new SimulatedEpochs();
    private long start;
    private long end;
    private long watermark;
    /** Everything before it is on disk. */
    private long flushed;
    /** What the disk still has behind {@link #flushed} since a truncation was not flushed. */
    private List<Entry> ghosts = List.of();

    SimulatedRaftLog(Fuse fuse, Consumer<Mark> marks) {
        this.fuse = fuse;
        this.marks = marks;
    }

    List<Entry> entries() {
        return entries;
    }

    /** A run of the engine begins; where the log starts is only known from what is left of it. */
    void open() {
        start = entries.isEmpty() ? start : entries.getFirst().base;
        watermark = start;
        epochs.cutFrom(end);
        truncateToLatestSnapshot();
    }

    /** Only what was flushed is sure to be there; not even that where the disk lies. */
    void cutPower(SplittableRandom random, boolean lies) {
        if (lies) {
            flushed = start + random.nextLong(1 + flushed - start);
        }
        if (!ghosts.isEmpty() && random.nextBoolean()) {
            keepUntil(ghosts.getFirst().base);
            entries.addAll(ghosts);
            end = entries.getLast().end;
        } else {
            int kept = indexOf(flushed);
            while (kept < entries.size() && random.nextBoolean()) {
                kept++;
            }
            keepUntil(kept == 0 ? start : entries.get(kept - 1).end);
        }
        flushed = end;
        ghosts = List.of();
        epochs.cutFrom(end);
        entries.forEach(entry -> epochs.assign(entry.epoch, entry.base));
    }

    private void keepUntil(long offset) {
        while (!entries.isEmpty() && entries.getLast().end > offset) {
            entries.removeLast();
        }
        end = Math.min(end, offset);
    }

    // ---------------------------------------------------------------- append and read

    @Override
    public LogAppendInfo appendAsLeader(Records records, int epoch) {
        return append(records, epoch, true);
    }

    @Override
    public LogAppendInfo appendAsFollower(Records records, int epoch) {
        return append(records, epoch, false);
    }

    private LogAppendInfo append(Records records, int epoch, boolean leading) {
        fuse.burn();
        long first = end;
        for (RecordBatch batch : records.batches()) {
            require(!leading || batch.partitionLeaderEpoch() == epoch, () -> "a leader wrote a batch of another term");
            if (batch.partitionLeaderEpoch() > epoch) {
                break;
            }
            require(batch.baseOffset() == end, () -> "appended at " + batch.baseOffset() + ", the log ends at " + end);
            ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
            batch.writeTo(bytes);
            epochs.assign(batch.partitionLeaderEpoch(), batch.baseOffset());
            end = batch.nextOffset();
            entries.add(new Entry(batch.baseOffset(), end, batch.partitionLeaderEpoch(), bytes.array(), voters(batch)));
        }
        return new LogAppendInfo(first, end - 1);
    }

    static Optional<VoterSet> voters(RecordBatch batch) {
        Optional<VoterSet> found = Optional.empty();
        if (batch.isControlBatch()) {
            for (Record one : batch) {
                if (ControlRecordType.parse(one.key()) == ControlRecordType.KRAFT_VOTERS) {
                    found = Optional.of(VoterSet.fromVotersRecord(ControlRecordUtils.deserializeVotersRecord(one)));
                }
            }
        }
        return found;
    }

    /** The voters of the last record of voters, in the log or else in the checkpoint before it. */
    VoterSet lastVoters() {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (entries.get(i).voters.isPresent()) {
                return entries.get(i).voters.get();
            }
        }
        return checkpoints.isEmpty()
                ? VoterSet.empty()
                : checkpoints.lastEntry().getValue().voters();
    }

    /** Place of the batch that has the offset, or would. */
    int indexOf(long offset) {
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).end > offset) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    @Override
    public LogFetchInfo read(long from, Isolation isolation, int maxBytes) {
        if (from < start || from > end) {
            throw new OffsetOutOfRangeException(from + " is not in " + start + " to " + end);
        }
        long limit = isolation == Isolation.COMMITTED ? watermark : end;
        int first = indexOf(from);
        int last = first;
        int size = 0;
        while (last < entries.size()
                && entries.get(last).end <= limit
                && (size == 0 || size + entries.get(last).bytes.length <= maxBytes)) {
            size += entries.get(last++).bytes.length;
        }
        ByteBuffer bytes = ByteBuffer.allocate(size);
        entries.subList(first, last).forEach(entry -> bytes.put(entry.bytes));
        return new LogFetchInfo(
                MemoryRecords.readableRecords(bytes.flip()),
                new LogOffsetMetadata(last > first ? entries.get(first).base : from));
    }

    // ---------------------------------------------------------------- ends

    @Override
    public int lastFetchedEpoch() {
        return epochs.latest()
                .orElseGet(
                        () -> checkpoints.isEmpty() ? 0 : checkpoints.lastKey().epoch());
    }

    @Override
    public OffsetAndEpoch endOffsetForEpoch(int epoch) {
        OffsetAndEpoch found = epochs.endOf(epoch, end).orElseGet(() -> new OffsetAndEpoch(end, lastFetchedEpoch()));
        return earliestSnapshotId()
                .filter(first -> first.offset() == found.offset() && found.epoch() == epoch)
                .orElse(found);
    }

    @Override
    public LogOffsetMetadata endOffset() {
        return new LogOffsetMetadata(end);
    }

    @Override
    public LogOffsetMetadata highWatermark() {
        return new LogOffsetMetadata(watermark);
    }

    @Override
    public long startOffset() {
        return start;
    }

    @Override
    public void initializeLeaderEpoch(int epoch) {
        fuse.burn();
        epochs.assign(epoch, end);
    }

    @Override
    public void updateHighWatermark(LogOffsetMetadata to) {
        watermark = Math.clamp(to.offset(), start, end);
    }

    @Override
    public void flush(boolean activeSegmentToo) {
        fuse.burn();
        flushed = end;
        ghosts = List.of();
    }

    @Override
    public void truncateTo(long offset) {
        fuse.burn();
        if (offset < watermark) {
            throw new IllegalArgumentException("truncation to " + offset + " below the watermark " + watermark);
        }
        List<Entry> cut = new ArrayList<>(entries.subList(indexOf(offset), entries.size()));
        require(cut.isEmpty() || cut.getFirst().base == offset, () -> "a batch would be cut in two at " + offset);
        if (!cut.isEmpty()) {
            marks.accept(Mark.TRUNCATED);
        }
        cut.removeIf(entry -> entry.end > flushed);
        if (!cut.isEmpty()) {
            cut.addAll(ghosts);
            ghosts = cut;
        }
        keepUntil(offset);
        flushed = Math.min(flushed, end);
        epochs.cutFrom(end);
    }

    // ---------------------------------------------------------------- checkpoints

    @Override
    public boolean truncateToLatestSnapshot() {
        int latest = epochs.latest().orElse(0);
        Map.Entry<OffsetAndEpoch, SimulatedCheckpoint> newest = checkpoints.lastEntry();
        if (newest == null
                || newest.getKey().epoch() < latest
                || (newest.getKey().epoch() == latest && newest.getKey().offset() <= end)) {
            return false;
        }
        fuse.burn();
        marks.accept(Mark.CHECKPOINT_INSTALLED);
        entries.clear();
        epochs.clear();
        start = newest.getKey().offset();
        end = start;
        watermark = start;
        flushed = start;
        ghosts = List.of();
        checkpoints.headMap(newest.getKey(), false).clear();
        return true;
    }

    @Override
    public boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
        if (!checkpoints.containsKey(id) || start >= id.offset() || id.offset() > watermark) {
            return false;
        }
        fuse.burn();
        start = id.offset();
        flushed = Math.max(flushed, start);
        epochs.cutBefore(start);
        checkpoints.headMap(id, false).clear();
        return true;
    }

    /** As in the engine's own log nothing is dropped before it is large or old. */
    @Override
    public boolean maybeClean() {
        return false;
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
        if (id.offset() < start) {
            return Optional.empty();
        }
        int at = indexOf(id.offset());
        if (id.offset() > watermark
                || validateOffsetAndEpoch(id.offset(), id.epoch()).kind() != ValidOffsetAndEpoch.Kind.VALID
                || (at < entries.size() && entries.get(at).base != id.offset())) {
            throw new IllegalArgumentException("no checkpoint can be made at " + id);
        }
        return createNewSnapshotUnchecked(id);
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
        return checkpoints.containsKey(id)
                ? Optional.empty()
                : Optional.of(new SimulatedCheckpoint.Writer(id, frozen -> {
                    fuse.burn();
                    checkpoints.put(id, frozen);
                }));
    }

    @Override
    public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
        return Optional.ofNullable(checkpoints.get(id));
    }

    @Override
    public Optional<RawSnapshotReader> latestSnapshot() {
        return latestSnapshotId().flatMap(this::readSnapshot);
    }

    @Override
    public Optional<OffsetAndEpoch> latestSnapshotId() {
        return checkpoints.isEmpty() ? Optional.empty() : Optional.of(checkpoints.lastKey());
    }

    @Override
    public Optional<OffsetAndEpoch> earliestSnapshotId() {
        return checkpoints.isEmpty() ? Optional.empty() : Optional.of(checkpoints.firstKey());
    }

    @Override
    public void onSnapshotFrozen(OffsetAndEpoch id) {
        // the writer has told already
    }

    @Override
    public TopicPartition topicPartition() {
        return RaftEngine.LOG;
    }

    @Override
    public Uuid topicId() {
        return Uuid.METADATA_TOPIC_ID;
    }
}
