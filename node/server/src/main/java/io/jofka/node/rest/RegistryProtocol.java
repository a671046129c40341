package io.jofka.node.rest;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.helidon.common.uri.UriPath;
import io.helidon.http.HeaderNames;
import io.helidon.http.ServerRequestHeaders;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** What the listener must know of the schema registry's API: its addresses, and the format that its clients expect of every error. */
public final class RegistryProtocol {
    public static final List<String> ROOTS =
            List.of("/subjects", "/schemas", "/compatibility", "/config", "/mode", "/contexts", "/associations");
    public static final List<String> MEDIA_TYPES = List.of(
            "application/vnd.schemaregistry.v1+json", "application/vnd.schemaregistry+json", "application/json");

    private RegistryProtocol() {}

    /** The one of {@link #ROOTS} that an address begins with. */
    static Optional<String> root(String rawPath) {
        for (String root : ROOTS) {
            if (rawPath.startsWith(root)
                    && (rawPath.length() == root.length() || rawPath.charAt(root.length()) == '/')) {
                return Optional.of(root);
            }
        }
        return Optional.empty();
    }

    public static void reject(ServerRequest request, ServerResponse response, int status, int code, String message) {
        if (status == 503) {
            response.header(HeaderNames.RETRY_AFTER, "1");
        }
        response.status(status)
                .header(HeaderNames.CONTENT_TYPE, errorType(request.headers()))
                .header(HeaderNames.CACHE_CONTROL, "no-store")
                .send(error(code, message));
    }

    static String errorType(ServerRequestHeaders headers) {
        String accept = headers.first(HeaderNames.ACCEPT).orElse("");
        return MEDIA_TYPES.stream().filter(accept::contains).findFirst().orElse(MEDIA_TYPES.getFirst());
    }

    static byte[] error(int code, String message) {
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
