package io.jofka.node.records.produce;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.DueTime;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.fault.Fault;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the records of a request into batches. Remembers the partition and the index of each record, so that results
 * can be returned in the order of the request. Not thread-safe.
 */
public final class BatchCollector {
    private final TopicTarget target;
    private final int fixedPartition;
    private final PartitionChooser partitioner;
    private final boolean oneBatch;
    private final long nowMs;
    private final List<RecordHeader> trace;
    private final RecordEncoding encoding;

    private final List<PartitionBatchBuilder> batches = new ArrayList<>(2);
    private @Nullable Map<Integer, PartitionBatchBuilder> byPartition;
    private @Nullable PartitionBatchBuilder last;

    private int[] slotBatch = new int[4];
    private int[] slotIndex = new int[4];
    private long[] slotTime = new long[4];
    private int size;
    private boolean separatesBatches;

    /**
     * @param fixedPartition the only partition allowed, or -1
     * @param partitioner chooses the partition of records that name none
     * @param oneBatch whether each partition's records must fit into one batch, as sequence numbers require
     * @param nowMs timestamp for records without one
     * @param trace headers for records that do not have them
     */
    public BatchCollector(
            TopicTarget target,
            int fixedPartition,
            PartitionChooser partitioner,
            boolean oneBatch,
            long nowMs,
            List<RecordHeader> trace,
            RecordEncoding encoding) {
        this.target = target;
        this.fixedPartition = fixedPartition;
        this.partitioner = partitioner;
        this.oneBatch = oneBatch;
        this.nowMs = nowMs;
        this.trace = trace;
        this.encoding = encoding;
    }

    /** Gives every batch its own entry in {@link #batches}, and so its own outcome, since an append with a sequence number has one batch. */
    void separateBatches() {
        separatesBatches = true;
    }

    boolean hasTypedValues() {
        return encoding.hasTypedValues();
    }

    /** Adds the record, or reports why it is invalid. */
    public void add(RecordFields record, RecordLocation location, RecordErrors errors) {
        if (!encoding.apply(record, location, errors)) {
            return;
        }
        trace.forEach(record::headerIfAbsent);
        int partition = partitionOf(record, location, errors);
        if (partition < 0 || !addDueTime(record, location, errors)) {
            return;
        }
        // after the delay, about which clients ask with a dry run of a record that has nothing else
        if (!target.rules().check(record, nowMs, location, errors) || !record.requireValue(location, errors)) {
            return;
        }
        long time = record.timestampMs < 0 ? nowMs : record.timestampMs;
        PartitionBatchBuilder into = batchesOf(partition);
        if (separatesBatches && into.isFullFor(record)) {
            into = openAfter(into);
        }
        int index = into.count();
        if (!into.append(record, time)) {
            errors.add(
                    Fault.RECORD_TOO_LARGE,
                    location.pointer(""),
                    "The record is larger than the limit of " + target.maxMessageBytes()
                            + " bytes set by max.message.bytes of topic '"
                            + target.topic().name() + "'.");
            return;
        }
        if (oneBatch && !into.isOneBatch()) {
            errors.add(
                    Fault.RECORD_LIST_TOO_LARGE,
                    location.pointer(""),
                    "The records of an idempotent request must fit into one batch of " + target.maxMessageBytes()
                            + " bytes for each partition; this record no longer fits.");
            return;
        }
        addSlot(into, index, time);
    }

    /** Returns false if the delay is invalid. */
    private boolean addDueTime(RecordFields record, RecordLocation location, RecordErrors errors) {
        if (record.delayMs < 0 && record.deliverAtMs < 0) {
            return true;
        }
        long delayMs = record.delayMs >= 0 ? record.delayMs : record.deliverAtMs - nowMs;
        String pointer = location.pointer(record.delayMs >= 0 ? "/delayMs" : "/deliverAt");
        if (delayMs > DueTime.MAX_DELAY_MS
                || (delayMs >= target.retentionMs()
                        && !target.isHeld().test(target.topic().name()))) {
            errors.add(
                    Fault.INVALID_RECORD,
                    pointer,
                    delayMs > DueTime.MAX_DELAY_MS
                            ? "A delay must not be longer than a year."
                            : "Until a queue holds the topic, a delay must be shorter than the retention: retention.ms of topic '"
                                    + target.topic().name() + "' is " + target.retentionMs() + ".");
            return false;
        }
        record.header(DueTime.HEADER, DueTime.value(nowMs + delayMs));
        return true;
    }

    private int partitionOf(RecordFields record, RecordLocation location, RecordErrors errors) {
        if (record.partition < 0) {
            return fixedPartition >= 0 ? fixedPartition : partitioner.choose(record.key, record.sizeBytes());
        }
        if (record.partition >= target.partitions()) {
            errors.add(
                    Fault.INVALID_PARTITION,
                    location.pointer("/partition"),
                    "Partition " + record.partition + " does not exist; topic '"
                            + target.topic().name() + "' has " + target.partitions() + ".");
            return -1;
        }
        if (fixedPartition >= 0 && record.partition != fixedPartition) {
            errors.add(
                    Fault.INVALID_PARTITION,
                    location.pointer("/partition"),
                    "The record names partition " + record.partition + ", but the path names " + fixedPartition + ".");
            return -1;
        }
        return record.partition;
    }

    private PartitionBatchBuilder batchesOf(int partition) {
        PartitionBatchBuilder recent = last;
        if (recent != null && recent.partition() == partition) {
            return recent;
        }
        if (recent == null) {
            last = open(partition);
            return last;
        }
        Map<Integer, PartitionBatchBuilder> map = byPartition;
        if (map == null) {
            map = new HashMap<>();
            map.put(recent.partition(), recent);
            byPartition = map;
        }
        last = map.computeIfAbsent(partition, this::open);
        return last;
    }

    private PartitionBatchBuilder openAfter(PartitionBatchBuilder full) {
        PartitionBatchBuilder next = open(full.partition());
        next.follow(full);
        if (byPartition != null) {
            byPartition.put(next.partition(), next);
        }
        last = next;
        return next;
    }

    private PartitionBatchBuilder open(int partition) {
        BatchBuilder builder = new BatchBuilder(target.codec(), -1);
        PartitionBatchBuilder opened =
                new PartitionBatchBuilder(batches.size(), partition, builder, target.maxMessageBytes());
        batches.add(opened);
        return opened;
    }

    private void addSlot(PartitionBatchBuilder into, int index, long time) {
        if (size == slotBatch.length) {
            int larger = size * 4;
            slotBatch = Arrays.copyOf(slotBatch, larger);
            slotIndex = Arrays.copyOf(slotIndex, larger);
            slotTime = Arrays.copyOf(slotTime, larger);
        }
        slotBatch[size] = into.number();
        slotIndex[size] = index;
        slotTime[size] = time;
        size++;
    }

    /** Sets the producer in the header of every batch. Allowed only if each partition has a single batch. */
    void setProducer(Producer producer) {
        batches.forEach(of -> of.setProducer(producer));
    }

    /** Replaces the timestamps of the records in one partition by those that were stored before. */
    void useStoredTimestamps(int batch, long[] timesMs) {
        for (int slot = 0; slot < size; slot++) {
            if (slotBatch[slot] == batch && slotIndex[slot] < timesMs.length) {
                slotTime[slot] = timesMs[slotIndex[slot]];
            }
        }
    }

    public int size() {
        return size;
    }

    /** One entry per partition that received records, or more with {@link #separateBatches}. */
    public List<PartitionBatchBuilder> batches() {
        return batches;
    }

    /** Index in {@link #batches} of the record's partition. */
    public int batchOf(int slot) {
        return slotBatch[slot];
    }

    /** Index of the record within its partition. */
    public int indexOf(int slot) {
        return slotIndex[slot];
    }

    public long timeOf(int slot) {
        return slotTime[slot];
    }
}
