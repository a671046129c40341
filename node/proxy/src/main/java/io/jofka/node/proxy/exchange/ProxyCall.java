package io.jofka.node.proxy.exchange;

import io.helidon.http.HeaderNames;
import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.CompatibleApi;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.JsonBodies;
import io.jofka.node.rest.data.DataAddress;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.data.json.JsonOut;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A request with valid parameters and an acceptable media type, and its response. Not thread-safe. */
public final class ProxyCall {
    private static final int MAX_BODY_BYTES = 256 << 10;
    private static final int CHUNK_BYTES = 128 << 10;
    private static final JsonBodies BODIES = JsonBodies.convertingScalars();

    private final DataContext data;
    private final ServerRequest request;
    private final ServerResponse response;
    private final DataAddress address;
    private final Parameters parameters;
    private final List<String> mediaTypes;
    private final JsonOut out = new JsonOut(256);
    private String responseType;
    private @Nullable OutputStream stream;

    ProxyCall(DataContext data, ServerRequest request, ServerResponse response, DataAddress address) {
        this.data = data;
        this.request = request;
        this.response = response;
        this.address = address;
        this.parameters = Parameters.lenient(request);
        this.mediaTypes = request.prologue().uriPath().rawPath().startsWith("/v3/")
                ? CompatibleApi.PROXY_V3.mediaTypes()
                : EmbeddedFormat.V2_TYPES;
        this.responseType = MediaTypes.ofResponse(request.headers(), mediaTypes);
    }

    public ServerRequest request() {
        return request;
    }

    public ServerResponse response() {
        return response;
    }

    public DataAddress address() {
        return address;
    }

    public Parameters parameters() {
        return parameters;
    }

    /** The media type of the body, whose charset has no effect: JSON is UTF-8. Throws a problem if this version of the API does not have it. */
    public String bodyType() {
        String type = MediaTypes.withoutParameters(request.headers());
        return mediaTypes.contains(type) ? type : MediaTypes.ofBody(request.headers(), mediaTypes);
    }

    public <T extends Record> T body(Class<T> type) {
        return optionalBody(type)
                .orElseThrow(() -> new ProblemException(
                        Fault.MALFORMED_REQUEST, "The request has no body, but the operation requires one."));
    }

    public <T extends Record> Optional<T> optionalBody(Class<T> type) {
        try (RequestBody body =
                RequestBody.read(request, MAX_BODY_BYTES, data.admission().bodies())) {
            if (body.length() == 0) {
                return Optional.empty();
            }
            String _ = bodyType();
            return Optional.of(BODIES.read(type, body.array(), body.length()));
        } catch (ProblemException invalid) {
            // errors of this API have no member for the place
            Problem problem = invalid.problem();
            throw problem.fault() == Fault.INVALID_BODY
                            && !problem.errors().isEmpty()
                            && !problem.errors().getFirst().pointer().isEmpty()
                    ? new ProblemException(
                            Fault.INVALID_BODY, problem.errors().getFirst().pointer() + ": " + problem.detail())
                    : invalid;
        }
    }

    /** Throws a problem if the client accepts only records of other formats. */
    public void respondIn(EmbeddedFormat format) {
        List<String> offered = new ArrayList<>(CompatibleApi.PROXY_V2.mediaTypes());
        offered.addFirst(format.mediaType());
        try {
            responseType = MediaTypes.ofResponse(request.headers(), offered);
        } catch (ProblemException notAcceptable) {
            throw ProxyError.OTHER_FORMAT.of(
                    "The consumer has the format " + format.v2Name() + ". Accept " + format.mediaType() + ".");
        }
    }

    /** The body of the response. */
    public JsonOut out() {
        return out;
    }

    /** Writes an array. A long one is sent while it is written, with the status 200, so that it need not fit in memory. */
    public <T> JsonOut array(Iterable<T> items, Consumer<T> write) {
        char separator = '[';
        for (T item : items) {
            out.raw(separator);
            separator = ',';
            write.accept(item);
            if (out.length() >= CHUNK_BYTES) {
                flush();
            }
        }
        return out.ascii(separator == '[' ? "[]" : "]");
    }

    private void flush() {
        try {
            if (stream == null) {
                stream = headers().outputStream();
            }
            stream.write(out.array(), 0, out.length());
            out.length(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends what was written. */
    public void send() {
        OutputStream open = stream;
        if (open == null) {
            headers().send(out.array(), 0, out.length());
            return;
        }
        flush();
        try {
            open.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void sendNoContent() {
        response.status(Status.NO_CONTENT_204).send();
    }

    private ServerResponse headers() {
        return response.header(HeaderNames.CONTENT_TYPE, responseType).header(HeaderNames.CACHE_CONTROL, "no-store");
    }
}
