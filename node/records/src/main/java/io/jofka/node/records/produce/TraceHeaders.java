package io.jofka.node.records.produce;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.batch.RecordHeader;
import io.jofka.node.rest.RequestIds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The trace context of a request (W3C Trace Context) as record headers, so that consumers can continue the trace. */
final class TraceHeaders {
    private static final HeaderName TRACESTATE = HeaderNames.create("tracestate");
    /** A longer state is left out, as the specification allows. */
    private static final int MAX_STATE = 512;

    private TraceHeaders() {}

    /** Empty if the request has no valid {@code traceparent}. */
    static List<RecordHeader> of(ServerRequest request) {
        Optional<String> parent = RequestIds.traceparent(request);
        if (parent.isEmpty()) {
            return List.of();
        }
        List<RecordHeader> headers = new ArrayList<>(2);
        headers.add(header(RequestIds.TRACEPARENT, parent.get()));
        if (request.headers().contains(TRACESTATE)) {
            String state = String.join(",", request.headers().get(TRACESTATE).allValues());
            if (!state.isBlank() && state.length() <= MAX_STATE) {
                headers.add(header(TRACESTATE, state));
            }
        }
        return List.copyOf(headers);
    }

    static boolean isTrace(RecordHeader header) {
        return header.name().equals(RequestIds.TRACEPARENT.lowerCase())
                || header.name().equals(TRACESTATE.lowerCase());
    }

    private static RecordHeader header(HeaderName name, String value) {
        return new RecordHeader(name.lowerCase(), ByteBuffer.wrap(value.getBytes(StandardCharsets.US_ASCII)));
    }
}
