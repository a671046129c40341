package io.jofka.node.rest;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.ServerRequest;
import java.util.regex.Pattern;

/**
 * Links from a page to other addresses of this node. A proxy may serve the node below a path that the node does not
 * know, so links are relative unless the proxy sends {@code X-Forwarded-Prefix}.
 */
public final class RelativeRoot {
    private static final HeaderName PREFIX = HeaderNames.create("X-Forwarded-Prefix");
    private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9._~-]+)+");
    private static final Header SLASH = HeaderValues.createCached(HeaderNames.create("Jofka-Final-Slash"), "true");

    private RelativeRoot() {}

    /** Records that the trailing slash was removed from the address; the browser still resolves links against it. */
    static void markSlashRemoved(RoutingRequest request) {
        request.header(SLASH);
    }

    /** The prefix for an address of this node that has no leading slash. */
    public static String of(ServerRequest request) {
        String prefix = request.headers().first(PREFIX).orElse("");
        String path = prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix;
        if (PATH.matcher(path).matches()) {
            return path + "/";
        }
        int directories = request.headers().contains(SLASH) ? 0 : -1;
        for (char c : request.prologue().uriPath().rawPath().toCharArray()) {
            directories += c == '/' ? 1 : 0;
        }
        return directories <= 0 ? "./" : "../".repeat(directories);
    }
}
