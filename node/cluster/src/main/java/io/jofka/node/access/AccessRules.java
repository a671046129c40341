package io.jofka.node.access;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides what callers may do, as Apache Kafka's authorizer does: super users may do everything, a deny overrides every
 * allow, and what no ACL allows is denied. Immutable, thread-safe.
 *
 * <p>A caller can have several principals, such as a user and its groups; the ACLs of all of them count, and those of
 * {@link AclRule#EVERYBODY}.
 *
 * @param superUsers principals that may do everything
 * @param allowIfNoAcl whether everyone may use a resource that no ACL of any principal names
 * @param coversAnonymous whether that, and what is allowed to {@link AclRule#EVERYBODY}, applies to callers without a
 *     login. What is denied to everybody always does
 */
public record AccessRules(AclIndex acls, Set<String> superUsers, boolean allowIfNoAcl, boolean coversAnonymous) {
    private static final String ANONYMOUS = Principal.ANONYMOUS.toString();
    private static final Verdict UNPROTECTED = new Verdict.Unprotected();

    public AccessRules {
        superUsers = Set.copyOf(superUsers);
    }

    /** With the rules of Kafka, for which anonymous callers are users like all others. */
    public AccessRules(AclIndex acls, Set<String> superUsers, boolean allowIfNoAcl) {
        this(acls, superUsers, allowIfNoAcl, true);
    }

    private boolean defaultsApplyTo(List<String> principals) {
        return coversAnonymous || !principals.contains(ANONYMOUS);
    }

    /** Decides an operation on one resource. {@code host} is the caller's IP address. */
    public Verdict decide(List<String> principals, String host, AclOperation operation, Resource resource) {
        Verdict superUser = superUser(principals);
        if (superUser != null) {
            return superUser;
        }
        AclRule acl = acls.findDecidingAcl(principals, true, host, operation, resource);
        if (acl != null && acl.permission() == Permission.ALLOW && !defaultsApplyTo(principals)) {
            acl = acls.findDecidingAcl(principals, false, host, operation, resource);
        }
        if (acl != null) {
            return new Verdict.Matched(acl);
        }
        return allowIfNoAcl && defaultsApplyTo(principals) && !acls.hasAclFor(resource)
                ? UNPROTECTED
                : new Verdict.Missing(operation, resource);
    }

    /**
     * Decides whether a caller may perform an operation on at least one resource of a type, whether it exists or not:
     * whether there is an allow that no deny covers completely.
     */
    public Verdict decideAny(List<String> principals, String host, AclOperation operation, ResourceType type) {
        Verdict superUser = superUser(principals);
        if (superUser != null) {
            return superUser;
        }
        AclRule acl = acls.findAnyAllow(principals, true, host, operation, type);
        if (acl != null && !defaultsApplyTo(principals)) {
            acl = acls.findAnyAllow(principals, false, host, operation, type);
        }
        if (acl != null) {
            return new Verdict.Matched(acl);
        }
        return allowIfNoAcl && defaultsApplyTo(principals) && !acls.hasWildcardAclFor(type)
                ? UNPROTECTED
                : new Verdict.Missing(operation, Resource.all(type));
    }

    private @Nullable Verdict superUser(List<String> principals) {
        for (String principal : principals) {
            if (superUsers.contains(principal)) {
                return new Verdict.SuperUser(principal);
            }
        }
        return null;
    }
}
