package io.jofka.sdk.admin;

import io.jofka.api.model.ConfigPage;
import io.jofka.api.model.ConfigPatch;
import io.jofka.api.model.RetentionEffect;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends administrative requests. Thread-safe; blocks. */
record AdminRequests(Nodes nodes) {
    private static final String ROOT = "/api/v1";

    /** Replaces each {@code {}} of the path with the next part, URL-encoded. */
    static String path(String path, Object... parts) {
        StringBuilder out = new StringBuilder();
        int from = 0;
        for (Object part : parts) {
            int to = path.indexOf("{}", from);
            out.append(path, from, to).append(HttpRequest.encoded(part.toString()));
            from = to + 2;
        }
        return out.append(path.substring(from)).toString();
    }

    /** Returns the address of a path of the API. */
    static String address(String path) {
        return ROOT + path;
    }

    <T extends Record> T get(Class<T> type, String path) {
        return nodes.call(HttpRequest.get(ROOT + path)).as(type);
    }

    /** Reads all pages of a list. */
    <P extends Record, T> List<T> getAllPages(
            Class<P> type, String path, Function<P, List<T>> items, Function<P, @Nullable String> next) {
        List<T> all = new ArrayList<>();
        String address = path + (path.contains("?") ? "&" : "?") + "limit=1000";
        String token = null;
        do {
            P page = get(type, token == null ? address : address + "&pageToken=" + HttpRequest.encoded(token));
            all.addAll(items.apply(page));
            token = next.apply(page);
        } while (token != null);
        return all;
    }

    <T extends Record> T change(Class<T> type, String method, String path, @Nullable Object body) {
        return read(change(method, path, body), type);
    }

    HttpResponse change(String method, String path, @Nullable Object body) {
        HttpRequest request = HttpRequest.of(method, ROOT + path);
        return nodes.call(body == null ? request : request.json(body));
    }

    /** The dry run of a change of configurations. */
    RetentionEffect planConfigs(String path, Map<String, @Nullable Object> changes) {
        RetentionEffect effect = sendIdempotent(
                        ConfigPage.class, "PATCH", path + "?dryRun=true", new ConfigPatch(changes))
                .effect();
        if (effect == null) {
            throw new DataException(
                    "The change is valid, but the node does not say which records it would delete.", null);
        }
        return effect;
    }

    /** Posts a change that may take up to an hour. */
    <T extends Record> T postLongRunning(Class<T> type, String path, @Nullable Object body) {
        return sendLongRunning(type, "POST", path, body);
    }

    <T extends Record> T sendLongRunning(Class<T> type, String method, String path, @Nullable Object body) {
        // without a reachable node, fail within the usual timeout
        nodes.call(HttpRequest.get(ROOT + "/whoami"));
        long lastRetryNanos = System.nanoTime() + Duration.ofSeconds(10).toNanos();
        HttpRequest request = HttpRequest.of(method, ROOT + path).timeout(Duration.ofDays(1));
        HttpResponse response = nodes.call(
                body == null ? request : request.json(body), problem -> System.nanoTime() - lastRetryNanos > 0);
        if (!response.isOk()) {
            throw new ProblemException(response.problem(), false);
        }
        return read(response, type);
    }

    /** Sends a change that is idempotent, so that it can be retried when its outcome is unknown. */
    <T extends Record> T sendIdempotent(Class<T> type, String method, String path, @Nullable Object body) {
        HttpRequest request = HttpRequest.of(method, ROOT + path).asRepeatable();
        return read(nodes.call(body == null ? request : request.json(body)), type);
    }

    /** Reads the response to a change. If it is unreadable, the outcome is unknown. */
    static <T extends Record> T read(HttpResponse response, Class<T> type) {
        try {
            return response.as(type);
        } catch (DataException e) {
            throw new UnknownOutcomeException("Cannot read the response to a change: " + e.getMessage(), e);
        }
    }
}
