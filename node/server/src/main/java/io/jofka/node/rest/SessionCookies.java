package io.jofka.node.rest;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.node.controller.MetadataImages;
import java.util.Arrays;
import java.util.Optional;

/**
 * The cookie in which a browser keeps its session. Scripts cannot read it, and browsers send it only with requests of the
 * node's own pages. Thread-safe.
 */
public final class SessionCookies {
    private static final HeaderName FORWARDED_PROTO = HeaderNames.create("X-Forwarded-Proto");
    private static final String ATTRIBUTES = "; Path=/; HttpOnly; SameSite=Strict";

    private final MetadataImages images;

    public SessionCookies(MetadataImages images) {
        this.images = images;
    }

    /** The session that a request carries. */
    Optional<String> read(ServerRequest request) {
        if (!request.headers().contains(HeaderNames.COOKIE)) {
            return Optional.empty();
        }
        String start = name(request) + "=";
        return request.headers().get(HeaderNames.COOKIE).allValues().stream()
                .flatMap(line -> Arrays.stream(line.split(";", -1)))
                .map(String::strip)
                .filter(pair -> pair.startsWith(start))
                .map(pair -> pair.substring(start.length()))
                .findFirst();
    }

    /** The value of {@code Set-Cookie} that stores a session. */
    public String setCookieValue(ServerRequest request, String session) {
        return name(request) + "=" + session + ATTRIBUTES + (isSecure(request) ? "; Secure" : "");
    }

    /** The value of {@code Set-Cookie} that removes the session. */
    public String clearCookieValue(ServerRequest request) {
        return setCookieValue(request, "") + "; Max-Age=0";
    }

    /**
     * Differs between clusters, because browsers send cookies to all ports of a host. With the prefix, browsers accept the
     * cookie only over encrypted connections.
     */
    private String name(ServerRequest request) {
        return (isSecure(request) ? "__Host-" : "") + "jofka-"
                + Integer.toHexString(images.current().clusterId().hashCode());
    }

    /** Whether the browser uses https, perhaps to a proxy. */
    private static boolean isSecure(ServerRequest request) {
        return request.isSecure()
                || request.headers()
                        .first(FORWARDED_PROTO)
                        .filter("https"::equalsIgnoreCase)
                        .isPresent();
    }
}
