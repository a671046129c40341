package io.jofka.node.access;

/** The answer to a request for access, and its reason. */
public sealed interface Verdict {
    default boolean allowed() {
        return switch (this) {
            case SuperUser _, Unprotected _ -> true;
            case Matched(AclRule acl) -> acl.permission() == Permission.ALLOW;
            case Missing _ -> false;
        };
    }

    /** The caller is a super user, who may do everything. */
    record SuperUser(String principal) implements Verdict {}

    /** An ACL allows or denies it. */
    record Matched(AclRule acl) implements Verdict {}

    /** Allowed, because no ACL of any principal names the resource and the cluster allows access in this case. */
    record Unprotected() implements Verdict {}

    /**
     * Denied, because no ACL allows this operation.
     *
     * @param resource what the caller asked for; {@link Resource#all} if any resource of the type would do
     */
    record Missing(AclOperation operation, Resource resource) implements Verdict {}
}
