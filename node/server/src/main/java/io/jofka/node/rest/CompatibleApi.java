package io.jofka.node.rest;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.common.collect.ImmutableList;
import io.helidon.common.uri.UriPath;
import io.helidon.http.HeaderNames;
import io.helidon.http.ServerRequestHeaders;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** What the listener must know of the APIs that other products define: their addresses, and the format that their clients expect of every error. */
public enum CompatibleApi {
    REGISTRY(
            List.of("/subjects", "/schemas", "/compatibility", "/config", "/mode", "/contexts", "/associations"),
            List.of(
                    "application/vnd.schemaregistry.v1+json",
                    "application/vnd.schemaregistry+json",
                    "application/json")),
    PROXY_V2(
            List.of("/topics", "/consumers", "/brokers"),
            List.of("application/vnd.kafka.v2+json", "application/vnd.kafka+json", "application/json")),
    PROXY_V3(List.of("/v3"), List.of("application/json"));

    /** The extra member of a problem that replaces the error code of its fault. */
    public static final String ERROR_CODE = "error_code";

    private static final List<CompatibleApi> ALL = List.of(values());

    private final ImmutableList<String> roots;
    private final ImmutableList<String> mediaTypes;

    CompatibleApi(List<String> roots, List<String> mediaTypes) {
        this.roots = ImmutableList.copyOf(roots);
        this.mediaTypes = ImmutableList.copyOf(mediaTypes);
    }

    /** The first segments of its addresses. */
    public List<String> roots() {
        return roots;
    }

    /** The default comes first. */
    public List<String> mediaTypes() {
        return mediaTypes;
    }

    /** The API that an address belongs to. */
    static Optional<CompatibleApi> of(String rawPath) {
        for (CompatibleApi api : ALL) {
            if (api.root(rawPath).isPresent()) {
                return Optional.of(api);
            }
        }
        return Optional.empty();
    }

    /** The one of {@link #roots} that an address begins with. */
    Optional<String> root(String rawPath) {
        for (String root : roots) {
            if (rawPath.startsWith(root)
                    && (rawPath.length() == root.length() || rawPath.charAt(root.length()) == '/')) {
                return Optional.of(root);
            }
        }
        return Optional.empty();
    }

    /** The HTTP status, or the status followed by two digits. */
    public int errorCode(Problem problem) {
        if (problem.extra().get(ERROR_CODE) instanceof Integer code) {
            return code;
        }
        int status = problem.fault().status();
        if (this == REGISTRY) {
            return status;
        }
        return switch (problem.fault()) {
            case UNAUTHENTICATED -> 40101;
            case FORBIDDEN -> 40301;
            case UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_ID -> this == PROXY_V2 ? 40401 : 40403;
            case INVALID_RECORD -> 42205;
            default -> status == 409 ? 40903 : status == 503 ? 50301 : status;
        };
    }

    /** @param code see {@link #errorCode} */
    public void reject(ServerRequest request, ServerResponse response, int code, String message) {
        int status = code < 1_000 ? code : code / 100;
        if (status == 503) {
            response.header(HeaderNames.RETRY_AFTER, "1");
        }
        response.status(status)
                .header(HeaderNames.CONTENT_TYPE, errorType(request.headers()))
                .header(HeaderNames.CACHE_CONTROL, "no-store")
                .send(error(code, message));
    }

    String errorType(ServerRequestHeaders headers) {
        String accept = headers.first(HeaderNames.ACCEPT).orElse("");
        return mediaTypes.stream().filter(accept::contains).findFirst().orElse(mediaTypes.getFirst());
    }

    public static byte[] error(int code, String message) {
        return ("{\"error_code\":" + code + ",\"message\":\""
                        + new String(JsonStringEncoder.getInstance().quoteAsString(message)) + "\"}")
                .getBytes(StandardCharsets.UTF_8);
    }

    /**
     * An address that is routed by its root alone. Subjects may have names such as {@code ../common.json}, which must not lead
     * elsewhere once they are decoded.
     */
    record RootedPath(String rawPath, String path) implements UriPath {
        @Override
        public String rawPathNoParams() {
            return rawPath;
        }

        @Override
        public io.helidon.common.parameters.Parameters matrixParameters() {
            return UriPath.root().matrixParameters();
        }

        @Override
        public UriPath absolute() {
            return this;
        }

        @Override
        public void validate() {
            // AddressValidator has checked it
        }
    }
}
