package io.jofka.tests.product.site;

import io.jofka.tests.harness.Rest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A REST request. Its path is relative to {@code /api/v1} unless it starts with {@code //}. */
public record Request(String method, String path, @Nullable Object body, Map<String, String> headers, String user) {
    public static Request get(String path) {
        return new Request("GET", path, null, Map.of(), Site.ADMIN);
    }

    public static Request delete(String path) {
        return new Request("DELETE", path, null, Map.of(), Site.ADMIN);
    }

    public static Request post(String path) {
        return new Request("POST", path, null, Map.of(), Site.ADMIN);
    }

    public static Request post(String path, Object body) {
        return new Request("POST", path, body, Map.of(), Site.ADMIN);
    }

    public static Request put(String path, Object body) {
        return new Request("PUT", path, body, Map.of(), Site.ADMIN);
    }

    public static Request patch(String path, Object body) {
        return new Request("PATCH", path, body, Map.of(), Site.ADMIN);
    }

    public Request withHeader(String name, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(name, value);
        return new Request(method, path, body, all, user);
    }

    public Request as(String other) {
        return new Request(method, path, body, headers, other);
    }

    Optional<String> json() {
        return Optional.ofNullable(body).map(given -> Rest.text(Rest.JSON.valueToTree(given)));
    }

    @Override
    public String toString() {
        return method + " " + path + json().map(json -> " " + json).orElse("")
                + (headers.isEmpty() ? "" : " " + headers);
    }
}
