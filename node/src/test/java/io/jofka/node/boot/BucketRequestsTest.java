package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.jofka.node.settings.Settings;
import io.jofka.node.tier.TierSettings;
import io.jofka.node.tier.store.BlockingStore;
import io.jofka.node.tier.store.ObjectStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the settings of a bucket make of its requests, as a server on loopback sees them. */
final class BucketRequestsTest {
    private final List<HttpExchange> requests = new CopyOnWriteArrayList<>();
    private final AtomicInteger throttled = new AtomicInteger();
    private final HttpServer server;
    private final String address;
    private final Map<String, String> given =
            new HashMap<>(Map.of("url", "s3://records", "access-key", "testkey", "secret-key", "testsecret"));

    BucketRequestsTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::respond);
        server.start();
        address = "http://127.0.0.1:" + server.getAddress().getPort();
        given.put("endpoint", address);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            requests.add(exchange);
            if (throttled.getAndDecrement() > 0) {
                exchange.sendResponseHeaders(503, 0);
                exchange.getResponseBody()
                        .write("<Error><Code>SlowDown</Code></Error>".getBytes(StandardCharsets.UTF_8));
            } else {
                exchange.sendResponseHeaders(200, -1);
            }
        }
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private BlockingStore open(Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(ValueFiles.read(environment));
        given.forEach((key, value) -> all.put("jofka.tier." + key, value));
        Settings settings = SettingsReader.read(key -> Optional.ofNullable(all.get(key)), all.keySet());
        return TierSettings.of(settings.withValueFiles(ValueFiles.inEffect(environment, settings)))
                .store()
                .get();
    }

    private Headers put(BlockingStore store) throws IOException {
        store.put("a", ObjectStore.Content.of(new byte[1]));
        return requests.getLast().getRequestHeaders();
    }

    @Test
    void replacedKeyFilesAreUsedAtOnce(@TempDir Path directory) throws IOException {
        Path key = directory.resolve("key");
        given.remove("access-key");
        Files.writeString(key, "first\n");
        BlockingStore store = open(
                Map.of("JOFKA_TIER_ACCESS_KEY_FILE", key.toString(), "JOFKA_TIER_SESSION_TOKEN_FILE", key.toString()));
        assertThat(put(store).getFirst("Authorization"), containsString("Credential=first/"));

        Files.delete(key);
        assertThat(
                assertThrows(IOException.class, () -> put(store)).getMessage(),
                containsString("jofka.tier.access-key cannot be read"));

        Files.writeString(key, "second\n");
        assertThat(put(store).getFirst("Authorization"), containsString("Credential=second/"));
        assertThat(put(store).getFirst("X-Amz-Security-Token"), is("second"));
    }

    @Test
    void uploadsAskForTheirEncryptionAndClass() throws IOException {
        assertThat(put(open(Map.of())).containsKey("X-Amz-Server-Side-Encryption"), is(false));
        given.putAll(Map.of("encryption", "aws:kms", "kms-key", "alias/records", "storage-class", "GLACIER_IR"));
        Headers headers = put(open(Map.of()));
        assertThat(headers.getFirst("X-Amz-Server-Side-Encryption"), is("aws:kms"));
        assertThat(headers.getFirst("X-Amz-Server-Side-Encryption-Aws-Kms-Key-Id"), is("alias/records"));
        assertThat(headers.getFirst("X-Amz-Storage-Class"), is("GLACIER_IR"));
    }

    @Test
    void aProxyGetsTheBucketInTheHostName() throws IOException {
        String host = "localhost:" + server.getAddress().getPort();
        given.putAll(Map.of("endpoint", "http://" + host, "proxy", address, "path-style", "false"));
        put(open(Map.of()));
        assertThat(requests.getLast().getRequestURI().toString(), is("http://records." + host + "/a"));
    }

    @Test
    void aBucketMayHaveATenant() throws IOException {
        given.put("url", "s3://shop:records/live");
        put(open(Map.of()));
        assertThat(requests.getLast().getRequestURI().getPath(), is("/shop:records/live/a"));
    }

    @Test
    void aThrottledRequestIsRepeated() throws IOException {
        throttled.set(3);
        put(open(Map.of()));
        assertThat(requests.size(), is(4));
    }
}
