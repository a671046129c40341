package io.jofka.node.tls;

import io.jofka.api.fault.Fault;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Lays the server's side of TLS over accepted sockets of the web server. Clients that do not use it are served all the
 * same where that is allowed, else they get an error.
 */
final class ServerSockets extends SSLSocketFactory {
    private static final int HANDSHAKE = 0x16;
    private static final int MAX_UNREAD_BYTES = 64 << 10;
    private static final String PROBLEM = """
        {"type":"/problems/%s","title":"%s","status":%d,"detail":"This port uses TLS: call it with https://.",\
        "instance":"/","code":"%s","kafkaErrorCode":%d,"retriable":false}
        """.formatted(
                    Fault.MALFORMED_REQUEST.slug(),
                    Fault.MALFORMED_REQUEST.title(),
                    Fault.MALFORMED_REQUEST.status(),
                    Fault.MALFORMED_REQUEST.name(),
                    Fault.MALFORMED_REQUEST.kafkaCode());
    private static final String USE_HTTPS = "HTTP/1.1 400 Bad Request\r\nContent-Type: application/problem+json\r\n"
            + "Content-Length: " + PROBLEM.length() + "\r\nConnection: close\r\n\r\n" + PROBLEM;

    private final SSLContext context;
    private final SSLSocketFactory sockets;
    private final Supplier<SSLParameters> rules;
    private final boolean acceptsPlain;

    ServerSockets(SSLContext context, Supplier<SSLParameters> rules, boolean acceptsPlain) {
        this.context = context;
        this.sockets = context.getSocketFactory();
        this.acceptsPlain = acceptsPlain;
        this.rules = rules;
    }

    @Override
    public Socket createSocket(Socket accepted, @Nullable InputStream consumed, boolean autoClose) throws IOException {
        int first = accepted.getInputStream().read();
        if (first >= 0 && first != HANDSHAKE && acceptsPlain) {
            return new PlainSocket(accepted, first, context);
        }
        if (first >= 0 && first != HANDSHAKE) {
            answerPlainHttp(accepted);
            throw new IOException("received plain text");
        }
        InputStream start = new ByteArrayInputStream(first < 0 ? new byte[0] : new byte[] {(byte) first});
        SSLSocket socket = (SSLSocket) sockets.createSocket(accepted, start, autoClose);
        socket.setSSLParameters(rules.get());
        return socket;
    }

    private static void answerPlainHttp(Socket client) throws IOException {
        client.getOutputStream().write(USE_HTTPS.getBytes(StandardCharsets.US_ASCII));
        client.shutdownOutput();
        // closing with unread bytes would reset the connection, and the client could lose the answer
        var _ = client.getInputStream().readNBytes(MAX_UNREAD_BYTES);
    }

    @Override
    public String[] getDefaultCipherSuites() {
        return rules.get().getCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return sockets.getSupportedCipherSuites();
    }

    @Override
    public Socket createSocket(Socket socket, String host, int port, boolean autoClose) {
        throw noClient();
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw noClient();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        throw noClient();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw noClient();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
        throw noClient();
    }

    private static UnsupportedOperationException noClient() {
        return new UnsupportedOperationException("creates no connections to other servers");
    }
}
