package io.jofka.node.records.files;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

/** Unpacks all members of a gzip file. The JDK alone takes a damaged header of a later member for the end of the file. */
final class StrictGzip extends GZIPInputStream {
    private static final int TRAILER_BYTES = 8;

    private final Source source;

    StrictGzip(InputStream packed, int bufferBytes) throws IOException {
        this(new Source(packed), bufferBytes);
    }

    private StrictGzip(Source source, int bufferBytes) throws IOException {
        super(source, bufferBytes);
        this.source = source;
    }

    @Override
    protected void fill() throws IOException {
        super.fill();
        source.sinceFill = 0;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        int count = super.read(bytes, from, length);
        if (count < 0 && inf.getRemaining() + source.sinceFill > TRAILER_BYTES) {
            throw new InvalidFile("The compressed data is followed by a damaged part or by data that is not gzip.");
        }
        return count;
    }

    /** Counts the bytes of headers and trailers that were not in the buffer. */
    private static final class Source extends FilterInputStream {
        private long sinceFill;

        Source(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            int next = super.read();
            sinceFill += next < 0 ? 0 : 1;
            return next;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int count = super.read(bytes, from, length);
            sinceFill += Math.max(0, count);
            return count;
        }

        /** Older JDKs take a pipe that pauses between two members for the end. */
        @Override
        public int available() {
            return 1;
        }
    }
}
