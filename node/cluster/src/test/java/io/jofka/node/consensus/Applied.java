package io.jofka.node.consensus;

import static io.jofka.node.consensus.QuorumHistory.digest;
import static io.jofka.node.consensus.QuorumHistory.require;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A state machine above the log: its state is a digest of all that it was told. It hands on to the listener of a whole
 * node, if there is one. One thread.
 */
final class Applied implements MetadataLog.Listener {
    private static final int PADDING = 100;

    private final int node;
    private final QuorumHistory history;
    long index = -1;
    int term;
    long digest;
    private MetadataLog.Listener above = new Nobody();
    /** Term that this node leads as far as it was told; -1 for none. */
    int led = -1;

    Applied(int node, QuorumHistory history) {
        this.node = node;
        this.history = history;
    }

    @Override
    public void loaded(long upTo, int ofTerm, Iterator<byte[]> records) {
        index = upTo;
        term = ofTerm;
        digest = records.hasNext() ? ByteBuffer.wrap(records.next()).getLong() : 0;
        led = -1;
        above.loaded(upTo, ofTerm, records);
    }

    /** Who else is told from now on; a process that has ended hears nothing. */
    void handOn(MetadataLog.Listener listener) {
        above = listener;
    }

    void end() {
        above = new Nobody();
    }

    @Override
    public void committed(int ofTerm, List<MetadataLog.Committed> records) {
        for (MetadataLog.Committed record : records) {
            require(record.index() > index, () -> "node " + node + " is told " + record.index() + " after " + index);
            index = record.index();
            digest = digest(digest, index, record.bytes());
        }
        term = ofTerm;
        above.committed(ofTerm, records);
    }

    @Override
    public void leader(int nodeId, int ofTerm) {
        led = nodeId == node ? ofTerm : -1;
        if (led >= 0) {
            history.isUpToDate(node, index, ofTerm);
        }
        above.leader(nodeId, ofTerm);
    }

    @Override
    public void failed(Throwable fault) {
        throw new AssertionError("only threads report faults this way", fault);
    }

    /** The state as a checkpoint keeps it, large enough to be fetched in pieces. */
    Iterator<byte[]> state() {
        List<byte[]> records = new ArrayList<>();
        records.add(encoded(digest));
        for (long i = 0; i < index % 10; i++) {
            records.add(new byte[PADDING]);
        }
        return records.iterator();
    }

    static byte[] encoded(long digest) {
        return ByteBuffer.allocate(Long.BYTES).putLong(digest).array();
    }

    private static final class Nobody implements MetadataLog.Listener {
        @Override
        public void loaded(long upTo, int ofTerm, Iterator<byte[]> records) {
            // the digest is all
        }

        @Override
        public void committed(int ofTerm, List<MetadataLog.Committed> records) {
            // the digest is all
        }

        @Override
        public void leader(int nodeId, int ofTerm) {
            // the digest is all
        }

        @Override
        public void failed(Throwable fault) {
            throw new AssertionError("only threads report faults this way", fault);
        }
    }
}
