package io.jofka.api.batch;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.fault.Fault;
import org.junit.jupiter.api.Test;
import org.xerial.snappy.SnappyError;
import org.xerial.snappy.SnappyErrorCode;

class NativeLibraryTest {
    @Test
    void aLibraryThatCannotBeLoadedRejectsBatchesOfItsCodec() {
        NativeLibrary library = NativeLibrary.load(Compression.ZSTD, () -> {
            throw new UnsatisfiedLinkError("/tmp/libzstd.so: failed to map segment from shared object");
        });
        BadBatch rejected = assertThrows(MissingCodec.class, library::require);
        assertThat(rejected.fault(), is(Fault.UNSUPPORTED_COMPRESSION));
        assertThat(rejected.detail(), containsString("zstd cannot be loaded on this machine: /tmp/libzstd.so: failed"));
    }

    @Test
    void snappysOwnErrorIsOneOfThem() {
        NativeLibrary library = SnappyCodec.load(() -> {
            throw new SnappyError(SnappyErrorCode.FAILED_TO_LOAD_NATIVE_LIBRARY, "no folder");
        });
        assertThat(assertThrows(MissingCodec.class, library::require).detail(), containsString("no folder"));
    }
}
