package io.jofka.node.security;

import io.jofka.node.access.AccessRules;
import io.jofka.node.access.AclIndex;
import java.util.Set;

/**
 * What the settings of a node say about access.
 *
 * @param loginRequired whether all clients must log in
 * @param enforcement the minimum level of ACL enforcement; the cluster may set a stricter one
 * @param superUsers principals that may do everything, such as {@code User:admin}
 * @param allowIfNoAcl whether everyone may use a resource that no ACL names
 * @param allowAnonymous whether "everyone" includes callers without a login
 */
public record AccessPolicy(
        boolean loginRequired,
        Enforcement enforcement,
        Set<String> superUsers,
        boolean allowIfNoAcl,
        boolean allowAnonymous) {
    /** Everyone may do everything. */
    public static final AccessPolicy OPEN = new AccessPolicy(false, Enforcement.NONE, Set.of(), false, false);

    /** What happens with requests that the ACLs deny. Sorted from lax to strict. */
    public enum Enforcement {
        /** ACLs are ignored. */
        NONE,
        /** Denials are reported, but the requests are served. */
        OBSERVE,
        /** The requests are rejected. */
        ENFORCE
    }

    /**
     * Whether clients may choose: with or without TLS, with or without a login. A cluster that changes to secure
     * connections serves its clients this way until all of them have changed.
     */
    public boolean acceptsAllClients() {
        return enforcement == Enforcement.OBSERVE && !loginRequired;
    }

    public AccessRules rules(AclIndex acls) {
        return new AccessRules(acls, superUsers, allowIfNoAcl, allowAnonymous);
    }

    public AccessPolicy {
        superUsers = Set.copyOf(superUsers);
    }
}
