package io.jofka.api.batch;

import java.util.Locale;
import java.util.Optional;

/** The codecs of record batches. The id is stored in the three lowest attribute bits. */
public enum Compression {
    NONE(0),
    GZIP(1),
    SNAPPY(2),
    LZ4(3),
    ZSTD(4);

    private static final Compression[] ALL = values();

    private final int id;

    Compression(int id) {
        this.id = id;
    }

    public int id() {
        return id;
    }

    /** Returns the name used in {@code compression.type}. */
    public String configName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Checks that this JVM can write and read the codec, and loads its library.
     *
     * @throws MissingCodec if it cannot
     */
    public void requireAvailable() {
        if (this != NONE) {
            Codec.of(this);
        }
    }

    public static Optional<Compression> byId(int id) {
        return id >= 0 && id < ALL.length ? Optional.of(ALL[id]) : Optional.empty();
    }

    /**
     * Returns the codec with this {@link #configName}; empty for {@code producer} and {@code uncompressed}, which are
     * not codecs.
     */
    public static Optional<Compression> byConfigName(String name) {
        for (Compression compression : ALL) {
            if (compression.configName().equals(name)) {
                return Optional.of(compression);
            }
        }
        return Optional.empty();
    }
}
