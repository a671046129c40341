package io.jofka.node.shard;

import java.util.Arrays;
import java.util.HexFormat;

/** Immutable bytes that only clients understand, compared by content. */
public final class ImmutableBytes {
    public static final ImmutableBytes EMPTY = new ImmutableBytes(new byte[0]);

    private final byte[] content;

    private ImmutableBytes(byte[] content) {
        this.content = content;
    }

    public static ImmutableBytes copyOf(byte[] content) {
        return content.length == 0 ? EMPTY : new ImmutableBytes(content.clone());
    }

    /** Does not copy the array: the caller must not change it afterwards. */
    public static ImmutableBytes wrap(byte[] content) {
        return content.length == 0 ? EMPTY : new ImmutableBytes(content);
    }

    public int size() {
        return content.length;
    }

    public byte[] toArray() {
        return content.clone();
    }

    /** Not a copy: for reading only. */
    public byte[] content() {
        return content;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ImmutableBytes bytes && Arrays.equals(content, bytes.content);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(content);
    }

    @Override
    public String toString() {
        return content.length <= 16 ? HexFormat.of().formatHex(content) : content.length + " bytes";
    }
}
