package io.jofka.api.batch;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.ByteArrayInputStream;
import java.io.IOException;

/**
 * Zstandard (RFC 8878). Uses the streaming decoder although all bytes are present: the one-shot decoder ignores the
 * window size of a frame, and would let frames into the log that consumers reject, because they stream. The window (at
 * most 128 MiB, the library's default) is address space that is touched only as far as data is produced.
 */
final class ZstdCodec implements Codec {
    private static final ZstdCodec INSTANCE = new ZstdCodec();

    private static final int DEFAULT_LEVEL = 3;

    private ZstdCodec() {}

    /** Loads the library when the codec is used for the first time. */
    private static final class Library {
        static final NativeLibrary LOADED = NativeLibrary.load(Compression.ZSTD, () -> Zstd.compressBound(1));
    }

    static ZstdCodec loaded() {
        Library.LOADED.require();
        return INSTANCE;
    }

    @Override
    public int maxDeflated(int count) {
        return Math.toIntExact(Zstd.compressBound(count));
    }

    @Override
    public int deflate(byte[] in, int from, int count, byte[] out, int outFrom, int level) {
        try (ZstdCompressCtx context = new ZstdCompressCtx()) {
            context.setLevel(level == -1 ? DEFAULT_LEVEL : level);
            return context.compressByteArray(out, outFrom, out.length - outFrom, in, from, count);
        }
    }

    @Override
    public void inflate(byte[] in, int from, int count, InflationBuffer out) {
        try (ZstdInputStreamNoFinalizer stream = new ZstdInputStreamNoFinalizer(
                new ByteArrayInputStream(in, from, count), RecyclingBufferPool.INSTANCE)) {
            // trust the declared content size only up to a point; most senders do not declare it
            long stated = count == 0 ? 0 : Zstd.getFrameContentSize(in, from, count);
            int guess = Math.min(count, 1 << 20);
            out.ensureCapacity(stated > 0 && stated <= 16L * guess ? (int) stated : 4 * guess);
            out.fill(stream);
        } catch (IOException e) {
            throw BadBatch.corrupt("The records are no whole zstd stream: " + e.getMessage() + ".");
        }
    }
}
