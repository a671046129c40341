package io.jofka.node.storage.snapshot;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.UUID;

/**
 * Number of rows in a table and the SHA-256 of their contents in the order written, to verify what is read back.
 *
 * @param sha256 in hexadecimal
 */
record TableChecksum(long rows, String sha256) {
    /** Takes the rows one by one. Confined to one thread. */
    static final class Adder {
        private final MessageDigest sha = sha256();
        private ByteBuffer buffer = ByteBuffer.allocate(1 << 13);
        private long rows;

        void add(Object[] row) {
            for (Object value : row) {
                switch (value) {
                    case UUID id ->
                        ensureCapacity(16).putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
                    case String text -> {
                        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                        ensureCapacity(4 + bytes.length).putInt(bytes.length).put(bytes);
                    }
                    case Integer number -> ensureCapacity(4).putInt(number);
                    case Long number -> ensureCapacity(8).putLong(number);
                    case Boolean flag -> ensureCapacity(1).put((byte) (flag ? 1 : 0));
                    default -> throw new IllegalArgumentException("unsupported column type: " + value.getClass());
                }
            }
            rows++;
        }

        private ByteBuffer ensureCapacity(int bytes) {
            if (buffer.remaining() < bytes) {
                flush();
                if (buffer.capacity() < bytes) {
                    buffer = ByteBuffer.allocate(bytes);
                }
            }
            return buffer;
        }

        private void flush() {
            sha.update(buffer.flip());
            buffer.clear();
        }

        /** Returns the checksum of all rows; the adder cannot be used afterwards. */
        TableChecksum sum() {
            flush();
            return new TableChecksum(rows, HexFormat.of().formatHex(sha.digest()));
        }

        private static MessageDigest sha256() {
            try {
                return MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("every JVM has SHA-256", e);
            }
        }
    }
}
