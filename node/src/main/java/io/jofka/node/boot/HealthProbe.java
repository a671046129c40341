package io.jofka.node.boot;

import io.jofka.node.settings.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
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

    private HealthProbe() {}

    /** @param arguments {@code ready} or {@code live} */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        Settings settings = SettingsSources.read(ConfigProvider.getConfig());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new AnyCertificate()}, null);
        SocketFactory sockets =
                settings.text("jofka.tls.dir").isEmpty() ? SocketFactory.getDefault() : context.getSocketFactory();
        try (Socket socket = sockets.createSocket(
                InetAddress.getByName(NodeConfigFactory.ownHost(settings)), settings.integer("server.port"))) {
            socket.setSoTimeout(TIMEOUT_MS);
            String request =
                    "GET /health/" + arguments[0] + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            byte[] expected = "HTTP/1.1 200 ".getBytes(StandardCharsets.US_ASCII);
            byte[] status = socket.getInputStream().readNBytes(expected.length);
            System.exit(Arrays.equals(status, expected) ? 0 : 1);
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
