package io.jofka.node.records.produce;

import io.jofka.api.batch.BatchBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Builds the batches of one request for one partition, each within the topic's maximum batch size. Not thread-safe. */
public final class PartitionBatchBuilder {
    private final int number;
    private final int partition;
    private final BatchBuilder open;
    private final int maxBatchBytes;
    private final List<ByteBuffer> closed = new ArrayList<>(0);
    private int count;
    private int closedBytes;
    private int previous = -1;

    /** @param number index of the partition within the request, from 0 */
    PartitionBatchBuilder(int number, int partition, BatchBuilder open, int maxBatchBytes) {
        this.number = number;
        this.partition = partition;
        this.open = open;
        this.maxBatchBytes = maxBatchBytes;
    }

    int number() {
        return number;
    }

    public int partition() {
        return partition;
    }

    /** Number of records so far. */
    int count() {
        return count;
    }

    /** The {@link #number} of the builder with the preceding records of this partition, or -1. */
    int previous() {
        return previous;
    }

    void follow(PartitionBatchBuilder full) {
        previous = full.number;
    }

    /** Whether the record would begin another batch. */
    boolean isFullFor(RecordFields record) {
        return open.recordCount() > 0
                && open.sizeBytes() + BatchBuilder.upperBound(record.key, record.value, record.headers())
                        > maxBatchBytes;
    }

    /** Adds the record. Returns false without adding it if it exceeds the topic's maximum batch size. */
    boolean append(RecordFields record, long timestampMs) {
        if (isFullFor(record)) {
            close();
        }
        open.append(timestampMs, record.key, record.value, record.headers());
        if (open.recordCount() == 1 && open.sizeBytes() > maxBatchBytes) {
            open.reset();
            return false;
        }
        count++;
        return true;
    }

    private void close() {
        ByteBuffer batch = open.build(0, -1);
        closed.add(batch);
        closedBytes += batch.remaining();
        open.reset();
    }

    void setProducer(Producer producer) {
        open.producer(producer.id(), producer.epoch(), producer.sequence());
    }

    /** Like {@link #setProducer}, in the producer's open transaction. */
    public void setTransactionalProducer(Producer producer) {
        setProducer(producer);
        open.transactional();
    }

    /** Whether all records are in one batch, as producers with sequence numbers require. */
    boolean isOneBatch() {
        return closed.isEmpty();
    }

    /** Completes the batches and returns them in one buffer. */
    public ByteBuffer build() {
        if (closed.isEmpty()) {
            return open.build(0, -1);
        }
        // the open batch is empty if the last record was too large
        if (open.recordCount() > 0) {
            close();
        }
        ByteBuffer all = ByteBuffer.allocate(closedBytes);
        for (ByteBuffer batch : closed) {
            all.put(batch);
        }
        return all.flip();
    }
}
