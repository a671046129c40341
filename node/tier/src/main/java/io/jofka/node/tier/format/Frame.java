package io.jofka.node.tier.format;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.jofka.node.common.ChecksumFrame;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.proto.Trailer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** A stored message in a {@link ChecksumFrame}. */
public record Frame<M extends MessageLite>(int type, Parser<M> parser) {
    public static final Frame<Manifest> MANIFEST = new Frame<>(0x4A544D46, Manifest.parser());
    public static final Frame<Trailer> TRAILER = new Frame<>(0x4A545452, Trailer.parser());

    private static final int VERSION = 1;

    /** The store returned bytes that have the wrong checksum or type. */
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

    /** Whether the bytes begin as a frame of this type does. */
    public boolean isTypeOf(byte[] framed) {
        return framed.length >= Integer.BYTES && ByteBuffer.wrap(framed).getInt() == type;
    }

    public byte[] encode(M message) {
        return new ChecksumFrame(type, VERSION, ByteBuffer.wrap(message.toByteArray())).encode();
    }

    /** @param key names the object in errors */
    public M decode(String key, byte[] framed) throws IOException {
        ChecksumFrame frame = ChecksumFrame.decode(framed)
                .filter(found -> found.type() == type)
                .orElseThrow(() -> new Damaged("Object " + key + " is damaged"));
        int version = frame.version();
        if (version != VERSION) {
            throw new IOException(
                    "Object " + key + " has format " + version + ", which needs a later version of Jofka");
        }
        return parser.parseFrom(frame.content());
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
