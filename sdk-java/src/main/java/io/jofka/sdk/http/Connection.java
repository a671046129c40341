package io.jofka.sdk.http;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.EntityTemplate;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.io.Closer;
import org.apache.hc.core5.util.CharArrayBuffer;
import org.apache.hc.core5.util.Timeout;

/** A connection to a node, with one exchange at a time. Not thread-safe, except for {@code close}. */
final class Connection extends DefaultBHttpClientConnection {
    private static final HttpRequestExecutor EXECUTOR = new HttpRequestExecutor();
    private static final Http1Config CONFIG = Http1Config.custom()
            .setBufferSize(16 << 10)
            .setMaxLineLength(64 << 10)
            .setMaxHeaderCount(200)
            .build();

    private final Socket socket;
    private final Socket wire;
    private final String authority;
    private final String pathPrefix;
    private boolean isReusable;

    /**
     * @param wire the socket underneath TLS, or {@code socket} itself
     * @param isForwarded whether the peer is a proxy that needs the whole URL in each request
     */
    Connection(Socket socket, Socket wire, URI node, boolean isForwarded) throws IOException {
        super(CONFIG, null, StandardCharsets.UTF_8.newEncoder(), null, null, null, _ -> new TlsAwareParser());
        this.socket = socket;
        this.wire = wire;
        this.authority = node.getRawAuthority();
        this.pathPrefix = isForwarded ? node.toString() : node.getRawPath();
        bind(socket);
    }

    private static final class TlsAwareParser extends DefaultHttpResponseParser {
        /** How a server with TLS begins its response to a request in plain text. */
        private static final String TLS_ALERT = "\u0015\u0003";

        TlsAwareParser() {
            super(CONFIG);
        }

        @Override
        protected ClassicHttpResponse createMessage(CharArrayBuffer line) throws IOException, HttpException {
            if (line.toString().startsWith(TLS_ALERT)) {
                throw new NotSent("the node uses TLS; use an address with https://");
            }
            return super.createMessage(line);
        }
    }

    /** Sends a request once, and waits until the headers of its response arrive or the connection is closed. */
    ClassicHttpResponse send(HttpRequest request, Map<String, String> headers) throws IOException, HttpException {
        ClassicHttpRequest message =
                new BasicClassicHttpRequest(request.method(), null, null, pathPrefix + request.path());
        message.addHeader("Host", authority);
        headers.forEach(message::addHeader);
        ByteBuffer body = request.body();
        if (body.hasRemaining() || !request.method().equals("GET")) {
            HttpRequest.Upload upload = request.upload().orElse(null);
            message.setEntity(
                    upload == null
                            ? new ByteArrayEntity(
                                    body.array(), body.arrayOffset() + body.position(), body.remaining(), null)
                            : new EntityTemplate(upload.size(), null, null, _ -> upload(upload)));
            message.addHeader("Content-Length", message.getEntity().getContentLength());
        }
        isReusable = true;
        setSocketTimeout(Timeout.DISABLED);
        HttpCoreContext context = HttpCoreContext.create();
        ClassicHttpResponse response = EXECUTOR.execute(message, this, context);
        isReusable &= EXECUTOR.keepAlive(message, response, this, context);
        return response;
    }

    /**
     * A node that rejects a large body closes the connection, and its response says why. The body bypasses the library's
     * buffer, since a failure to flush that would discard the response.
     */
    private void upload(HttpRequest.Upload body) throws IOException {
        socket.setKeepAlive(true);
        flush();
        try {
            body.writeTo(socket.getOutputStream());
        } catch (SocketException _) {
            isReusable = false;
        }
    }

    /** Whether another exchange can follow once the body of the last response has been read. */
    boolean isReusable() {
        return isReusable;
    }

    /** Whether an idle connection has neither ended nor received bytes that belong to no response. Takes a millisecond. */
    boolean isAlive() {
        try {
            socket.setSoTimeout(1);
            int _ = socket.getInputStream().read();
            return false;
        } catch (IOException e) {
            return e instanceof SocketTimeoutException;
        }
    }

    /**
     * Closes the socket underneath TLS, which aborts reads and writes. Closing the TLS socket would first send a
     * closing message, and wait for that behind a write to a node that no longer reads.
     */
    @Override
    public void close() {
        Closer.closeQuietly(wire);
    }

    @Override
    public void close(CloseMode mode) {
        close();
    }
}
