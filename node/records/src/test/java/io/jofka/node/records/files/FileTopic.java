package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jofka.node.records.DataServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A new topic into which a test loads files. */
final class FileTopic {
    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static final ObjectMapper JSON = new ObjectMapper();

    final String name = "files" + NUMBER.incrementAndGet();
    private final DataServer server;

    FileTopic(DataServer server) {
        this(server, 1);
    }

    FileTopic(DataServer server, int partitions) {
        this.server = server;
        server.images.topic(name, partitions, Map.of());
    }

    static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As curl sends a body whose type it is not told. */
    HttpResponse<String> curl(String content, String query) {
        return server.post(
                "/topics/" + name + "/records/file?" + query,
                utf8(content),
                "Content-Type",
                "application/x-www-form-urlencoded");
    }

    HttpResponse<String> post(byte[] content, String query, String... headers) {
        return server.post(
                "/topics/" + name + "/records/file?" + query,
                content,
                Stream.concat(Stream.of("Content-Type", "application/octet-stream"), Stream.of(headers))
                        .toArray(String[]::new));
    }

    JsonNode load(byte[] content, String query) {
        HttpResponse<String> response = post(content, query);
        assertThat(response.body(), response.statusCode(), is(200));
        return json(response.body());
    }

    /** The message of a load that stores nothing, and what it suggests. */
    String rejection(byte[] content, String query) {
        HttpResponse<String> response = post(content, query);
        assertThat(response.body(), response.statusCode() / 100, is(4));
        assertThat(records(), is(List.of()));
        JsonNode problem = json(response.body());
        return problem.required("detail").asText() + problem.path("suggestions");
    }

    HttpResponse<String> save(String query) {
        return server.get("/topics/" + name + "/records/file?" + query);
    }

    /** Each record as its value, after its key and its headers if it has some. Bytes that are no text are in Base64. */
    List<String> records() {
        return server.get("/topics/" + name + "/records?format=text", "Accept", "application/x-ndjson")
                .body()
                .lines()
                .map(FileTopic::json)
                .filter(record -> record.has("offset"))
                .map(record -> (record.has("key") ? record.get("key").asText() + "=" : "")
                        + record.path("headers")
                                .valueStream()
                                .map(header -> "[" + header.get("name").asText() + "="
                                        + header.path("value").asText() + "]")
                                .collect(Collectors.joining())
                        + record.path(record.has("value") ? "value" : "valueBase64")
                                .asText())
                .toList();
    }
}
