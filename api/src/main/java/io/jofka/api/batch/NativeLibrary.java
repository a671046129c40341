package io.jofka.api.batch;

import org.jspecify.annotations.Nullable;

/**
 * The native library of a codec. Its first use unpacks it into the temporary folder and loads it, which fails if that
 * folder is mounted with {@code noexec}.
 */
final class NativeLibrary {
    private final Compression codec;
    private final @Nullable String failure;

    private NativeLibrary(Compression codec, @Nullable String failure) {
        this.codec = codec;
        this.failure = failure;
    }

    /** Loads the library by calling one of its functions. Does not throw if that fails. */
    static NativeLibrary load(Compression codec, Runnable call) {
        try {
            call.run();
            return new NativeLibrary(codec, null);
        } catch (LinkageError e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            return new NativeLibrary(codec, String.valueOf(cause.getMessage()));
        }
    }

    /** Throws {@link MissingCodec} if the library could not be loaded. */
    void require() {
        if (failure != null) {
            throw new MissingCodec(
                    "The library for " + codec.configName() + " cannot be loaded on this machine: " + failure + ".");
        }
    }
}
