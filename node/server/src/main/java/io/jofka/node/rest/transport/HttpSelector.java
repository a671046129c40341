package io.jofka.node.rest.transport;

import io.helidon.common.buffers.BufferData;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Headers;
import io.helidon.http.HttpPrologue;
import io.helidon.http.WritableHeaders;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.http1.Http1Config;
import io.helidon.webserver.http1.Http1ConnectionListener;
import io.helidon.webserver.http1.Http1ConnectionSelector;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Serves every connection that does not start with the HTTP/2 preface. It uses the web server's HTTP/1.1
 * implementation, extended by {@link RequestReader}, {@link Http1ResponseWriter} and {@link HttpConnection}. HTTP/2 is not
 * offered as an upgrade, because the web server does not report when a client closes a stream; HTTP/1.1 works better
 * for clients that support both. Thread-safe.
 */
final class HttpSelector implements ServerConnectionSelector {
    private static final byte[] HTTP_2 = "PRI * HTTP/2.0\r\n".getBytes(StandardCharsets.US_ASCII);

    /** Longer than any request line with a known address. */
    private static final int MAX_LOOK_BYTES = 8 << 10;

    private final ConnectionGuard guard;
    private final HeadLimits limits;
    private final Http1ConnectionSelector strict;
    private final Http1ConnectionSelector lenient;

    HttpSelector(TransportConfig config, ConnectionGuard guard) {
        this.guard = guard;
        this.limits = HeadLimits.of(config);
        this.strict = selector(config, true);
        this.lenient = selector(config, false);
    }

    @SuppressWarnings("removal") // the only way to make Host optional, as HTTP/1.0 requires
    private Http1ConnectionSelector selector(TransportConfig config, boolean withHost) {
        return Http1ConnectionSelector.builder()
                .config(Http1Config.builder()
                        .maxHeadersSize(config.maxHeaderBytes() + HeadLimits.CURSOR_BYTES)
                        .maxPrologueLength(config.maxRequestLineBytes() + HeadLimits.CURSOR_BYTES)
                        .validateRequestHostHeader(withHost)
                        .addReceiveListener(new Requests(guard))
                        .addSendListener(new Responses())
                        .build())
                .build();
    }

    @Override
    public int bytesToIdentifyConnection() {
        return 0;
    }

    @Override
    public Support supports(BufferData data) {
        int length = Math.min(HTTP_2.length, data.available());
        for (int i = 0; i < length; i++) {
            if (data.get(i) != HTTP_2[i]) {
                return Support.SUPPORTED;
            }
        }
        return length == HTTP_2.length ? Support.UNSUPPORTED : Support.UNKNOWN;
    }

    @Override
    public Set<String> supportedApplicationProtocols() {
        return Set.of("http/1.1");
    }

    @Override
    public ServerConnection connection(ConnectionContext context) {
        WatchedConnection watched = guard.of(context.remotePeer().address());
        HttpContext http = new HttpContext(context, watched, limits);
        Http1ConnectionSelector selector = isHttp10(context) ? lenient : strict;
        return new HttpConnection(selector.connection(http), http, watched);
    }

    /** Whether the first request uses HTTP/1.0. */
    private static boolean isHttp10(ConnectionContext context) {
        int available = Math.min(context.dataReader().available(), MAX_LOOK_BYTES);
        if (available == 0) {
            return false;
        }
        String read = context.dataReader().getBuffer(available).readString(available, StandardCharsets.ISO_8859_1);
        int end = read.indexOf('\r');
        return end > 0 && read.substring(0, end).endsWith(" HTTP/1.0");
    }

    /** Combines all request listeners, because the web server calls only one. */
    private record Requests(ConnectionGuard guard) implements Http1ConnectionListener {
        @Override
        public void prologue(ConnectionContext context, HttpPrologue prologue) {
            guard.prologue(context);
        }

        @Override
        public void headers(ConnectionContext context, Headers headers) {
            guard.headers(context);
            if (!headers.contains(HeaderNames.HOST) && headers instanceof WritableHeaders<?> request) {
                request.set(HeaderValues.create(
                        HeaderNames.HOST,
                        context.localPeer().host() + ":" + context.localPeer().port()));
            }
            if (headers instanceof WritableHeaders<?> request) {
                normalise(request);
            }
            ((HttpContext) context).onRequestHeaders(headers);
        }

        /** Content codings are case-insensitive, and a list header may span several lines (RFC 9110 8.4.1, 5.3). */
        private static void normalise(WritableHeaders<?> request) {
            if (request.contains(HeaderNames.CONTENT_ENCODING)) {
                String codings = request.get(HeaderNames.CONTENT_ENCODING).allValues().stream()
                        .map(coding -> coding.toLowerCase(Locale.ROOT))
                        .filter(coding -> !coding.equals("identity"))
                        .collect(Collectors.joining(", "));
                request.set(
                        HeaderValues.create(HeaderNames.CONTENT_ENCODING, codings.isEmpty() ? "identity" : codings));
            }
            if (request.contains(HeaderNames.IF_MATCH)) {
                String tags =
                        String.join(", ", request.get(HeaderNames.IF_MATCH).allValues());
                request.set(HeaderValues.create(HeaderNames.IF_MATCH, tags));
            }
        }
    }

    private static final class Responses implements Http1ConnectionListener {
        @Override
        public void headers(ConnectionContext context, Headers headers) {
            if (headers instanceof WritableHeaders<?> response) {
                ((HttpContext) context).exchange().onResponseHeaders(response);
            }
        }
    }
}
