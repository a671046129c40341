package io.jofka.node.rest.data.exchange;

import java.nio.ByteBuffer;

/**
 * Positions in the partitions of one topic, packed so that a cursor over the largest topic fits into an address or a
 * header. Consecutive partitions are stored as runs, and offsets relative to the lowest one, with as many bits as the
 * largest difference needs. Not thread-safe.
 */
public final class PackedPositions {
    /** Minimum number of positions for which packing saves space. */
    public static final int MIN = 64;

    private static final int MARK_BITS = 2;
    private static final int HEAD_BYTES = 32;
    private static final int RUN_BYTES = 10;

    private final int[] partitions;
    private final long[] offsets;
    private final int[] marks;
    private int size;

    public PackedPositions(int capacity) {
        partitions = new int[capacity];
        offsets = new long[capacity];
        marks = new int[capacity];
    }

    /** Adds a position. Call in partition order; {@code mark} is 0 to 3. */
    public void add(int partition, int mark, long offset) {
        partitions[size] = partition;
        marks[size] = mark;
        offsets[size] = offset;
        size++;
    }

    public int size() {
        return size;
    }

    public int partition(int index) {
        return partitions[index];
    }

    public int mark(int index) {
        return marks[index];
    }

    public long offset(int index) {
        return offsets[index];
    }

    /** Maximum size in bytes of this number of positions. */
    public static int maxBytes(int size) {
        return HEAD_BYTES + size * (RUN_BYTES + Long.BYTES + 1);
    }

    public void write(ByteBuffer out) {
        long lowest = size == 0 ? 0 : Long.MAX_VALUE;
        long highest = 0;
        for (int i = 0; i < size; i++) {
            lowest = Math.min(lowest, offsets[i]);
            highest = Math.max(highest, offsets[i]);
        }
        int bits = Long.SIZE - Long.numberOfLeadingZeros(highest - lowest);
        TokenCodec.putVarlong(out, size);
        TokenCodec.putVarlong(out, lowest);
        out.put((byte) bits);
        int next = 0;
        for (int from = 0; from < size; ) {
            int to = from + 1;
            while (to < size && partitions[to] == partitions[to - 1] + 1) {
                to++;
            }
            TokenCodec.putVarlong(out, (long) partitions[from] - next);
            TokenCodec.putVarlong(out, (long) to - from);
            next = partitions[to - 1] + 1;
            from = to;
        }
        BitWriter packed = new BitWriter(out);
        for (int i = 0; i < size; i++) {
            packed.put(marks[i], MARK_BITS);
            packed.put(offsets[i] - lowest, bits);
        }
        packed.end();
    }

    /** Throws {@link IllegalArgumentException} if there are more than {@code max} positions or the data is invalid. */
    public static PackedPositions read(ByteBuffer in, int max) {
        int size = TokenCodec.readVarint(in);
        long lowest = TokenCodec.readVarlong(in);
        int bits = in.get();
        if (size > max || bits < 0 || bits >= Long.SIZE) {
            throw new IllegalArgumentException("not valid positions");
        }
        PackedPositions read = new PackedPositions(size);
        long next = 0;
        for (int left = size; left > 0; ) {
            next += TokenCodec.readVarint(in);
            int run = TokenCodec.readVarint(in);
            if (run < 1 || run > left || next + run > Integer.MAX_VALUE) {
                throw new IllegalArgumentException("not valid positions");
            }
            for (int i = 0; i < run; i++) {
                read.add((int) next++, 0, 0);
            }
            left -= run;
        }
        BitReader packed = new BitReader(in);
        for (int i = 0; i < size; i++) {
            read.marks[i] = (int) packed.get(MARK_BITS);
            read.offsets[i] = lowest + packed.get(bits);
            if (read.offsets[i] < 0) {
                throw new IllegalArgumentException("not valid positions");
            }
        }
        return read;
    }

    private static final class BitWriter {
        private final ByteBuffer out;
        private int current;
        private int used;

        BitWriter(ByteBuffer out) {
            this.out = out;
        }

        void put(long value, int bits) {
            for (int bit = bits - 1; bit >= 0; bit--) {
                current = current << 1 | (int) (value >>> bit & 1);
                if (++used == Byte.SIZE) {
                    out.put((byte) current);
                    current = 0;
                    used = 0;
                }
            }
        }

        void end() {
            if (used > 0) {
                put(0, Byte.SIZE - used);
            }
        }
    }

    private static final class BitReader {
        private final ByteBuffer in;
        private int current;
        private int left;

        BitReader(ByteBuffer in) {
            this.in = in;
        }

        long get(int bits) {
            long value = 0;
            for (int i = 0; i < bits; i++) {
                if (left == 0) {
                    current = in.get();
                    left = Byte.SIZE;
                }
                left--;
                value = value << 1 | (current >>> left & 1);
            }
            return value;
        }
    }
}
