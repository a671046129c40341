package io.jofka.node.access;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An ACL: allows or denies a principal an operation on the resources of a pattern.
 *
 * @param principal type and name, such as {@code User:alice}; {@link #EVERYBODY} stands for every caller
 * @param host the caller's IP address, a range such as {@code 10.9.0.0/16}, or {@link #ANY_HOST}
 */
public record AclRule(
        Resource resource,
        PatternType pattern,
        String principal,
        String host,
        AclOperation operation,
        Permission permission) {
    /** Matches every principal of any type. */
    public static final String EVERYBODY = "User:*";

    public static final String ANY_HOST = "*";

    private static final Pattern PRINCIPAL = Pattern.compile("[^:]+:.+", Pattern.DOTALL);
    private static final int MAX_NAME = 1_000;
    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final String GROUP = "(0|[1-9a-f][0-9a-f]{0,3})";

    /** Addresses as {@code InetAddress} writes them, because they are compared as text. */
    private static final Pattern ADDRESS =
            Pattern.compile("(" + BYTE + "\\.){3}" + BYTE + "|(" + GROUP + ":){7}" + GROUP + "(%.+)?");

    /** For example: {@code allow User:ann READ on TOPIC orders* from any host}. */
    @Override
    public String toString() {
        String name = resource.name() + (pattern == PatternType.PREFIXED ? "*" : "");
        return (permission == Permission.ALLOW ? "allow " : "deny ") + principal + " " + operation + " on "
                + resource.type() + " " + name + " from " + (host.equals(ANY_HOST) ? "any host" : host);
    }

    /** Why a new ACL is invalid, as a sentence; empty if it is valid. */
    public Optional<String> problem() {
        if (resource.name().isEmpty()) {
            return Optional.of("The resource name of an ACL must not be empty");
        }
        if (Stream.of(resource.name(), principal, host).anyMatch(name -> name.length() > MAX_NAME)) {
            return Optional.of("A name must not have more than " + MAX_NAME + " characters");
        }
        if (resource.type() == ResourceType.CLUSTER && !resource.equals(Resource.CLUSTER)) {
            return Optional.of("The only resource of type CLUSTER is '" + Resource.CLUSTER.name() + "'");
        }
        if (!PRINCIPAL.matcher(principal).matches()) {
            return Optional.of("The principal of an ACL must have a type and a name, such as 'User:alice'");
        }
        if (!host.equals(ANY_HOST) && !(hasRange() ? AddressRange.parse(host).isPresent() : isAddress(host))) {
            return Optional.of(
                    "The host of an ACL must be '*', an IPv4 address, a range such as '10.9.0.0/16', or an IPv6 address with all eight groups, such as '2001:db8:0:0:0:0:0:1', without leading zeros. Host names are not compared");
        }
        return Optional.empty();
    }

    public boolean hasRange() {
        return host.indexOf('/') >= 0;
    }

    /** Whether a text is an IP address as {@code InetAddress} writes it. */
    static boolean isAddress(String text) {
        return ADDRESS.matcher(text).matches();
    }

    /** Whether this ACL decides an operation of a caller at an address, if principal and resource match. */
    boolean appliesTo(AclOperation requested, String address) {
        boolean covered = operation == requested
                || operation == AclOperation.ALL
                || (permission == Permission.ALLOW && operation.implies(requested));
        return covered
                && (host.equals(ANY_HOST)
                        || host.equals(address)
                        || (hasRange()
                                && AddressRange.parse(host)
                                        .filter(range -> range.contains(address))
                                        .isPresent()));
    }
}
