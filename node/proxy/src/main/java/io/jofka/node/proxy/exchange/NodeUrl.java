package io.jofka.node.proxy.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helidon.webserver.http.ServerRequest;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.ClusterImage;
import java.net.URLEncoder;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The beginning of the absolute URLs in responses. Thread-safe.
 *
 * @param configured the setting; empty if it is not set
 */
public record NodeUrl(MetadataImages images, int nodeId, String configured) {
    private static final Pattern VALID = Pattern.compile("(https?://[^/?#@\\s]+(/[^?#\\s]*)?)?");

    /** Why a text is not a value of the setting. */
    public static Optional<String> fault(String value) {
        return VALID.matcher(value).matches()
                ? Optional.empty()
                : Optional.of("must be a URL such as https://node-1.example.com:8443, without a user or a query");
    }

    /** Leads to this node, even if the request came through a load balancer. Has no slash at its end. */
    public String of(ServerRequest request) {
        if (!configured.isEmpty()) {
            return configured.endsWith("/") ? configured.substring(0, configured.length() - 1) : configured;
        }
        ClusterImage image = images.current();
        String authority = image.node(nodeId)
                .filter(_ -> image.nodes().size() > 1)
                .map(node -> node.endpoints().get("rest"))
                .map(rest -> (rest.host().contains(":") && !rest.host().startsWith("[")
                                ? "[" + rest.host() + "]"
                                : rest.host())
                        + ":" + rest.port())
                .orElseGet(request::authority);
        return (request.isSecure() ? "https://" : "http://") + authority;
    }

    /** Encodes a name as one segment of a path. */
    public static String segment(String name) {
        return URLEncoder.encode(name, UTF_8).replace("+", "%20");
    }
}
