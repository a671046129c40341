package io.jofka.node.common;

import java.nio.ByteBuffer;
import java.util.UUID;

/** Encodes a {@link UUID} as 16 bytes, most significant first. */
public final class UuidBytes {
    public static final int SIZE = 16;

    private UuidBytes() {}

    /** Returns {@code out}. */
    public static ByteBuffer put(ByteBuffer out, UUID id) {
        return out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    public static UUID get(ByteBuffer in) {
        return new UUID(in.getLong(), in.getLong());
    }
}
