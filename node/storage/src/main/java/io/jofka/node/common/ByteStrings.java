package io.jofka.node.common;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * Access to the array behind a {@link ByteString}, without the copy that its own methods make. Only for messages that
 * nobody else reads: a change of the array changes the message.
 */
public final class ByteStrings {
    private ByteStrings() {}

    /** Returns the bytes as a heap buffer, which shares them if they are in one array. */
    public static ByteBuffer buffer(ByteString bytes) {
        Piece piece = new Piece();
        try {
            UnsafeByteOperations.unsafeWriteTo(bytes, piece);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return piece.found.remaining() == bytes.size() ? piece.found : ByteBuffer.wrap(bytes.toByteArray());
    }

    /** Returns the array itself if it has nothing but these bytes, else a copy. */
    public static byte[] array(ByteString bytes) {
        ByteBuffer buffer = buffer(bytes);
        boolean whole = buffer.arrayOffset() == 0 && buffer.array().length == bytes.size();
        return whole ? buffer.array() : bytes.toByteArray();
    }

    /** Captures the backing array of a lazy write. After any other kind of write, the caller has to copy. */
    private static final class Piece extends ByteOutput {
        private static final ByteBuffer NONE = ByteBuffer.allocate(0);

        private ByteBuffer found = NONE;

        @Override
        public void writeLazy(byte[] value, int offset, int length) {
            found = ByteBuffer.wrap(value, offset, length).slice();
        }

        @Override
        public void writeLazy(ByteBuffer value) {
            found = NONE;
        }

        @Override
        public void write(byte value) {
            found = NONE;
        }

        @Override
        public void write(byte[] value, int offset, int length) {
            found = NONE;
        }

        @Override
        public void write(ByteBuffer value) {
            found = NONE;
        }
    }
}
