package io.jofka.node.tier.format;

import com.google.protobuf.ByteString;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.partition.ProducerSnapshot;
import io.jofka.node.partition.ProducerState;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.tier.proto.AbortedRange;
import io.jofka.node.tier.proto.Block;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.EpochStart;
import io.jofka.node.tier.proto.Trailer;
import io.jofka.node.tier.store.ObjectStore;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Derives the trailer, the manifest entry and the MD5 of a data object from its blocks, which it does not keep. */
public final class ObjectSummary {
    private final DataObject.Builder entry;
    private final ProducerState producers;
    private final Trailer.Builder trailer = Trailer.newBuilder();
    private final List<EpochStart> epochs = new ArrayList<>();
    private final MessageDigest md5 = ObjectStore.Content.digest();
    private long maxProducerId = -1;

    /** @param tail the bytes of the object after its batches */
    public record Finished(
            DataObject entry,
            List<Block> blocks,
            ByteString tail,
            String md5,
            List<EpochStart> epochs,
            long maxProducerId) {}

    /**
     * @param producers the state at the base offset; it is updated
     * @param writtenMs no record of the object was written later
     */
    public ObjectSummary(ObjectKey key, long baseOffset, ProducerState producers, long writtenMs) {
        this.producers = producers;
        entry = DataObject.newBuilder()
                .setVersion(key.version())
                .setLeaderEpoch(key.leaderEpoch())
                .setRandom(key.random())
                .setBaseOffset(baseOffset)
                .setEndOffset(baseOffset)
                .setMaxTimestamp(-1)
                .setWrittenMs(writtenMs);
    }

    public long endOffset() {
        return entry.getEndOffset();
    }

    public int batchBytes() {
        return entry.getBatchBytes();
    }

    /** Adds verified whole batches as the next block. */
    public void add(ByteBuffer batches) {
        Block.Builder block = Block.newBuilder()
                .setBaseOffset(endOffset())
                .setPosition(batchBytes())
                .setBytes(batches.remaining())
                .setCrc(Frame.crc(batches))
                .setMaxTimestamp(-1);
        int position = batches.position();
        while (position < batches.limit()) {
            BatchHeader header = BatchHeader.read(batches, position);
            replay(header, header.isControl() ? ControlRecord.read(batches, position) : Optional.empty());
            block.setMaxTimestamp(Math.max(block.getMaxTimestamp(), header.maxTimestampMs()));
            position += header.sizeBytes();
        }
        md5.update(batches.duplicate());
        trailer.addBlocks(block);
        entry.setBatchBytes(batchBytes() + block.getBytes());
        entry.setMaxTimestamp(Math.max(entry.getMaxTimestamp(), block.getMaxTimestamp()));
    }

    private void replay(BatchHeader header, Optional<ControlRecord> marker) {
        if (header.baseOffset() > endOffset()) {
            producers.markIncomplete();
        }
        if (epochs.isEmpty() || header.leaderEpoch() > epochs.getLast().getEpoch()) {
            epochs.add(EpochStart.newBuilder()
                    .setEpoch(header.leaderEpoch())
                    .setOffset(endOffset())
                    .build());
        }
        var _ = producers.replay(header, marker, entry.getWrittenMs());
        if (!CopyEpochs.isCopy(header.leaderEpoch())) {
            maxProducerId = Math.max(maxProducerId, header.producerId());
        }
        entry.setEndOffset(header.nextOffset());
    }

    /** @param aborted all that overlap the object */
    public Finished finish(List<AbortedTransaction> aborted) {
        for (AbortedTransaction one : aborted) {
            trailer.addAborted(AbortedRange.newBuilder()
                    .setProducerId(one.producerId())
                    .setFirstOffset(one.firstOffset())
                    .setLastOffset(one.lastOffset()));
        }
        trailer.setProducers(ByteString.copyFrom(ProducerSnapshot.encode(producers, endOffset())));
        byte[] framed = Frame.TRAILER.encode(trailer.build());
        byte[] tail = ByteBuffer.allocate(framed.length + Integer.BYTES)
                .put(framed)
                .putInt(framed.length)
                .array();
        entry.setTrailerBytes(framed.length).setTrailerCrc(Frame.storedCrc(framed));
        return new Finished(
                entry.build(),
                trailer.getBlocksList(),
                ByteString.copyFrom(tail),
                Base64.getEncoder().encodeToString(md5.digest(tail)),
                epochs,
                maxProducerId);
    }
}
