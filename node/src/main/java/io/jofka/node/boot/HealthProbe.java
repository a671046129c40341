package io.jofka.node.boot;

import io.jofka.node.settings.Settings;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Asks the node that has the same settings as this process for its health; {@code deploy/bin/healthy} runs it. Exit code 0 means healthy. It
 * starts faster than a command of the command line, and accepts any certificate: it only reads a status, and a
 * certificate need not be valid for 127.0.0.1.
 */
public final class HealthProbe {
    private static final int TIMEOUT_MS = 3_000;
    private static final int MAX_RESPONSE_BYTES = 64 << 10;

    private HealthProbe() {}

    /** @param arguments {@code ready} or {@code live} */
    public static void main(String[] arguments) throws IOException {
        Settings settings = SettingsSources.read(ConfigProvider.getConfig());
        String response = get(
                NodeConfigFactory.ownHost(settings),
                settings.integer("server.port"),
                !settings.text("jofka.tls.dir").isEmpty(),
                arguments[0],
                TIMEOUT_MS);
        System.exit(isUp(response) ? 0 : 1);
    }

    /** Returns the status line, the headers and the body of a health check. */
    public static String get(String host, int port, boolean hasTls, String check, int timeoutMs) throws IOException {
        try (Socket socket = (hasTls ? tlsSockets() : SocketFactory.getDefault()).createSocket()) {
            socket.setSoTimeout(timeoutMs);
            socket.connect(new InetSocketAddress(host, port), timeoutMs);
            String request = "GET /health/" + check + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return read(new BufferedInputStream(socket.getInputStream()));
        }
    }

    /** A node waits for its client to close a TLS connection, so the end of the stream would come too late. */
    private static String read(InputStream in) throws IOException {
        StringBuilder response = new StringBuilder();
        for (int next = in.read(); next >= 0 && response.length() < MAX_RESPONSE_BYTES; next = in.read()) {
            response.append((char) next);
            if (next == '}' && isComplete(response)) {
                break;
            }
        }
        return response.toString();
    }

    /** Every response has one JSON object. */
    private static boolean isComplete(CharSequence response) {
        return response.chars().map(c -> c == '{' ? 1 : c == '}' ? -1 : 0).sum() == 0;
    }

    public static boolean isUp(String response) {
        return response.startsWith("HTTP/1.1 200 ");
    }

    private static SocketFactory tlsSockets() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new AnyCertificate()}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException("This Java has no TLS", e);
        }
    }

    private static final class AnyCertificate extends X509ExtendedTrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
