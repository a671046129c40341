package io.jofka.node.common;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/** The layout of small files and stored messages: type (4 bytes), version (4), content, and a CRC-32C of everything before it (4). */
public record ChecksumFrame(int type, int version, ByteBuffer content) {
    private static final int HEADER_BYTES = 8;
    private static final int OVERHEAD_BYTES = HEADER_BYTES + Integer.BYTES;

    /** Empty if the bytes are damaged. */
    public static Optional<ChecksumFrame> decode(byte[] bytes) {
        if (bytes.length < OVERHEAD_BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, bytes.length - Integer.BYTES);
        return in.getInt(bytes.length - Integer.BYTES) == (int) crc.getValue()
                ? Optional.of(new ChecksumFrame(
                        in.getInt(0), in.getInt(4), in.slice(HEADER_BYTES, bytes.length - OVERHEAD_BYTES)))
                : Optional.empty();
    }

    public byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(OVERHEAD_BYTES + content.remaining())
                .putInt(type)
                .putInt(version)
                .put(content.duplicate());
        CRC32C crc = new CRC32C();
        crc.update(out.array(), 0, out.position());
        return out.putInt((int) crc.getValue()).array();
    }
}
