package io.jofka.node.rest.data.exchange;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Unpacks all members of a gzip file. The JDK alone takes a damaged header of a later member for the end of the file. */
public final class StrictGzip extends GZIPInputStream {
    private static final int TRAILER_BYTES = 8;

    /** The last member is followed by other bytes. */
    public static final class TrailingData extends ZipException {
        private static final long serialVersionUID = 1;

        TrailingData() {
            super("The compressed data is followed by a damaged part or by data that is not gzip.");
        }
    }

    private final Source source;
    private long filledCount;

    public StrictGzip(InputStream packed, int bufferBytes) throws IOException {
        this(new Source(packed), bufferBytes);
    }

    private StrictGzip(Source source, int bufferBytes) throws IOException {
        super(source, bufferBytes);
        this.source = source;
    }

    @Override
    protected void fill() throws IOException {
        super.fill();
        filledCount = source.count;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        int count = super.read(bytes, from, length);
        if (count < 0 && inf.getRemaining() + source.count - filledCount > TRAILER_BYTES) {
            throw new TrailingData();
        }
        return count;
    }

    long packedBytes() {
        return source.count;
    }

    private static final class Source extends FilterInputStream {
        private long count;

        Source(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            int next = super.read();
            count += next < 0 ? 0 : 1;
            return next;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int read = super.read(bytes, from, length);
            count += Math.max(0, read);
            return read;
        }

        /** Older JDKs take a pipe that pauses between two members for the end. */
        @Override
        public int available() {
            return 1;
        }
    }
}
