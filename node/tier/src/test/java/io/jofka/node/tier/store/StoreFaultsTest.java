package io.jofka.node.tier.store;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.jofka.node.tier.store.ObjectStore.Content;
import io.jofka.node.tls.CertificateIssuer;
import io.jofka.node.tls.KeyFiles;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores that hang or answer nonsense. */
final class StoreFaultsTest {
    private static S3Store s3(int port, Duration silence) {
        return new S3Store(
                TestBuckets.at("http://127.0.0.1:" + port, TestBuckets.DIRECT), silence, UnaryOperator.identity());
    }

    private static String failureOfRead(int status, String body, int missingBytes) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    exchange.sendResponseHeaders(status, (long) body.length() + missingBytes);
                    exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
                    exchange.getResponseBody().flush();
                    exchange.close();
                });
        server.start();
        try {
            IOException failure = assertThrows(
                    IOException.class,
                    () -> s3(server.getAddress().getPort(), Duration.ofMinutes(1))
                            .get("a", 0, 100));
            assertThat(failure.getCause(), nullValue());
            return failure.toString();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aCertificateNeedsATrustedAuthorityAndTheRightName() throws Exception {
        var validity = new CertificateIssuer.Validity(Instant.EPOCH, Instant.parse("2049-01-01T00:00:00Z"));
        var authority = CertificateIssuer.authority("private", validity);
        var issued = new CertificateIssuer(authority)
                .issue("store", new CertificateIssuer.Names(List.of("localhost"), List.of(), List.of()), validity);
        String pem = "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder().encodeToString(authority.certificate().getEncoded())
                + "\n-----END CERTIFICATE-----\n";
        Optional<TrustManager> trust =
                Optional.of(KeyFiles.trustManager("ca.crt", pem.getBytes(StandardCharsets.UTF_8)));
        HttpsServer server = HttpsServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                0,
                "/",
                HttpHandlers.of(206, new Headers(), "x"));
        server.setHttpsConfigurator(new HttpsConfigurator(serving(issued)));
        server.start();
        try {
            int port = server.getAddress().getPort();
            assertThat(readOverTls("localhost:" + port, trust), is("x"));
            assertThat(readOverTls("localhost:" + port, Optional.empty()), containsString("jofka.tier.ca"));
            assertThat(readOverTls("127.0.0.1:" + port, trust), containsString("jofka.tier.ca"));
        } finally {
            server.stop(0);
        }
    }

    private static SSLContext serving(CertificateIssuer.Issued issued) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("store", issued.key(), new char[0], new Certificate[] {issued.certificate()});
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    /** The object, or why it cannot be read. */
    private static String readOverTls(String address, Optional<TrustManager> trust) {
        Bucket bucket = TestBuckets.at("https://" + address, new Bucket.Connection(true, Optional.empty(), trust));
        try {
            return new String(
                    new S3Store(bucket, Duration.ofMinutes(1), UnaryOperator.identity()).get("a", 0, 1),
                    StandardCharsets.UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Test
    void keysThatAStoreRepeatsAreHidden() throws IOException {
        assertThat(
                failureOfRead(403, "<Error><Code>Odd</Code><Message>not testkey, testsecret</Message></Error>", 0),
                endsWith("HTTP 403 Odd. not ***, ***"));
    }

    @Test
    void aRefusalIsPassedOnInTheWordsOfTheStore() throws IOException {
        assertThat(
                failureOfRead(403, "<Error><Code>AccessDenied</Code><Message>No kms:Decrypt.</Message></Error>", 0),
                endsWith("HTTP 403 AccessDenied. No kms:Decrypt"));
        assertThat(failureOfRead(403, "<Error><Code>Odd</Code></Error>", 0), endsWith("HTTP 403 Odd"));
    }

    @Test
    void anotherKindOfServerIsNamed() throws IOException {
        assertThat(failureOfRead(404, "<html>Not found</html>", 0), containsString("not an S3 response"));
    }

    @Test
    void aCutResponseIsNoShortObject() throws IOException {
        assertThat(failureOfRead(206, "half", 4), containsString("failed"));
    }

    @Test
    void aServerThatNeitherReadsNorAnswersFailsEachCall() throws IOException, InterruptedException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            S3Store store = s3(silent.getLocalPort(), Duration.ofMillis(300));
            assertThat(
                    assertThrows(IOException.class, () -> store.get("a", 0, 1)).getMessage(),
                    containsString("jofka.tier.endpoint"));
            List<Thread> senders = new CopyOnWriteArrayList<>();
            Content large = new Content(32 << 20, Content.of(new byte[0]).md5(), () -> {
                senders.add(Thread.currentThread());
                return new ByteArrayInputStream(new byte[32 << 20]);
            });
            // on a busy machine, the limit may pass before the first byte
            while (senders.isEmpty()) {
                assertThat(
                        assertThrows(IOException.class, () -> store.put("a", large))
                                .getMessage(),
                        containsString("no progress"));
            }
            assertThat(senders.getFirst().join(Duration.ofMinutes(1)), is(true));
        }
    }

    @Test
    void aCallThatHangsFailsWithoutAnInterrupt(@TempDir Path directory) {
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        ObjectStore store = new PooledStore(
                () -> {
                    begun.complete(true);
                    release.join();
                    interrupted.complete(Thread.interrupted());
                    return new DirectoryStore(directory);
                },
                Duration.ofMillis(10),
                new SimpleMeterRegistry());
        // on a busy machine, the limit may pass before the call begins, which drops it
        do {
            assertThat(
                    assertThrows(CompletionException.class, store.get("a", 0, 1)::join)
                            .getMessage(),
                    containsString("within 10 ms"));
        } while (!begun.isDone());
        release.complete(true);
        assertThat(interrupted.join(), is(false));
    }

    @Test
    void aFolderDropsAbandonedUploadsAndKeepsKeysInside(@TempDir Path directory) throws IOException {
        Path uploads = Files.createDirectories(directory.resolve("store/.uploads"));
        Path old = Files.setLastModifiedTime(Files.createFile(uploads.resolve("old")), FileTime.fromMillis(0));
        Path running = Files.createFile(uploads.resolve("running"));
        DirectoryStore store = new DirectoryStore(directory.resolve("store"));
        store.put("a", Content.of(new byte[1]));
        assertThat(List.of(Files.exists(old), Files.exists(running)), contains(false, true));
        assertThat(
                assertThrows(IOException.class, () -> store.delete("../a")).getMessage(), containsString("leads out"));
    }

    @Test
    void otherUsersCannotReadTheObjectsInAFolder(@TempDir Path root) throws IOException {
        new DirectoryStore(root).put("a/b", ObjectStore.Content.of(new byte[1]));
        assertThat(
                PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve("a/b"))), endsWith("------"));
    }

    @Test
    void theRegionsOfChinaHaveTheirOwnDomain() {
        assertThat(Bucket.awsEndpoint("cn-north-1").getHost(), is("s3.cn-north-1.amazonaws.com.cn"));
    }
}
