package io.jofka.node.broker.forward;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.forward.proto.Aborted;
import io.jofka.node.broker.forward.proto.Appended;
import io.jofka.node.broker.forward.proto.Data;
import io.jofka.node.broker.forward.proto.Digest;
import io.jofka.node.broker.forward.proto.EpochEnd;
import io.jofka.node.broker.forward.proto.FetchResult;
import io.jofka.node.broker.forward.proto.ForwardedProduceResponse;
import io.jofka.node.broker.forward.proto.Offsets;
import io.jofka.node.broker.forward.proto.RecordError;
import io.jofka.node.broker.forward.proto.Refusal;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogSlice;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32;

/** Converts between the values of the broker's services and the messages that nodes exchange. */
final class ForwardCodec {
    private ForwardCodec() {}

    static Refusal rejection(Fault fault, String detail) {
        return Refusal.newBuilder().setFault(fault.name()).setDetail(detail).build();
    }

    /**
     * A fault that this version does not know comes from a newer node; its detail explains it. Only existing partitions
     * are requested, so a leader that does not know one has an older image.
     */
    static Fault fault(Refusal rejection) {
        if (rejection.getFault().equals(Fault.UNKNOWN_TOPIC_OR_PARTITION.name())) {
            return Fault.LEADER_NOT_AVAILABLE;
        }
        return Fault.named(rejection.getFault()).orElse(Fault.INTERNAL);
    }

    static Offsets of(PartitionOffsets offsets) {
        return Offsets.newBuilder()
                .setLogStart(offsets.logStartOffset())
                .setLastStable(offsets.lastStableOffset())
                .setHighWatermark(offsets.highWatermark())
                .setLogEnd(offsets.logEndOffset())
                .setEpoch(offsets.leaderEpoch())
                .build();
    }

    static PartitionOffsets of(Offsets offsets) {
        return new PartitionOffsets(
                offsets.getLogStart(),
                offsets.getLastStable(),
                offsets.getHighWatermark(),
                offsets.getLogEnd(),
                offsets.getEpoch());
    }

    static EpochEnd of(Log.EpochEnd end) {
        return EpochEnd.newBuilder()
                .setEpoch(end.epoch())
                .setEnd(end.endOffset())
                .build();
    }

    static Log.EpochEnd of(EpochEnd end) {
        return new Log.EpochEnd(end.getEpoch(), end.getEnd());
    }

    static ForwardedProduceResponse of(ProduceOutcome outcome) {
        ForwardedProduceResponse.Builder response = ForwardedProduceResponse.newBuilder();
        switch (outcome) {
            case ProduceOutcome.Appended a ->
                response.setAppended(Appended.newBuilder()
                        .setBaseOffset(a.baseOffset())
                        .setLastOffset(a.lastOffset())
                        .setAppendTimeMs(a.logAppendTimeMs())
                        .setLogStart(a.logStartOffset())
                        .setDuplicate(a.duplicate()));
            case ProduceOutcome.Rejected r -> {
                Refusal.Builder rejection =
                        Refusal.newBuilder().setFault(r.fault().name()).setDetail(r.detail());
                r.recordErrors()
                        .forEach(e -> rejection.addErrors(RecordError.newBuilder()
                                .setIndex(e.batchIndex())
                                .setDetail(e.detail())));
                response.setRefused(rejection);
            }
            case ProduceOutcome.Unknown u -> response.setUnknown(rejection(u.fault(), u.detail()));
        }
        return response.build();
    }

    static ProduceOutcome of(ForwardedProduceResponse response) {
        return switch (response.getOutcomeCase()) {
            case APPENDED -> {
                Appended a = response.getAppended();
                yield new ProduceOutcome.Appended(
                        a.getBaseOffset(), a.getLastOffset(), a.getAppendTimeMs(), a.getLogStart(), a.getDuplicate());
            }
            case REFUSED ->
                new ProduceOutcome.Rejected(
                        fault(response.getRefused()),
                        response.getRefused().getDetail(),
                        response.getRefused().getErrorsList().stream()
                                .map(e -> new ProduceOutcome.RecordError(e.getIndex(), e.getDetail()))
                                .toList());
            case UNKNOWN ->
                new ProduceOutcome.Unknown(
                        fault(response.getUnknown()), response.getUnknown().getDetail());
            case OUTCOME_NOT_SET ->
                new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "The leader's response cannot be read.");
        };
    }

    /** Copies the bytes of the slice; the caller closes it. */
    static FetchResult of(FetchOutcome outcome, boolean digestOnly) {
        FetchResult.Builder result = FetchResult.newBuilder();
        switch (outcome) {
            case FetchOutcome.Data(LogSlice slice, PartitionOffsets offsets, List<Log.AbortedTransaction> aborted) -> {
                Data.Builder data =
                        Data.newBuilder().setBaseOffset(slice.baseOffset()).setNextOffset(slice.nextOffset());
                if (!slice.isEmpty() && digestOnly) {
                    data.setDigest(digest(slice.toBuffer()));
                } else if (!slice.isEmpty()) {
                    data.setBatches(ByteString.copyFrom(slice.toBuffer()));
                }
                aborted.forEach(a -> data.addAborted(Aborted.newBuilder()
                        .setProducerId(a.producerId())
                        .setFirst(a.firstOffset())
                        .setLast(a.lastOffset())
                        .setStable(a.lastStableOffset())));
                result.setData(data).setOffsets(of(offsets));
            }
            case FetchOutcome.Diverged d -> result.setDiverged(of(d.end())).setOffsets(of(d.offsets()));
            case FetchOutcome.Rejected r ->
                result.setRefused(rejection(r.fault(), r.detail()))
                        .setOffsets(of(r.offsets()))
                        .setHasFailed(!r.isLoading())
                        .setNextOffset(r.nextOffset());
        }
        return result.build();
    }

    static Digest digest(ByteBuffer batches) {
        CRC32 crc = new CRC32();
        crc.update(batches.duplicate());
        return Digest.newBuilder()
                .setSize(batches.remaining())
                .setCrc((int) crc.getValue())
                .build();
    }

    static FetchOutcome of(FetchResult result) {
        PartitionOffsets offsets = of(result.getOffsets());
        return switch (result.getOutcomeCase()) {
            case DATA ->
                new FetchOutcome.Data(
                        new ReceivedSlice(result.getData()),
                        offsets,
                        result.getData().getAbortedList().stream()
                                .map(a -> new Log.AbortedTransaction(
                                        a.getProducerId(), a.getFirst(), a.getLast(), a.getStable()))
                                .toList());
            case DIVERGED -> new FetchOutcome.Diverged(of(result.getDiverged()), offsets);
            case REFUSED ->
                new FetchOutcome.Rejected(
                        fault(result.getRefused()),
                        result.getRefused().getDetail(),
                        offsets,
                        -1,
                        fault(result.getRefused()) == Fault.REMOTE_UNAVAILABLE && !result.getHasFailed(),
                        result.getNextOffset());
            case OUTCOME_NOT_SET ->
                new FetchOutcome.Rejected(Fault.INTERNAL, "The leader's response cannot be read.", offsets);
        };
    }
}
