package io.jofka.node.tier.format;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.proto.Trailer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** A stored message: type (4 bytes), version (4), the message, and a CRC-32C of everything before it (4). */
public record Frame<M extends MessageLite>(int type, Parser<M> parser) {
    public static final Frame<Manifest> MANIFEST = new Frame<>(0x4A544D46, Manifest.parser());
    public static final Frame<Trailer> TRAILER = new Frame<>(0x4A545452, Trailer.parser());

    private static final int VERSION = 1;
    private static final int HEAD = 8;
    private static final int OVERHEAD = HEAD + Integer.BYTES;

    /** The store has answered, but with other bytes. */
    public static final class Damaged extends IOException {
        private static final long serialVersionUID = 1;

        Damaged(String message) {
            super(message);
        }
    }

    /** For bytes without a frame, whose checksum is stored elsewhere. */
    public static ByteBuffer verified(String key, byte[] bytes, int expectedCrc) throws IOException {
        if (crc(bytes, 0, bytes.length) != expectedCrc) {
            throw new Damaged("Object " + key + " is damaged");
        }
        return ByteBuffer.wrap(bytes);
    }

    public byte[] encode(M message) {
        ByteBuffer out = ByteBuffer.allocate(OVERHEAD + message.getSerializedSize());
        out.putInt(type).putInt(VERSION).put(message.toByteArray());
        return out.putInt(crc(out.array(), 0, out.position())).array();
    }

    /** @param key names the object in errors */
    public M decode(String key, byte[] framed) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(framed);
        if (framed.length < OVERHEAD
                || storedCrc(framed) != crc(framed, 0, framed.length - Integer.BYTES)
                || in.getInt() != type) {
            throw new Damaged("Object " + key + " is damaged");
        }
        int version = in.getInt();
        if (version != VERSION) {
            throw new IOException(
                    "Object " + key + " has format " + version + ", which needs a later version of Jofka");
        }
        return parser.parseFrom(framed, HEAD, framed.length - OVERHEAD);
    }

    /** Also rejects an intact frame that is not the expected one. */
    public M decode(String key, byte[] framed, int expectedCrc) throws IOException {
        M message = decode(key, framed);
        if (storedCrc(framed) != expectedCrc) {
            throw new Damaged("Object " + key + " has the content of another object");
        }
        return message;
    }

    /** The checksum by which pointers and manifests identify a frame. */
    public static int storedCrc(byte[] framed) {
        return ByteBuffer.wrap(framed).getInt(framed.length - Integer.BYTES);
    }

    public static int crc(byte[] bytes, int from, int length) {
        return crc(ByteBuffer.wrap(bytes, from, length));
    }

    public static int crc(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }
}
