package io.jofka.node.rest.stream;

import io.jofka.node.common.Clock;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * A response stream that fails on the first write after its time limit. Over HTTP/2, the web server keeps writing to a
 * stream that the client has closed, so an endless response would occupy its slot until the connection ends.
 * Single-threaded.
 */
final class TimedStream extends FilterOutputStream {
    private final Clock clock;
    private final long endNanos;

    TimedStream(OutputStream out, Clock clock, long lastsNanos) {
        super(out);
        this.clock = clock;
        this.endNanos = clock.nanos() + lastsNanos;
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        if (clock.nanos() - endNanos > 0) {
            throw new IOException("The stream has reached the maximum duration for HTTP/2");
        }
        out.write(source, offset, length);
    }
}
