package io.jofka.node.storage.log;

import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.LogSlice;
import org.jspecify.annotations.Nullable;

/** Finds and checks the range of whole batches in one segment that a read returns. Used once. */
final class SliceFinder {
    /** The end of the last read, where the next one usually starts. */
    record Hint(Segment segment, long offset, BatchCursor.Start start) {}

    /**
     * The arguments of {@code Log.read}.
     *
     * @param keep whether the caller wants the bytes in the heap
     */
    record Request(long offset, int maxBytes, long endOffset, int maxFirstBytes, boolean keep) {}

    /** Bytes from an entry of the index to the batch that is looked for, unless the batches are large. */
    private static final int LEAD_BYTES = 4096;

    private final SegmentReader reader;
    private final Request request;
    private final long endOffset;
    private @Nullable Hint hint;

    SliceFinder(SegmentReader reader, Request request, @Nullable Hint hint) {
        this.reader = reader;
        this.request = request;
        this.endOffset = Math.min(request.endOffset(), reader.extent().endOffset());
        this.hint = hint;
    }

    /** Where the read after this one starts. */
    @Nullable
    Hint hint() {
        return hint;
    }

    /**
     * @return the valid batches up to the first damage; null if no batch of this segment reaches the offset; an empty
     *     slice if one does, but does not fit below the end offset or within the size
     */
    @Nullable
    LogSlice find() {
        long offset = request.offset();
        Hint last = hint;
        BatchCursor.Start start = last != null && last.segment() == reader.segment() && last.offset() == offset
                ? last.start()
                : reader.before(offset);
        int bytes = (int) Math.min((long) request.maxBytes() + LEAD_BYTES, Integer.MAX_VALUE / 2);
        try (BatchCursor walk = request.keep()
                ? BatchCursor.withHeapBuffer(reader, start, bytes)
                : BatchCursor.of(reader, start, bytes)) {
            var _ = walk.ignoringDamageBelow(offset);
            do {
                // a batch that does not fit is not read and checked
                if (walk.nextOffset() >= offset
                        && request.maxFirstBytes() < Integer.MAX_VALUE
                        && walk.nextEndsAfter((long) walk.end() + request.maxFirstBytes())) {
                    return LogSlice.empty(offset);
                }
                if (!walk.next()) {
                    return null;
                }
            } while (walk.lastOffset() < offset);
            boolean tooLarge = walk.end() - walk.position() > request.maxFirstBytes();
            return walk.lastOffset() >= endOffset || tooLarge ? LogSlice.empty(offset) : sliceFrom(walk);
        }
    }

    private LogSlice sliceFrom(BatchCursor walk) {
        int start = walk.position();
        long baseOffset = walk.baseOffset();
        long limit = (long) start + request.maxBytes();
        int end = walk.end();
        long after = walk.nextOffset();
        boolean complete = false;
        try {
            while (!complete && after < endOffset && end < limit && !walk.nextEndsAfter(limit)) {
                complete = !walk.next() || walk.lastOffset() >= endOffset;
                if (!complete) {
                    end = walk.end();
                    after = walk.nextOffset();
                }
            }
        } catch (DamagedRecords later) {
            // the next read starts there and reports it
            complete = false;
        }
        long nextOffset = complete ? endOffset : after;
        hint = new Hint(reader.segment(), nextOffset, new BatchCursor.Start(end, after));
        return new FileSlice(reader, start, end - start, baseOffset, nextOffset, walk.heapBytes(start, end));
    }
}
