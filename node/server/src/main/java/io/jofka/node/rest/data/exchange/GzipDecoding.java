package io.jofka.node.rest.data.exchange;

import io.helidon.http.encoding.ContentDecoder;
import io.helidon.http.encoding.ContentEncoder;
import io.helidon.http.encoding.ContentEncoding;
import io.helidon.http.encoding.ContentEncodingContext;
import io.jofka.api.fault.Fault;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Decompresses {@code Content-Encoding: gzip} bodies for the whole listener and limits the compression ratio (RFC 9110
 * 8.4.1). Responses are not compressed. Well-known but unsupported encodings pass through to the services, which reject
 * them with a clear message; the server itself would close the connection with an empty 400. Thread-safe.
 */
public final class GzipDecoding implements ContentEncoding {
    /** Allowed at any ratio, because small bodies with similar records compress very well. */
    private static final long FREE_BYTES = 1 << 20;

    private static final int BUFFER_BYTES = 16 << 10;

    private final int maxRatio;

    public GzipDecoding(DataLimits limits) {
        this.maxRatio = limits.maxInflationRatio();
    }

    /** The listener's encodings: this decoder and the unsupported ones, without service discovery. */
    public static ContentEncodingContext context(DataLimits limits) {
        return ContentEncodingContext.builder()
                .contentEncodingsDiscoverServices(false)
                .addContentEncoding(new GzipDecoding(limits))
                .addContentEncoding(new Rejected())
                .build();
    }

    @Override
    public Set<String> ids() {
        return Set.of("gzip", "x-gzip", "GZIP");
    }

    @Override
    public boolean supportsEncoding() {
        return false;
    }

    @Override
    public boolean supportsDecoding() {
        return true;
    }

    @Override
    public ContentDecoder decoder() {
        return in -> new Inflating(in, maxRatio);
    }

    @Override
    public ContentEncoder encoder() {
        return ContentEncoder.NO_OP;
    }

    @Override
    public String name() {
        return "gzip";
    }

    @Override
    public String type() {
        return "gzip";
    }

    /** Recognizes unsupported encodings in order to reject them. */
    private static final class Rejected implements ContentEncoding {
        @Override
        public Set<String> ids() {
            return Set.of("br", "deflate", "zstd", "compress", "x-compress", "lz4", "snappy", "gzip, gzip", "none");
        }

        @Override
        public boolean supportsEncoding() {
            return false;
        }

        @Override
        public boolean supportsDecoding() {
            return true;
        }

        @Override
        public ContentDecoder decoder() {
            return in -> new InputStream() {
                @Override
                public int read() throws IOException {
                    return read(new byte[1], 0, 1);
                }

                @Override
                public int read(byte[] target, int from, int size) throws IOException {
                    throw new BadEncoding(
                            Fault.UNSUPPORTED_MEDIA_TYPE, "Content-Encoding is not supported; use gzip or identity.");
                }
            };
        }

        @Override
        public ContentEncoder encoder() {
            return ContentEncoder.NO_OP;
        }

        @Override
        public String name() {
            return "refused";
        }

        @Override
        public String type() {
            return "refused";
        }
    }

    /** Decompresses while comparing input and output sizes. */
    private static final class Inflating extends InputStream {
        private final InputStream source;
        private final int maxRatio;
        private @Nullable StrictGzip gzip;
        private long inflated;

        Inflating(InputStream source, int maxRatio) {
            this.source = source;
            this.maxRatio = maxRatio;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int from, int size) throws IOException {
            try {
                StrictGzip open = gzip;
                if (open == null) {
                    // Created on first use, because the constructor reads from the source.
                    open = new StrictGzip(source, BUFFER_BYTES);
                    gzip = open;
                }
                int count = open.read(target, from, size);
                inflated += Math.max(0, count);
                if (inflated > FREE_BYTES && inflated / Math.max(1, open.packedBytes()) > maxRatio) {
                    throw new BadEncoding(
                            Fault.BODY_TOO_LARGE,
                            "The body decompresses to more than " + maxRatio + " times its size.");
                }
                return count;
            } catch (BadEncoding e) {
                throw e;
            } catch (ZipException | EOFException e) {
                throw new BadEncoding(Fault.MALFORMED_REQUEST, "The body is not valid gzip, or is incomplete.");
            }
        }

        @Override
        public void close() throws IOException {
            source.close();
        }
    }
}
