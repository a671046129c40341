package io.jofka.node.records.search;

import io.jofka.api.batch.BatchReader;

/** Rules out a batch by reading only the lengths in its records, which is several times quicker than parsing them. */
final class BatchPrefilter {
    /** Sees the parts of one record as positions in an array. A null key or value is empty. */
    @FunctionalInterface
    interface Candidate {
        boolean test(byte[] bytes, int key, int keyEnd, int value, int valueEnd, int recordEnd);
    }

    private BatchPrefilter() {}

    /** True also if the lengths do not add up, so that the parser reports it. */
    @SuppressWarnings("ByteBufferBackingArray") // adds the array offset
    static boolean contains(BatchReader.Records records, Candidate candidate) {
        byte[] bytes = records.data().array();
        int at = records.data().arrayOffset() + records.position();
        int to = records.data().arrayOffset() + records.end();
        try {
            while (at < to) {
                int attributes = skipVarint(bytes, at);
                int end = attributes + length(bytes, at);
                int keyLength = skipVarint(bytes, skipVarint(bytes, attributes + 1));
                int key = skipVarint(bytes, keyLength);
                int keyEnd = key + length(bytes, keyLength);
                int value = skipVarint(bytes, keyEnd);
                int valueEnd = value + length(bytes, keyEnd);
                if (valueEnd < 0
                        || valueEnd >= end
                        || end > to
                        || candidate.test(bytes, key, keyEnd, value, valueEnd, end)) {
                    return true;
                }
                at = end;
            }
        } catch (ArrayIndexOutOfBoundsException corrupt) {
            return true;
        }
        return false;
    }

    /** Treats one and two bytes apart, since entering a loop costs more than reading them. */
    private static int skipVarint(byte[] bytes, int at) {
        if (bytes[at] >= 0) {
            return at + 1;
        } else if (bytes[at + 1] >= 0) {
            return at + 2;
        }
        int last = at + 2;
        while (bytes[last] < 0) {
            last++;
        }
        return last + 1;
    }

    /** Reads a zigzag varint; the -1 of null becomes 0. */
    private static int length(byte[] bytes, int at) {
        if (bytes[at] >= 0) {
            return bytes[at] >>> 1;
        }
        int bits = bytes[at] & 0x7f;
        if (bytes[at + 1] >= 0) {
            return (bits | (bytes[at + 1] << 7)) >>> 1;
        }
        for (int i = 0; bytes[at + i] < 0; i++) {
            bits |= (bytes[at + i + 1] & 0x7f) << (7 * (i + 1));
        }
        return bits >>> 1;
    }
}
