package io.jofka.node.rest;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Method;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.jofka.api.fault.Fault;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prevents pages of other sites, open in a browser on this machine or network, from using the node.
 * <ul>
 * <li>Host: it must be one of the {@link AllowedHosts}, or the address at which the request arrived.
 * <li>Origin: a request that changes something and carries an {@code Origin} must come from the node's own pages or
 *     from one of {@code allowedOrigins}. Otherwise any page could post records (CSRF). The browser itself blocks
 *     reads, unless {@link CorsFilter} permits them.
 * </ul>
 * A proxy can pass the public address of the node's pages in {@code X-Forwarded-Host} or {@code Forwarded}. Pages of
 * other sites cannot send these headers: browsers send a preflight request first, and the node does not approve them.
 * Thread-safe.
 */
public final class BrowserGuard implements Filter {
    private static final HeaderName SEC_FETCH_SITE = HeaderNames.create("Sec-Fetch-Site");

    private static final HeaderName FORWARDED_HOST = HeaderNames.create("X-Forwarded-Host");
    private static final HeaderName FORWARDED = HeaderNames.create("Forwarded");
    private static final Pattern HOST = Pattern.compile("(?i)\\bhost=\"?([^\";,\\s]+)");
    private static final int MAX_PROXIES = 16;

    private final AllowedHosts allowedHosts;
    private final Set<String> allowedOrigins;
    private final ProblemWriter problems;

    /** @param allowedOrigins origins as browsers send them, for example {@code https://console.example.com} */
    public BrowserGuard(AllowedHosts allowedHosts, Set<String> allowedOrigins, ProblemWriter problems) {
        this.allowedHosts = allowedHosts;
        this.allowedOrigins = Set.copyOf(allowedOrigins);
        this.problems = problems;
    }

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        String authority = request.authority();
        if (!isAllowedHost(request, host(authority))) {
            String detail =
                    "Host '" + Parameters.abbreviate(authority) + "' is not an allowed name of this node. If it is"
                            + " yours, add it to the setting jofka.rest.allowed-hosts.";
            problems.reject(request, response, Problem.of(Fault.FORBIDDEN, detail));
        } else if (isMutating(request.prologue().method()) && isCrossOrigin(request, authority)) {
            String detail =
                    "Pages from other origins must not change anything on this node. Add the origin to the setting"
                            + " jofka.rest.allowed-origins, or have the proxy send X-Forwarded-Host.";
            problems.reject(request, response, Problem.of(Fault.FORBIDDEN, detail));
        } else {
            chain.proceed();
        }
    }

    private boolean isAllowedHost(RoutingRequest request, String host) {
        return allowedHosts.contains(host)
                || host.replace("[", "")
                        .replace("]", "")
                        .equals(request.localPeer().host());
    }

    static boolean isMutating(Method method) {
        return !method.equals(Method.GET) && !method.equals(Method.HEAD) && !method.equals(Method.OPTIONS);
    }

    /** Whether one of the accepted pages sent a request that changes something. Call only after the filter. */
    static boolean isFromPage(RoutingRequest request) {
        return request.headers().contains(HeaderNames.ORIGIN)
                || request.headers()
                        .first(SEC_FETCH_SITE)
                        .filter("same-origin"::equals)
                        .isPresent();
    }

    private boolean isCrossOrigin(RoutingRequest request, String authority) {
        Optional<String> origin = request.headers().first(HeaderNames.ORIGIN);
        if (origin.isEmpty()) {
            return request.headers()
                    .first(SEC_FETCH_SITE)
                    .filter("cross-site"::equals)
                    .isPresent();
        }
        if (allowedOrigins.contains(origin.get())) {
            return false;
        }
        try {
            String originAuthority = new URI(origin.get()).getRawAuthority();
            return originAuthority == null
                    || (!originAuthority.equalsIgnoreCase(authority) && !isForwarded(request, originAuthority));
        } catch (URISyntaxException e) {
            return true;
        }
    }

    /** Whether a proxy reports this authority as the one the browser uses. Not all proxies forward the port. */
    private static boolean isForwarded(RoutingRequest request, String authority) {
        String hosts = request.headers().first(FORWARDED_HOST).orElse("");
        Matcher standard = HOST.matcher(request.headers().first(FORWARDED).orElse(""));
        String all = standard.find() ? hosts + "," + standard.group(1) : hosts;
        for (String one : all.split(",", MAX_PROXIES)) {
            String name = one.strip();
            if (name.equalsIgnoreCase(authority) || name.equalsIgnoreCase(host(authority))) {
                return true;
            }
        }
        return false;
    }

    /** The host of {@code host:port} in lower case, without a trailing dot. IPv6 addresses keep their brackets. */
    static String host(String authority) {
        int end = authority.startsWith("[") ? authority.indexOf(']') + 1 : authority.indexOf(':');
        String host = end > 0 ? authority.substring(0, end) : authority;
        String lower = host.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }
}
