package io.jofka.node.queues.coordinator;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.DueTime;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.PartitionScan;
import io.jofka.node.queues.proto.Scan;
import io.jofka.node.queues.proto.ScanPosition;
import io.jofka.node.queues.proto.ScanResult;
import io.jofka.node.queues.proto.Span;
import io.jofka.node.records.read.AbortedFilter;
import io.jofka.node.storage.StorageFailure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** Finds the next records  of partitions. Thread-safe; blocks. */
record LogScanner(Function<FetchService.FetchRequest, List<FetchOutcome>> log, MetadataImages images) {
    private static final int MAX_PARTITION_BYTES = 1 << 20;
    private static final int MAX_BYTES = 16 << 20;
    private static final int BYTES_PER_SPAN = 16 << 10;

    ScanResult scan(Scan scan) {
        // only the first partition with records can return a batch that is larger than its limit
        List<ScanPosition> asked = new ArrayList<>(scan.getPositionsList());
        Collections.rotate(
                asked,
                asked.isEmpty()
                        ? 0
                        : Math.floorMod(
                                Long.hashCode(asked.getFirst().getNumber() * 0x9E37_79B9_7F4A_7C15L), asked.size()));
        List<FetchService.FetchPosition> positions = asked.stream()
                .map(position -> new FetchService.FetchPosition(
                        Ids.of(position.getPartition()), position.getOffset(), -1, position.getLastEpoch(), (int)
                                Math.min(MAX_PARTITION_BYTES, (long) position.getMaxSpans() * BYTES_PER_SPAN)))
                .toList();
        FetchService.Isolation isolation = scan.getReadCommitted()
                ? FetchService.Isolation.READ_COMMITTED
                : FetchService.Isolation.READ_UNCOMMITTED;
        List<FetchOutcome> outcomes =
                log.apply(new FetchService.FetchRequest(positions, 1, MAX_BYTES, scan.getWaitMs(), isolation));
        try {
            ScanResult.Builder result = ScanResult.newBuilder();
            for (int i = 0; i < asked.size(); i++) {
                PartitionScan.Builder one = partition(scan, asked.get(i), outcomes.get(i));
                one.setSkippedBeforeStart(OffsetGaps.skipped(
                        images.current(), positions.get(i).partition(), one.getNext(), one.getLogStart()));
                long from = Math.max(one.getNext(), one.getLogStart());
                result.addPartitions(one.setSkipped(
                        OffsetGaps.skipped(images.current(), positions.get(i).partition(), from, one.getEnd())));
            }
            return result.build();
        } finally {
            FetchOutcome.close(outcomes);
        }
    }

    static PartitionScan.Builder unchanged(ScanPosition position) {
        return PartitionScan.newBuilder()
                .setPartition(position.getPartition())
                .setNumber(position.getNumber())
                .setNext(position.getOffset())
                .setLastEpoch(position.getLastEpoch());
    }

    private static PartitionScan.Builder partition(Scan scan, ScanPosition position, FetchOutcome outcome) {
        PartitionScan.Builder result = unchanged(position);
        PartitionOffsets offsets = switch (outcome) {
            case FetchOutcome.Data data -> data.offsets();
            case FetchOutcome.Diverged diverged -> diverged.offsets();
            case FetchOutcome.Rejected rejected -> rejected.offsets();
        };
        result.setLogStart(offsets.logStartOffset())
                .setEnd(scan.getReadCommitted() ? offsets.lastStableOffset() : offsets.highWatermark());
        return switch (outcome) {
            case FetchOutcome.Data data -> position.getMaxSpans() == 0 ? result : spans(scan, position, data, result);
            case FetchOutcome.Diverged _
            when position.getLastEpoch() > offsets.leaderEpoch() ->
                result.setProblem("The leader of a partition is out of date.");
            case FetchOutcome.Diverged diverged ->
                result.setDiverged(true)
                        .setNext(Math.min(position.getOffset(), diverged.end().endOffset()))
                        .setLastEpoch(diverged.end().epoch());
            case FetchOutcome.Rejected rejected
            when rejected.fault() != Fault.OFFSET_OUT_OF_RANGE ->
                result.setProblem(rejected.detail().isEmpty() ? rejected.fault().title() + "." : rejected.detail());
            // retention has passed the offset, or the last record of its epoch
            case FetchOutcome.Rejected _ when position.getOffset() <= offsets.logEndOffset() -> result.setLastEpoch(-1);
            case FetchOutcome.Rejected _
            when position.getLastEpoch() >= 0 ->
                result.setDiverged(true).setNext(offsets.logStartOffset()).setLastEpoch(-1);
            case FetchOutcome.Rejected rejected -> result.setProblem(rejected.detail());
        };
    }

    private static PartitionScan.Builder spans(
            Scan scan, ScanPosition position, FetchOutcome.Data data, PartitionScan.Builder result) {
        if (data.slice().isEmpty()) {
            return result;
        }
        AbortedFilter aborted = new AbortedFilter(data.aborted());
        try {
            for (BatchReader batch : BatchSequence.of(data.slice().toBuffer(), QueueReader.INFLATION)) {
                if (result.getSpansCount() >= position.getMaxSpans()) {
                    break;
                }
                BatchHeader header = batch.header();
                boolean hidden = aborted.excludes(batch) || header.isControl();
                long from = Math.max(result.getNext(), header.baseOffset());
                result.setLastEpoch(header.leaderEpoch()).setNext(header.nextOffset());
                if (!hidden) {
                    addSpans(scan, batch, from, position.getMaxSpans(), result);
                }
            }
            return result;
        } catch (StorageFailure | BadBatch failure) {
            return unchanged(position).setProblem(String.valueOf(failure.getMessage()));
        }
    }

    /** Decodes the batch only if necessary. Undecodable records become dead records when they are delivered. */
    private static void addSpans(Scan scan, BatchReader batch, long from, int maxSpans, PartitionScan.Builder result) {
        BatchHeader header = batch.header();
        boolean compacted = header.recordCount() != header.nextOffset() - header.baseOffset();
        Span.Builder whole = Span.newBuilder()
                .setFirst(from)
                .setCount((int) (header.nextOffset() - from))
                .setBytes(header.sizeBytes())
                .setEpoch(header.leaderEpoch())
                .setTimestampMs(header.maxTimestampMs());
        List<LogRecord> records;
        try {
            records = scan.getDelays() || scan.getKeys() || compacted ? batch.toList() : null;
        } catch (BadBatch undecodable) {
            records = null;
        }
        if (records == null) {
            result.addSpans(whole);
            return;
        }
        Span.Builder span = null;
        for (LogRecord record : records) {
            ByteBuffer key = record.key();
            long keyHash = scan.getKeys() && key != null ? Ids.hash(key) : 0;
            long dueMs = scan.getDelays() ? DueTime.of(record) : 0;
            if (record.offset() < from) {
                continue;
            } else if (span != null && continues(span, record.offset(), keyHash, dueMs)) {
                span.setCount(span.getCount() + 1);
            } else if (result.getSpansCount() >= maxSpans) {
                result.setNext(record.offset());
                break;
            } else {
                span = result.addSpansBuilder()
                        .mergeFrom(whole.build())
                        .setFirst(record.offset())
                        .setCount(1)
                        .setDueMs(dueMs)
                        .setKeyHash(keyHash);
            }
            span.setBytes((int) ((long) header.sizeBytes() * span.getCount() / records.size()));
        }
    }

    private static boolean continues(Span.Builder span, long offset, long keyHash, long dueMs) {
        return keyHash == 0
                && span.getKeyHash() == 0
                && span.getDueMs() == dueMs
                && span.getFirst() + span.getCount() == offset;
    }
}
