package io.jofka.sdk.http;

import io.jofka.sdk.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A request to a node. Immutable.
 *
 * @param path path and query, starting with {@code /}
 * @param body heap buffer, sent from position to limit without moving them; empty for none
 * @param timeout for the whole call, including retries; zero for the timeout of the client
 * @param repeatable whether the request may be sent again if its outcome is unknown
 * @param upload a body that is too large for memory; its attempts have no time limit, since they take as long as it needs
 */
public record HttpRequest(
        String method,
        String path,
        Map<String, String> headers,
        ByteBuffer body,
        Duration timeout,
        boolean repeatable,
        Optional<Upload> upload) {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** A body that is written again for each attempt. */
    public interface Upload {
        long size();

        /** Writes exactly {@link #size} bytes. */
        void writeTo(OutputStream out) throws IOException;
    }

    public HttpRequest(
            String method,
            String path,
            Map<String, String> headers,
            ByteBuffer body,
            Duration timeout,
            boolean repeatable) {
        this(method, path, headers, body, timeout, repeatable, Optional.empty());
    }

    public HttpRequest {
        headers = Map.copyOf(headers);
    }

    public static HttpRequest get(String path) {
        return new HttpRequest("GET", path, Map.of(), NOTHING, Duration.ZERO, true);
    }

    /** Creates a request that is not repeatable, since executing it twice may have another result. */
    public static HttpRequest of(String method, String path) {
        return new HttpRequest(method, path, Map.of(), NOTHING, Duration.ZERO, false);
    }

    /** Returns a copy with a record, map or list as its JSON body. */
    public HttpRequest json(Object value) {
        return body("application/json", ByteBuffer.wrap(Json.write(value)));
    }

    public HttpRequest body(String type, ByteBuffer bytes) {
        return new HttpRequest(method, path, with("Content-Type", type), bytes, timeout, repeatable);
    }

    public HttpRequest body(String type, Upload large) {
        return new HttpRequest(
                method, path, with("Content-Type", type), NOTHING, timeout, repeatable, Optional.of(large));
    }

    public HttpRequest header(String name, String value) {
        return new HttpRequest(method, path, with(name, value), body, timeout, repeatable, upload);
    }

    public HttpRequest timeout(Duration longest) {
        return new HttpRequest(method, path, headers, body, longest, repeatable, upload);
    }

    public HttpRequest asRepeatable() {
        return new HttpRequest(method, path, headers, body, timeout, true, upload);
    }

    /** URL-encodes a path segment or the value of a query parameter. */
    public static String encoded(String text) {
        // in a path, these two would name the same or the parent resource
        return text.equals(".") || text.equals("..")
                ? text.replace(".", "%2E")
                : URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Returns these parameters as a query, with its question mark. */
    public static String query(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(one -> one.getKey() + "=" + encoded(one.getValue()))
                .collect(Collectors.joining("&", "?", ""));
    }

    private Map<String, String> with(String name, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(name, value);
        return all;
    }
}
