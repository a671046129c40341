package io.jofka.node.rest;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Headers;
import io.helidon.http.Method;
import io.helidon.http.ServerResponseHeaders;
import io.helidon.http.Status;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lets the pages of allowed origins call the node and read its responses (CORS). It must precede all filters that reject
 * requests, so that pages can read those problems, and because a preflight request has no login.
 *
 * <p>It never sends {@code Access-Control-Allow-Credentials}. A page therefore reads nothing with the session, the cached
 * password or the certificate that the browser has for the node, and must send {@code Authorization} itself. Thread-safe.
 */
public final class CorsFilter implements Filter {
    private static final System.Logger LOG = System.getLogger(CorsFilter.class.getName());

    /** Excludes wildcards, and {@code null}, which any site can send from a sandboxed frame. */
    private static final Pattern ORIGIN = Pattern.compile("[a-z][a-z0-9+.-]*://[^/*?#@\\s]+");

    /** The headers of proxies are missing on purpose: with them, a page could claim another address or host. */
    private static final Pattern REQUEST_HEADER = Pattern.compile(
            "accept|authorization|cache-control|content-encoding|content-type|idempotency-key|if-match|if-none-match"
                    + "|last-event-id|producer-(id|epoch|seq)|x-request-id|x-requested-with|traceparent|tracestate|baggage"
                    + "|(jofka|ce|confluent)-[a-z0-9_.-]+");

    private static final Header EXPOSED = HeaderValues.createCached(
            HeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS,
            "Allow, ETag, Idempotent-Replayed, Jofka-High-Watermark, Jofka-Last-Stable-Offset, Jofka-Log-Start-Offset,"
                    + " Jofka-Metadata-Index, Jofka-Next-Offset, Location, Retry-After, WWW-Authenticate, X-Request-Id,"
                    + " traceparent");
    private static final Header METHODS =
            HeaderValues.createCached(HeaderNames.ACCESS_CONTROL_ALLOW_METHODS, "GET, HEAD, POST, PUT, PATCH, DELETE");
    private static final Header MAX_AGE = HeaderValues.createCached(HeaderNames.ACCESS_CONTROL_MAX_AGE, "600");

    private final Set<String> origins;

    /** @param allowedOrigins in lower case; if it is empty, the filter does nothing */
    public CorsFilter(Set<String> allowedOrigins) {
        Set<String> valid = new HashSet<>();
        for (String origin : allowedOrigins) {
            if (ORIGIN.matcher(origin).matches()) {
                valid.add(origin);
            } else {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "\"{0}\" in jofka.rest.allowed-origins gets no CORS. List each origin as scheme, host and port,"
                                + " such as https://shop.example.com:8443, without a wildcard or a path.",
                        origin);
            }
        }
        origins = Set.copyOf(valid);
    }

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        if (!addCorsHeaders(request.headers(), response.headers()) || !isPreflight(request)) {
            chain.proceed();
            return;
        }
        response.header(METHODS).header(MAX_AGE);
        String allowed = allowedHeaders(request.headers());
        if (!allowed.isEmpty()) {
            response.header(HeaderNames.ACCESS_CONTROL_ALLOW_HEADERS, allowed);
        }
        response.status(Status.NO_CONTENT_204).send();
        response.commit();
    }

    /** Adds the headers that let the calling page read a response. Returns whether its origin is allowed. */
    boolean addCorsHeaders(Headers request, ServerResponseHeaders response) {
        if (origins.isEmpty()) {
            return false;
        }
        response.set(HeaderNames.VARY, "Origin");
        Optional<String> origin = request.first(HeaderNames.ORIGIN).filter(origins::contains);
        if (origin.isPresent()) {
            response.set(HeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin.get());
            response.set(EXPOSED);
        }
        return origin.isPresent();
    }

    private static boolean isPreflight(RoutingRequest request) {
        return request.prologue().method().equals(Method.OPTIONS)
                && request.headers().contains(HeaderNames.ACCESS_CONTROL_REQUEST_METHOD);
    }

    private static String allowedHeaders(Headers preflight) {
        return preflight.values(HeaderNames.ACCESS_CONTROL_REQUEST_HEADERS).stream()
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .filter(REQUEST_HEADER.asMatchPredicate())
                .collect(Collectors.joining(", "));
    }
}
