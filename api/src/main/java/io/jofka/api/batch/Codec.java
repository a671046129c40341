package io.jofka.api.batch;

/** A compression format for arrays. Stateless and thread-safe. */
sealed interface Codec permits GzipCodec, SnappyCodec, Lz4Codec, ZstdCodec {
    /**
     * Returns the codec of any compression except {@code NONE}.
     *
     * @throws MissingCodec if the library of the codec is absent or cannot be loaded
     */
    static Codec of(Compression compression) {
        return switch (compression) {
            case NONE -> throw new IllegalArgumentException("no codec for uncompressed records");
            case GZIP -> GzipCodec.INSTANCE;
            case SNAPPY -> {
                CodecLibrary.SNAPPY.require();
                yield SnappyCodec.loaded();
            }
            case LZ4 -> {
                CodecLibrary.LZ4.require();
                yield Lz4Codec.INSTANCE;
            }
            case ZSTD -> {
                CodecLibrary.ZSTD.require();
                yield ZstdCodec.loaded();
            }
        };
    }

    /** Returns the maximum compressed size of {@code count} bytes. */
    int maxDeflated(int count);

    /**
     * Compresses into {@code out} at {@code outFrom}, where {@link #maxDeflated} bytes must be free.
     *
     * @param level compression level, -1 for the codec's default
     * @return the number of bytes written
     */
    int deflate(byte[] in, int from, int count, byte[] out, int outFrom, int level);

    /**
     * Inflates all of the given bytes.
     *
     * @throws BadBatch if the bytes are not exactly one valid stream, or inflate beyond the limit
     */
    void inflate(byte[] in, int from, int count, InflationBuffer out);
}
