package io.jofka.node.consensus;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.snapshot.SnapshotReader;

/**
 * Forwards the engine's callbacks to {@link MetadataLog.Listener} and completes pending appends. Confined to the
 * engine's thread.
 */
record EngineListener(MetadataLog.Listener listener, PendingCommits waiting) implements RaftClient.Listener<byte[]> {
    @Override
    public void handleCommit(BatchReader<byte[]> reader) {
        try (reader) {
            while (reader.hasNext()) {
                Batch<byte[]> batch = reader.next();
                if (!batch.records().isEmpty()) {
                    listener.committed(batch.epoch(), toIndexedRecords(batch));
                }
                waiting.completeUpTo(batch.lastOffset(), batch.epoch());
            }
        }
    }

    static List<MetadataLog.Committed> toIndexedRecords(Batch<byte[]> batch) {
        List<MetadataLog.Committed> records = new ArrayList<>(batch.records().size());
        long index = batch.baseOffset();
        for (byte[] record : batch.records()) {
            records.add(new MetadataLog.Committed(index++, record));
        }
        return records;
    }

    @Override
    public void handleLoadSnapshot(SnapshotReader<byte[]> reader) {
        try (reader) {
            listener.loaded(reader.lastContainedLogOffset(), reader.lastContainedLogEpoch(), flatten(reader));
        }
    }

    @Override
    public void handleLoadBootstrap(SnapshotReader<byte[]> reader) {
        reader.close();
    }

    @Override
    public void handleLeaderChange(LeaderAndEpoch leader) {
        waiting.failBeforeTerm(leader.epoch(), "leadership was lost before the commit");
        listener.leader(leader.leaderId().orElse(-1), leader.epoch());
    }

    private static Iterator<byte[]> flatten(SnapshotReader<byte[]> reader) {
        return new Iterator<>() {
            private Iterator<byte[]> batch = Collections.emptyIterator();

            @Override
            public boolean hasNext() {
                while (!batch.hasNext() && reader.hasNext()) {
                    batch = reader.next().records().iterator();
                }
                return batch.hasNext();
            }

            @Override
            public byte[] next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return batch.next();
            }
        };
    }
}
