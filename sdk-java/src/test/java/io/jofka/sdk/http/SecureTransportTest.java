package io.jofka.sdk.http;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.runtime.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** TLS with a certificate for localhost that only this test trusts. */
class SecureTransportTest {
    private static final String PASSWORD = "changeit";
    private static final Duration TIME = Duration.ofSeconds(20);

    @SuppressWarnings("NullAway.Init")
    private static SSLContext context;

    @SuppressWarnings("NullAway.Init")
    private static Certificate certificate;

    @SuppressWarnings("NullAway.Init")
    private static ServerSocket server;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path keys = directory.resolve("keys.p12");
        int exit = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-alias",
                        "node",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=localhost",
                        "-ext",
                        "SAN=dns:localhost",
                        "-storetype",
                        "PKCS12",
                        "-storepass",
                        PASSWORD,
                        "-keystore",
                        keys.toString()))
                .inheritIO()
                .start()
                .waitFor();
        assertThat("keytool", exit, is(0));
        context = context(keys);
        server = context.getServerSocketFactory().createServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Threads.virtualExecutor("test").execute(SecureTransportTest::serve);
    }

    private static SSLContext context(Path file) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, PASSWORD.toCharArray());
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        certificate = store.getCertificate("node");
        trusted.setCertificateEntry("node", certificate);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext made = SSLContext.getInstance("TLS");
        made.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return made;
    }

    private static void serve() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                byte[] buffer = new byte[8192];
                while (socket.getInputStream().read(buffer) > 0) {
                    socket.getOutputStream()
                            .write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok"
                                    .getBytes(StandardCharsets.US_ASCII));
                }
            } catch (IOException rejected) {
                // the client does not trust it
            }
        }
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    private static HttpResponse get(@Nullable SSLContext trust, String host) throws IOException, InterruptedException {
        URI node = URI.create("https://" + host + ":" + server.getLocalPort());
        try (SocketTransport transport = new SocketTransport(TIME, trust, () -> "")) {
            transport.exchange(node, HttpRequest.get("/").timeout(TIME));
            return transport.exchange(node, HttpRequest.get("/").timeout(TIME));
        }
    }

    @Test
    void aTrustedNodeIsAsked() throws Exception {
        assertThat(new String(get(context, "localhost").body(), StandardCharsets.US_ASCII), is("ok"));
    }

    @Test
    void theProxyOfTheJvmOpensATunnel() throws Exception {
        URI node = URI.create("https://localhost:" + server.getLocalPort());
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var _ = new JvmProxy(node, proxy)) {
            CompletableFuture<String> asked = new CompletableFuture<>();
            Threads.virtualExecutor("test").execute(() -> {
                try (Socket client = proxy.accept();
                        Socket target = new Socket(server.getInetAddress(), server.getLocalPort())) {
                    asked.complete(new Scanner(client.getInputStream(), StandardCharsets.US_ASCII)
                            .useDelimiter("\r\n\r\n")
                            .next());
                    client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    Threads.virtualExecutor("test")
                            .execute(new FutureTask<>(
                                    () -> target.getInputStream().transferTo(client.getOutputStream())));
                    client.getInputStream().transferTo(target.getOutputStream());
                } catch (IOException gone) {
                    // the client has closed the connection
                }
            });
            assertThat(get(context, "localhost").text(), is("ok"));
            assertThat(asked.getNow(""), containsString("CONNECT " + node.getAuthority()));
        }
    }

    @Test
    void aClientThatIsClosedWhileItConnectsSaysSo() throws Exception {
        SocketTransport transport = new SocketTransport(TIME, context, () -> "");
        try (ServerSocket slow =
                context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Threads.virtualExecutor("test").execute(() -> {
                try (SSLSocket socket = (SSLSocket) slow.accept()) {
                    transport.close();
                    socket.startHandshake();
                } catch (IOException gone) {
                    // the client has closed the connection
                }
            });
            URI node = URI.create("https://localhost:" + slow.getLocalPort());
            IllegalStateException told = assertThrows(
                    IllegalStateException.class,
                    () -> transport.exchange(node, HttpRequest.get("/").timeout(TIME)));
            assertThat(told.getMessage(), is("The client is closed."));
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aNodeThatReadsNothingAnyMoreHoldsUpNobody() throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        try (SocketTransport transport = new SocketTransport(TIME, context, () -> "");
                ServerSocket stuck =
                        context.getServerSocketFactory().createServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < 2; i++) {
                Threads.virtualExecutor("test").execute(() -> {
                    try (SSLSocket socket = (SSLSocket) stuck.accept()) {
                        socket.startHandshake();
                        done.await();
                    } catch (IOException | InterruptedException gone) {
                        // the client has closed the connection
                    }
                });
            }
            URI node = URI.create("https://localhost:" + stuck.getLocalPort());
            Duration deadline = Duration.ofMillis(200);
            HttpRequest large = HttpRequest.of("POST", "/").body("text/plain", ByteBuffer.allocate(32 << 20));
            assertThrows(IOException.class, () -> transport.exchange(node, large.timeout(deadline)));
            assertThrows(
                    IOException.class,
                    () -> transport.exchange(node, HttpRequest.get("/").timeout(deadline)));
        } finally {
            done.countDown();
        }
    }

    @Test
    void theAuthorityOfANodeCanBeNamedByItsFile(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("ca.crt");
        assertThrows(IllegalArgumentException.class, () -> TlsFiles.context(Optional.of(file), Optional.empty()));
        Files.writeString(file, "no certificate");
        assertThrows(IllegalArgumentException.class, () -> TlsFiles.context(Optional.of(file), Optional.empty()));
        String content = Base64.getMimeEncoder().encodeToString(certificate.getEncoded());
        Files.writeString(file, "-----BEGIN CERTIFICATE-----\n" + content + "\n-----END CERTIFICATE-----\n");
        assertThat(
                get(TlsFiles.context(Optional.of(file), Optional.empty()), "localhost")
                        .status(),
                is(200));
    }

    @Test
    void aNodeThatIsNotTrustedOrHasAnotherNameIsToldNothing() {
        NotSent told = assertThrows(NotSent.class, () -> get(null, "localhost"));
        assertThat(told.getMessage(), containsString("the certificate of the node is not trusted"));
        assertThrows(NotSent.class, () -> get(context, "127.0.0.1"));
    }
}
