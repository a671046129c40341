package io.jofka.node.rest.transport;

import io.helidon.http.HttpException;
import io.helidon.http.Status;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * A request body whose reads are monitored. Also reports chunk sizes that the web server fails to parse as a bad
 * request. Single-threaded.
 */
final class WatchedBody extends FilterInputStream {
    private final WatchedConnection connection;

    WatchedBody(InputStream in, WatchedConnection connection) {
        super(in);
        this.connection = connection;
    }

    @Override
    public int read() throws IOException {
        connection.beginRead();
        int got = -1;
        try {
            got = in.read();
            return got;
        } catch (NumberFormatException e) {
            throw bad(e);
        } finally {
            connection.endRead(got < 0 ? 0 : 1);
        }
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        connection.beginRead();
        int got = -1;
        try {
            got = in.read(target, offset, length);
            return got;
        } catch (NumberFormatException e) {
            throw bad(e);
        } finally {
            connection.endRead(got);
        }
    }

    private static HttpException bad(NumberFormatException cause) {
        return new HttpException(
                "The size of a chunk is not a hexadecimal number.", Status.BAD_REQUEST_400, cause, false);
    }
}
