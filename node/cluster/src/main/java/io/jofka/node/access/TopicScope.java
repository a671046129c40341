package io.jofka.node.access;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The caller whose ACLs limit the topics that a pattern matches. A group's coordinator matches patterns long after the request,
 * so the scope is stored with the pattern, as text in front of it.
 *
 * @param allowIfNoAcl whether topics that no ACL names are visible
 * @param coversAnonymous see {@link AccessRules}
 */
public record TopicScope(List<String> principals, String address, boolean allowIfNoAcl, boolean coversAnonymous) {
    /** Control characters appear neither in expressions for topic names nor in names of the cluster's users. */
    private static final String END = "\u0001";

    private static final String SEPARATOR = "\u0002";

    /**
     * The pattern together with this scope. Names of a token or certificate can contain anything; one with a separator
     * would read as several principals, so it has no rights.
     */
    public String with(String pattern) {
        return END
                + (!coversAnonymous ? "2" : allowIfNoAcl ? "1" : "0")
                + SEPARATOR
                + address
                + SEPARATOR
                + principals.stream()
                        .filter(principal -> !principal.contains(END) && !principal.contains(SEPARATOR))
                        .collect(Collectors.joining(SEPARATOR))
                + END
                + pattern;
    }

    /** The scope of a pattern; empty if it matches all topics. */
    public static Optional<TopicScope> of(String pattern) {
        if (!pattern.startsWith(END)) {
            return Optional.empty();
        }
        String[] parts =
                pattern.substring(1, Math.max(1, pattern.indexOf(END, 1))).split(SEPARATOR, 3);
        return parts.length < 3
                ? Optional.of(new TopicScope(List.of(), "", false, false))
                : Optional.of(new TopicScope(
                        List.of(parts[2].split(SEPARATOR, -1)), parts[1], parts[0].equals("1"), !parts[0].equals("2")));
    }

    /** A pattern without its scope. */
    public static String expression(String pattern) {
        return pattern.startsWith(END) ? pattern.substring(pattern.indexOf(END, 1) + 1) : pattern;
    }

    /** Whether the principals may know of a topic. */
    public boolean canDescribe(AclIndex acls, String topic) {
        return new AccessRules(acls, Set.of(), allowIfNoAcl, coversAnonymous)
                .decide(principals, address, AclOperation.DESCRIBE, new Resource(ResourceType.TOPIC, topic))
                .allowed();
    }
}
