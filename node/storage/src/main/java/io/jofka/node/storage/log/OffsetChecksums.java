package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.api.batch.BatchFields;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Protects the base offsets of one segment, which the CRC of a batch does not cover. A batch after a gap in the offsets
 * starts a span, which has a checksum of the base offsets of all batches that begin in its first 4 KiB. Every other
 * batch must continue the previous one, so a segment without gaps has no spans. Offsets are relative to the segment's
 * base offset. One writer, any number of readers.
 */
final class OffsetChecksums {
    private static final int SPAN_BYTES = 4096;
    private static final int ENTRY_BYTES = 12;
    private static final int[] NONE = {};

    /** The batches between two positions. */
    record Span(int from, int to, int checksum) {
        /** The number of bytes from the start that contain all headers. */
        int headerBytes() {
            return Math.min(to - from, SPAN_BYTES + BatchFields.HEADER_SIZE);
        }

        /** @param bytes the first {@link #headerBytes}, as far as the file has them */
        static int checksumOf(ByteBuffer bytes, long segmentBase) {
            int found = 0;
            for (int at = 0, size = 1; size > 0 && at <= bytes.limit() - BatchFields.HEADER_SIZE; at += size) {
                found = fold(found, bytes.getLong(at) - segmentBase);
                size = Math.min(BatchFields.sizeAt(bytes, at), bytes.limit());
            }
            return found;
        }
    }

    /** Start, end and checksum of each span. */
    @GuardedBy("this")
    private int[] spans = NONE;

    private volatile int length;

    /** The offset after the last batch; negative if gaps may have been missed. */
    private long next;

    private static int fold(int checksum, long offset) {
        return (checksum + 1) * 0x9e3779b1 + (int) offset;
    }

    /** Notes the next batch of the segment. */
    void add(long offset, long nextOffset, int position, int sizeBytes) {
        if (isComplete()) {
            if (offset > next || length > 0) {
                cover(offset, position, position + sizeBytes);
            }
            next = nextOffset;
        }
    }

    private synchronized void cover(long offset, int from, int to) {
        int at = length;
        if (at > 0 && from - spans[at - 3] < SPAN_BYTES) {
            spans[at - 2] = to;
            spans[at - 1] = fold(spans[at - 1], offset);
        } else if (offset > next) {
            append(from, to, fold(0, offset));
        }
    }

    private synchronized void append(int from, int to, int checksum) {
        int at = length;
        if (at == spans.length) {
            spans = Arrays.copyOf(spans, at + 3 * (1 + at / 6));
        }
        spans[at] = from;
        spans[at + 1] = to;
        spans[at + 2] = checksum;
        length = at + 3;
    }

    /** Whether all gaps are in spans. */
    boolean isComplete() {
        return next >= 0;
    }

    /** Some batches are not noted. Only before the checksums are shared. */
    void markIncomplete() {
        next = -1;
    }

    boolean isEmpty() {
        return length == 0;
    }

    /** The span that contains the position, if any. */
    @Nullable
    Span at(int position) {
        return isEmpty() ? null : search(position);
    }

    private synchronized @Nullable Span search(int position) {
        int low = 0;
        int high = length / 3 - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (position < spans[3 * middle]) {
                high = middle - 1;
            } else if (position >= spans[3 * middle + 1]) {
                low = middle + 1;
            } else {
                return new Span(spans[3 * middle], spans[3 * middle + 1], spans[3 * middle + 2]);
            }
        }
        return null;
    }

    /** The checksums that remain when the reader's segment is truncated to the extent. */
    OffsetChecksums truncatedTo(SegmentExtent extent, SegmentReader reader) {
        long base = reader.segment().baseOffset();
        int end = extent.sizeBytes();
        OffsetChecksums kept = new OffsetChecksums();
        kept.next = end == 0 ? 0 : Math.min(next, extent.endOffset() - base);
        synchronized (this) {
            for (int at = 0; at < length && spans[at + 1] <= end; at += 3) {
                kept.append(spans[at], spans[at + 1], spans[at + 2]);
            }
        }
        Span cut = at(end);
        if (cut != null && cut.from() < end) {
            kept.append(cut.from(), end, Span.checksumOf(reader.bytes(cut.from(), end - cut.from()), base));
        }
        return kept;
    }

    int sizeBytes() {
        return 12 + length / 3 * ENTRY_BYTES;
    }

    synchronized void write(ByteBuffer out) {
        out.putLong(next).putInt(length / 3);
        for (int at = 0; at < length; at++) {
            out.putInt(spans[at]);
        }
    }

    /** Reads the trailer of a seal; those of earlier versions have none. */
    void read(ByteBuffer in) {
        if (!in.hasRemaining()) {
            markIncomplete();
            return;
        }
        next = in.getLong();
        for (int left = in.getInt(); left > 0; left--) {
            append(in.getInt(), in.getInt(), in.getInt());
        }
    }
}
