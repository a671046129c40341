package io.jofka.node.rest;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The names that requests may have in {@code Host}. A page whose own name resolves to the node (DNS rebinding) would
 * otherwise be of the same origin.
 *
 * @param names those of the node and of its proxies; a port is ignored
 * @param others which further names are accepted
 */
public record AllowedHosts(Set<String> names, Others others) {
    /** IP addresses, names without a dot, and the domains of private networks and Kubernetes. */
    private static final Pattern PRIVATE =
            Pattern.compile("[\\d.]+|\\[[\\p{XDigit}:.]+]|[^.]+|.+\\.(localhost|internal|svc|cluster\\.local)");

    /** Names that are not listed. */
    public enum Others {
        NONE,
        /** Those that nobody can register in the public DNS. */
        PRIVATE,
        ALL
    }

    public AllowedHosts {
        names = names.stream().map(BrowserGuard::host).collect(Collectors.toUnmodifiableSet());
    }

    /** @param host in lower case and without a port */
    public boolean contains(String host) {
        return switch (others) {
            case NONE -> names.contains(host);
            case PRIVATE -> names.contains(host) || PRIVATE.matcher(host).matches();
            case ALL -> true;
        };
    }
}
