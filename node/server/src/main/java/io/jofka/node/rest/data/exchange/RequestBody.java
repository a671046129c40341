package io.jofka.node.rest.data.exchange;

import io.helidon.common.buffers.DataReader;
import io.helidon.http.HeaderNames;
import io.helidon.http.HttpException;
import io.helidon.http.RequestException;
import io.helidon.http.ServerRequestHeaders;
import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.JsonBodies;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A request body in memory, counted in the node's memory budget until {@link #close}. Memory is allocated as bytes
 * arrive, not by the announced length. Not thread-safe.
 */
public final class RequestBody implements AutoCloseable {
    private static final JsonBodies JSON = new JsonBodies();
    private static final int FIRST_BYTES = 16 << 10;
    private static final int TRUSTED_BYTES = 256 << 10;

    /** The body, the batches built from it, and their concatenation for each partition. */
    private static final int RECORD_COPIES = 3;

    /** The position and the JSON result of a record, in arrays that grow. */
    private static final int RESULT_BYTES = 256;

    private final AdmissionLimit budget;
    private final @Nullable AdmissionLimit produceBudget;
    private final int copies;
    private byte[] bytes = new byte[0];
    private int length;
    private long charged;
    private long reserved;

    private RequestBody(AdmissionLimit budget, @Nullable AdmissionLimit produceBudget, int copies) {
        this.budget = budget;
        this.produceBudget = produceBudget;
        this.copies = copies;
    }

    /**
     * Reads the whole body. Responds with 413 if it exceeds {@code maxBytes} after decompression, and 503 if it exceeds
     * the node's budget.
     */
    public static RequestBody read(ServerRequest request, int maxBytes, AdmissionLimit budget) {
        return readInto(new RequestBody(budget, null, 0), request, maxBytes);
    }

    /** Like {@link #read}, and reserves memory for converting the records to batches. Close it after the response. */
    public static RequestBody records(ServerRequest request, DataContext context) {
        return produced(request, context, RECORD_COPIES);
    }

    /** Like {@link #records}, for batches that are appended unchanged. */
    public static RequestBody batches(ServerRequest request, DataContext context) {
        return produced(request, context, 1);
    }

    private static RequestBody produced(ServerRequest request, DataContext context, int copies) {
        Admission admission = context.admission();
        return readInto(
                new RequestBody(admission.bodies(), admission.produceBytes(), copies),
                request,
                context.limits().maxBodyBytes());
    }

    /** Reserves memory for the body so far and the results of its records, or throws a problem. Call before appending. */
    public void reserve(int records) {
        if (produceBudget == null) {
            return;
        }
        // The largest request still fits beside small ones.
        long needed = Math.min(
                produceBudget.limit() / 8 * 7,
                Math.max(bytes.length, (long) copies * length) + (long) RESULT_BYTES * records);
        if (needed > reserved) {
            long held = reserved;
            reserved = 0;
            produceBudget.growOrRelease(held, needed - held);
            reserved = needed;
        }
    }

    private static RequestBody readInto(RequestBody body, ServerRequest request, int maxBytes) {
        ServerRequestHeaders headers = request.headers();
        long announced = headers.contains(HeaderNames.CONTENT_LENGTH)
                ? headers.contentLength().orElse(-1)
                : -1;
        if (announced > maxBytes) {
            throw tooLarge(maxBytes);
        }
        try {
            body.fill(request, announced, maxBytes);
            return body;
        } catch (RuntimeException e) {
            body.close();
            throw e;
        }
    }

    /** Reads a small JSON body into its record. */
    public static <T extends Record> T json(ServerRequest request, int maxBytes, AdmissionLimit budget, Class<T> type) {
        try (RequestBody body = read(request, maxBytes, budget)) {
            return JSON.read(type, body.array(), body.length());
        }
    }

    /** The array that holds the body from 0 to {@link #length}. Do not use it after {@link #close}. */
    public byte[] array() {
        return bytes;
    }

    public int length() {
        return length;
    }

    private void fill(ServerRequest request, long announced, int maxBytes) {
        if (!request.content().hasEntity()) {
            return;
        }
        InputStream in = stream(request);
        boolean encoded = request.headers().contains(HeaderNames.CONTENT_ENCODING);
        // One byte more than announced, so that the end is detected without growing the array.
        grow(encoded || announced < 0 ? FIRST_BYTES : (int) Math.min(announced + 1, TRUSTED_BYTES));
        while (true) {
            if (length == bytes.length) {
                if (length > maxBytes) {
                    throw tooLarge(maxBytes);
                }
                long expected = !encoded && announced >= length ? announced : maxBytes;
                grow((int) Math.min(expected + 1, bytes.length * 2L));
            }
            int count = read(in, bytes, length, bytes.length - length, maxBytes);
            if (count < 0) {
                break;
            }
            length += count;
            reserve(0);
        }
        if (length > maxBytes) {
            throw tooLarge(maxBytes);
        }
    }

    private void grow(int size) {
        long more = size - (long) bytes.length;
        budget.acquire(more);
        charged += more;
        bytes = Arrays.copyOf(bytes, size);
    }

    /** The body as a stream, decompressed if necessary. */
    public static InputStream stream(ServerRequest request) {
        return request.content().inputStream();
    }

    /** Reads once and converts read errors into problems. */
    public static int read(InputStream in, byte[] target, int from, int size, long maxBytes) {
        try {
            return in.read(target, from, size);
        } catch (BadEncoding bad) {
            throw new ProblemException(Problem.of(bad.fault(), bad.detail()), true);
        } catch (RequestException | HttpException e) {
            throw rejection(e, maxBytes);
        } catch (DataReader.InsufficientDataAvailableException cut) {
            throw new ProblemException(
                    Problem.of(Fault.MALFORMED_REQUEST, "The connection ended before the end of the body."), true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Converts an error of the web server while reading the body. The connection must close, because the end of the
     * body can no longer be found.
     */
    private static RuntimeException rejection(RuntimeException e, long maxBytes) {
        Status status = switch (e) {
            case RequestException r -> r.status();
            case HttpException h -> h.status();
            default -> Status.INTERNAL_SERVER_ERROR_500;
        };
        if (status.equals(Status.REQUEST_ENTITY_TOO_LARGE_413)) {
            return tooLarge(maxBytes);
        }
        return status.equals(Status.BAD_REQUEST_400)
                ? new ProblemException(
                        Problem.of(Fault.MALFORMED_REQUEST, "The chunked encoding of the body is invalid."), true)
                : e;
    }

    private static ProblemException tooLarge(long maxBytes) {
        return new ProblemException(
                Problem.of(Fault.BODY_TOO_LARGE, "The body is larger than the limit of " + maxBytes + " bytes."), true);
    }

    @Override
    public void close() {
        budget.release(charged);
        charged = 0;
        if (produceBudget != null) {
            produceBudget.release(reserved);
            reserved = 0;
        }
    }
}
