package io.jofka.node.links.kafka;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** Reads the schema registry of a link's source, with the settings that Confluent's serializers have for it. Thread-safe; blocks. */
public final class SourceRegistry implements AutoCloseable {
    private static final String PREFIX = "schema.registry.";
    private static final int MAX_BYTES = 8 << 20;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String url;
    private final Optional<String> authorization;
    private final HttpClient client;

    SourceRegistry(Map<String, Object> settings) {
        String first = text(settings, PREFIX + "url").orElse("").split(",", 2)[0];
        url = first.strip().replaceAll("/+$", "");
        if (!url.matches("https?://[\\w.:\\[\\]-]+(/[\\w./-]*)?")) {
            throw new SourceException(
                    "The connection of the link must set schema.registry.url to an address such as https://registry:8081.");
        }
        Optional<String> basic = text(settings, "basic.auth.user.info")
                .map(login -> "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
        authorization = text(settings, "bearer.auth.token")
                .map(token -> "Bearer " + token)
                .or(() -> basic);
        if (!authorization.orElse("").matches("[ -~]*")) {
            throw new SourceException(
                    "bearer.auth.token in the connection of the link has characters that no token has.");
        }
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(SourceSettings.create(() -> tls(settings)))
                .build();
    }

    private static Optional<String> text(Map<String, Object> settings, String key) {
        return Optional.ofNullable(settings.get(key)).map(Object::toString).map(String::strip);
    }

    private static SSLContext tls(Map<String, Object> settings) {
        Map<String, Object> own = new HashMap<>();
        Maps.filterKeys(settings, key -> key.startsWith(PREFIX + "ssl."))
                .forEach((key, value) -> own.put(key.substring(PREFIX.length()), value));
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(own));
            return factory.sslContext();
        }
    }

    /** The JSON at a path, as maps and lists. Empty if the response is 404. */
    public Optional<Object> find(String path) {
        String action = "Reading " + url + path;
        var request = HttpRequest.newBuilder(URI.create(url + path)).header("Accept", "application/json");
        authorization.ifPresent(value -> request.header("Authorization", value));
        var pending = client.sendAsync(request.build(), BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_BYTES));
        try {
            HttpResponse<byte[]> response = pending.get(SourceSettings.TIMEOUT_MS, TimeUnit.MILLISECONDS);
            int status = response.statusCode();
            if (status != 200 && status != 404) {
                throw new SourceException(action + " failed with status " + status + ".");
            } else if (path.startsWith("/subjects?")
                    && (status == 404 || !JSON.readTree(response.body()).isArray())) {
                throw new SourceException("There is no schema registry at " + url + ".");
            }
            return Optional.ofNullable(status == 404 ? null : JSON.readValue(response.body(), Object.class));
        } catch (ExecutionException | TimeoutException | IOException e) {
            pending.cancel(true);
            throw SourceException.of(action, e);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw SourceException.of(action, stopping);
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
