package io.jofka.node.records.produce;

import java.util.Arrays;

/**
 * Splits chunks of bytes into lines. Lines within one chunk are not copied. A line over the limit is skipped and
 * reported once, as soon as it exceeds the limit. Not thread-safe.
 */
final class LineSplitter {
    private static final int FIRST_BYTES = 4 << 10;

    private final StreamFormat format;
    private final int maxLineBytes;
    private final Line line;
    private final Runnable tooLong;
    private byte[] carry = new byte[0];
    private int carried;
    private boolean skipping;

    /** Receives a line without its line break. The bytes are valid only during the call. */
    @FunctionalInterface
    interface Line {
        void line(byte[] bytes, int from, int to);
    }

    LineSplitter(StreamFormat format, int maxLineBytes, Line line, Runnable tooLong) {
        this.format = format;
        this.maxLineBytes = maxLineBytes;
        this.line = line;
        this.tooLong = tooLong;
    }

    void take(byte[] chunk, int length) {
        int from = 0;
        for (int at = format.findLineEnd(chunk, 0, length); at >= 0; at = format.findLineEnd(chunk, from, length)) {
            finish(chunk, from, chunk[at] == '\n' ? at : at + 1);
            from = at + 1;
        }
        keep(chunk, from, length);
    }

    int bufferBytes() {
        return carry.length;
    }

    /** Frees the buffer of a long line that has ended, and returns the size of what is left. */
    int trim() {
        if (carry.length > FIRST_BYTES && carried <= FIRST_BYTES) {
            carry = Arrays.copyOf(carry, FIRST_BYTES);
        }
        return carry.length;
    }

    /** Processes the last line if it has no line break. */
    void end() {
        if (carried > 0) {
            finish(carry, 0, 0);
        }
    }

    private void finish(byte[] chunk, int from, int to) {
        if (skipping) {
            skipping = false;
            return;
        }
        if (carried + (to - from) > maxLineBytes) {
            carried = 0;
            tooLong.run();
            return;
        }
        if (carried == 0) {
            line.line(chunk, from, to);
            return;
        }
        keep(chunk, from, to);
        int length = carried;
        carried = 0;
        line.line(carry, 0, length);
    }

    private void keep(byte[] chunk, int from, int to) {
        int size = to - from;
        if (skipping || size == 0) {
            return;
        }
        if (carried + size > maxLineBytes) {
            skipping = true;
            carried = 0;
            tooLong.run();
            return;
        }
        if (carried + size > carry.length) {
            carry = Arrays.copyOf(carry, Math.max(FIRST_BYTES, Math.min(maxLineBytes, 2 * (carried + size))));
        }
        System.arraycopy(chunk, from, carry, carried, size);
        carried += size;
    }
}
