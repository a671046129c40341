package io.jofka.sdk.http;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The REST address of a node. {@link URI} knows no host in names with an underscore, as containers have them. */
public final class NodeAddress {
    private static final Pattern AUTHORITY = Pattern.compile("(\\[[^]]+]|[\\w.-]+)(?::(\\d{1,5}))?");
    private static final Pattern PAGE = Pattern.compile("(/(api/v1|console|openapi)(/.*)?)?/*$");
    private static final int MAX_PORT = 65_535;

    private NodeAddress() {}

    /** An address without a scheme gets none; see {@link #withScheme}. Throws {@link IllegalArgumentException} with the reason. */
    public static URI parse(String text) {
        try {
            return normalize(new URI(text.contains("://") ? text : "//" + text));
        } catch (URISyntaxException e) {
            throw invalid(text, "it is not a URL");
        }
    }

    /** Returns the address without a slash or one of the node's own paths at its end. */
    public static URI normalize(URI node) {
        String scheme = node.getScheme() == null ? "" : node.getScheme().toLowerCase(Locale.ROOT) + ":";
        if (!scheme.matches("(https?:)?")) {
            throw invalid(node.toString(), "this client uses the REST port, with http or https");
        }
        if (node.getRawQuery() != null || node.getRawFragment() != null) {
            throw invalid(node.toString(), "it must not contain ? or #");
        }
        if (port(node) > MAX_PORT) {
            throw invalid(node.toString(), "its port is too large");
        }
        return URI.create(scheme + "//" + node.getRawAuthority()
                + PAGE.matcher(node.getRawPath()).replaceFirst(""));
    }

    /** Adds the scheme if the address has none. */
    public static URI withScheme(URI node, boolean isSecure) {
        return node.getScheme() == null ? URI.create((isSecure ? "https:" : "http:") + node) : node;
    }

    public static String host(URI node) {
        return authority(node).group(1);
    }

    /** Returns -1 if the address has none. */
    public static int port(URI node) {
        String port = authority(node).group(2);
        return port == null ? -1 : Integer.parseInt(port);
    }

    private static Matcher authority(URI node) {
        Matcher parts = AUTHORITY.matcher(Objects.requireNonNullElse(node.getRawAuthority(), ""));
        if (!parts.matches()) {
            throw invalid(node.toString(), "it needs a host and a port; IPv6 addresses are written in [brackets]");
        }
        return parts;
    }

    private static IllegalArgumentException invalid(String text, String reason) {
        int at = text.lastIndexOf('@');
        return new IllegalArgumentException("'" + (at < 0 ? text.replaceFirst("^//", "") : "..." + text.substring(at))
                + "' is not a node address such as http://localhost:8080: "
                + (at < 0 ? reason : "give the user and the password separately"));
    }
}
