package io.jofka.node.partition;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Encodes a {@link ProducerState} as of an offset. Layout, big-endian: version (2 bytes), offset (8), whether producers
 * were forgotten (1), number of entries (4), entries, CRC32C of everything before it (4). An entry: producer id (8),
 * epoch (2), last timestamp (8), last seen (8), start of the open transaction (8), coordinator epoch (4), number of
 * batches (1; -1 if there are none because a marker raised the epoch), and for each batch first and last sequence (4
 * each), base and last offset (8 each) and timestamp (8).
 * Decoding checks every count against the remaining bytes before it allocates memory.
 */
public final class ProducerSnapshot {
    private static final short VERSION = 2;
    private static final int HEAD = 2 + 8 + 1 + 4;
    private static final int ENTRY = 8 + 2 + 8 + 8 + 8 + 4 + 1;
    private static final int BATCH = 4 + 4 + 8 + 8 + 8;
    private static final int CRC = 4;
    /** In place of the number of batches; versions that do not know it rebuild the state from the log. */
    private static final byte RESTARTS = -1;

    private ProducerSnapshot() {}

    /** @param state includes everything in the log below {@code offset} */
    public static byte[] encode(ProducerState state, long offset) {
        int size = HEAD + CRC;
        for (ProducerEntry entry : state.entries()) {
            size = Math.addExact(size, ENTRY + BATCH * entry.batches().size());
        }
        ByteBuffer out = ByteBuffer.allocate(size);
        out.putShort(VERSION).putLong(offset).put((byte) (state.hasEvictedProducers() ? 1 : 0));
        out.putInt(state.size());
        for (ProducerEntry entry : state.entries()) {
            out.putLong(entry.producerId())
                    .putShort(entry.epoch())
                    .putLong(entry.lastTimestampMs())
                    .putLong(entry.lastSeenMs())
                    .putLong(entry.openTransactionStart())
                    .putInt(entry.coordinatorEpoch())
                    .put(entry.restarts() ? RESTARTS : (byte) entry.batches().size());
            for (RememberedBatch batch : entry.batches()) {
                out.putInt(batch.firstSequence())
                        .putInt(batch.lastSequence())
                        .putLong(batch.baseOffset())
                        .putLong(batch.lastOffset())
                        .putLong(batch.timestampMs());
            }
        }
        out.putInt(crc(out.array(), out.position()));
        return out.array();
    }

    /** Returns the state, or empty if the bytes are damaged, of another version or for another offset. Never throws. */
    public static Optional<ProducerState> decode(byte[] bytes, long offset, int maxProducers) {
        if (bytes.length < HEAD + CRC) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int end = bytes.length - CRC;
        if (in.getInt(end) != crc(bytes, end) || in.getShort() != VERSION || in.getLong() != offset) {
            return Optional.empty();
        }
        in.limit(end);
        boolean hasEvicted = in.get() != 0;
        int count = in.getInt();
        if (count < 0 || count > in.remaining() / ENTRY) {
            return Optional.empty();
        }
        ProducerState state = new ProducerState(maxProducers);
        state.setEvictedProducers(hasEvicted);
        try {
            for (int i = 0; i < count; i++) {
                Optional<ProducerEntry> entry = entry(in, offset);
                if (entry.isEmpty()) {
                    return Optional.empty();
                }
                state.put(entry.get());
            }
        } catch (BufferUnderflowException e) {
            return Optional.empty();
        }
        return in.hasRemaining() ? Optional.empty() : Optional.of(state);
    }

    private static Optional<ProducerEntry> entry(ByteBuffer in, long offset) {
        long id = in.getLong();
        short epoch = in.getShort();
        long lastTimestampMs = in.getLong();
        long lastSeenMs = in.getLong();
        long open = in.getLong();
        int coordinatorEpoch = in.getInt();
        byte lastField = in.get();
        boolean restarts = lastField == RESTARTS;
        int batchCount = restarts ? 0 : lastField;
        if (id < 0
                || open < -1
                || open >= offset
                || batchCount < 0
                || batchCount > ProducerEntry.MAX_RETAINED_BATCHES) {
            return Optional.empty();
        }
        List<RememberedBatch> batches = new ArrayList<>(batchCount);
        for (int i = 0; i < batchCount; i++) {
            RememberedBatch batch =
                    new RememberedBatch(in.getInt(), in.getInt(), in.getLong(), in.getLong(), in.getLong());
            if (batch.firstSequence() < 0
                    || batch.lastSequence() < 0
                    || batch.baseOffset() < 0
                    || batch.lastOffset() < batch.baseOffset()
                    || batch.lastOffset() >= offset) {
                return Optional.empty();
            }
            batches.add(batch);
        }
        return Optional.of(new ProducerEntry(
                id,
                epoch,
                batches,
                lastTimestampMs,
                lastSeenMs,
                open,
                coordinatorEpoch,
                restarts,
                NumberedTransaction.NONE));
    }

    private static int crc(byte[] bytes, int count) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, count);
        return (int) crc.getValue();
    }
}
