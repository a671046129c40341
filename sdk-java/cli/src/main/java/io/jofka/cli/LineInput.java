package io.jofka.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads lines as bytes, without their line breaks (LF or CR LF).  */
final class LineInput {
    /** More than the size of any record that a cluster accepts. */
    static final int MAX_LINE_BYTES = 64 << 20;

    private final InputStream in;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private long number;
    private boolean usesCrLineEndings;

    LineInput(InputStream in) {
        this.in = in;
    }

    /** Returns the next line; null at the end. */
    byte @Nullable [] next() throws IOException {

        line.reset();
        int b = in.read();
        if (b < 0) {
            return null;
        }
        number++;
        while (b >= 0 && b != '\n') {
            line.write(b);
            if (line.size() > MAX_LINE_BYTES) {
                throw new IOException("the line is longer than " + NumberFormat.bytes(MAX_LINE_BYTES));
            }
            b = in.read();
        }
        byte[] bytes = line.toByteArray();
        if (b == '\n' && bytes.length > 0 && bytes[bytes.length - 1] == '\r') {
            return Bytes.part(bytes, 0, bytes.length - 1);
        }
        usesCrLineEndings = b < 0 && number == 1 && Bytes.indexOf(bytes, new byte[] {'\r'}) >= 0;
        return bytes;
    }

    /**
     * Whether the whole input was one line that contains CR: a file with the line breaks of an old Mac, or a message
     * that uses CR itself.
     */
    boolean usesCrLineEndings() {
        return usesCrLineEndings;
    }
}
