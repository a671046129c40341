package io.jofka.node.kafka;

import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import org.apache.kafka.common.network.TransferableChannel;
import org.apache.kafka.common.record.internal.DefaultRecordsSend;
import org.apache.kafka.common.record.internal.RecordsSend;
import org.apache.kafka.common.record.internal.TransferableRecords;

/**
 * Wraps a slice of the log as records for the codec, which only needs the size and position and never reads the
 * content. Owns the slice; closing it twice has no effect. Owned by one thread at a time.
 */
public final class SliceRecords implements TransferableRecords, AutoCloseable {
    private final LogSlice slice;
    private final int sizeBytes;
    private boolean closed;

    public SliceRecords(LogSlice slice) {
        this.slice = slice;
        this.sizeBytes = slice.sizeBytes();
    }

    @Override
    public int sizeInBytes() {
        return sizeBytes;
    }

    LogSlice slice() {
        return slice;
    }

    @Override
    public int writeTo(TransferableChannel channel, int position, int remaining) throws IOException {
        return (int) slice.transferTo(position, remaining, channel);
    }

    @Override
    public RecordsSend<SliceRecords> toSend() {
        return new DefaultRecordsSend<>(this);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            slice.close();
        }
    }
}
