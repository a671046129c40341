package io.jofka.node.rest;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;

/** How callers are asked to log in: the header {@code WWW-Authenticate} of each response with status 401. */
public final class LoginChallenge {
    private static final String BASIC = "Basic realm=\"Jofka\", charset=\"UTF-8\"";

    /** Browsers do not know this scheme, so they leave the login to the page. */
    private static final String SESSION = "Session realm=\"Jofka\"";

    private static final String BEARER = "Bearer ";
    private static final String INVALID_TOKEN = "Bearer realm=\"Jofka\", error=\"invalid_token\"";

    private static final HeaderName SEC_FETCH_MODE = HeaderNames.create("Sec-Fetch-Mode");
    private static final HeaderName REQUESTED_WITH = HeaderNames.create("X-Requested-With");

    private LoginChallenge() {}

    public static String of(ServerRequest request) {
        if (request.headers()
                .first(HeaderNames.AUTHORIZATION)
                .filter(LoginChallenge::isBearer)
                .isPresent()) {
            return INVALID_TOKEN;
        }
        return isFromScript(request) ? SESSION : BASIC;
    }

    /** Whether the header {@code Authorization} has a token (RFC 6750). */
    static boolean isBearer(String authorization) {
        return authorization.regionMatches(true, 0, BEARER, 0, BEARER.length());
    }

    /**
     * Whether a page sent the request, not a program or the address bar. Browsers send {@code Sec-Fetch-Mode} only over
     * https and to localhost; an {@code EventSource} cannot send {@code X-Requested-With}.
     */
    private static boolean isFromScript(ServerRequest request) {
        return request.headers().contains(REQUESTED_WITH)
                || request.headers()
                        .first(SEC_FETCH_MODE)
                        .filter(mode -> !mode.equals("navigate"))
                        .isPresent()
                || request.headers()
                        .first(HeaderNames.ACCEPT)
                        .filter("text/event-stream"::equals)
                        .isPresent();
    }
}
