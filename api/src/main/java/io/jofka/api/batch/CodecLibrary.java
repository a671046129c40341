package io.jofka.api.batch;

/** The libraries that jofka-sdk-slim leaves out. Names their classes only as text, so that it loads without them. */
enum CodecLibrary {
    SNAPPY(Compression.SNAPPY, "org.xerial.snappy.Snappy", "org.xerial.snappy:snappy-java:1.1.10.13"),
    LZ4(Compression.LZ4, "net.jpountz.lz4.LZ4Factory", "at.yawk.lz4:lz4-java:1.17.1"),
    ZSTD(Compression.ZSTD, "com.github.luben.zstd.Zstd", "com.github.luben:zstd-jni:1.6.0-3");

    private final Compression codec;
    private final String coordinates;
    private final boolean isPresent;

    CodecLibrary(Compression codec, String className, String coordinates) {
        this.codec = codec;
        this.coordinates = coordinates;
        this.isPresent = isPresent(className);
    }

    private static boolean isPresent(String className) {
        try {
            Class.forName(className, false, CodecLibrary.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    /** Throws {@link MissingCodec} if the library is not on the class path. */
    void require() {
        if (!isPresent) {
            throw new MissingCodec("The library for " + codec.configName()
                    + " is not on the class path. Add the dependency " + coordinates + ".");
        }
    }
}
