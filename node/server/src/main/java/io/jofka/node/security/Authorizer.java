package io.jofka.node.security;

import io.jofka.node.access.AccessRules;
import io.jofka.node.access.AclIndex;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Caller;
import io.jofka.node.access.Resource;
import io.jofka.node.access.TopicScope;
import io.jofka.node.access.Verdict;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.security.AccessPolicy.Enforcement;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides what callers may do, by the ACLs that this node knows: a change counts as soon as its records arrive, and a
 * node without a controller keeps its last ACLs. Thread-safe.
 */
public final class Authorizer {
    private final AccessPolicy policy;
    private final Supplier<? extends ClusterImage> images;
    private final Consumer<AccessDenial> denials;
    private volatile AccessRules rules;

    /** @param denials is told about each denial, on the thread of the request */
    public Authorizer(AccessPolicy policy, Supplier<? extends ClusterImage> images, Consumer<AccessDenial> denials) {
        this.policy = policy;
        this.images = images;
        this.denials = denials;
        this.rules = policy.rules(AclIndex.empty());
    }

    public AccessPolicy policy() {
        return policy;
    }

    /** What happens with denied requests at the moment: the stricter of the node's setting and the cluster's. */
    public Enforcement enforcement() {
        String configured = images.get().nodeConfigs("").get(NodeConfigKeys.SECURITY_MODE);
        if (configured == null) {
            return policy.enforcement();
        }
        Enforcement cluster = enforcement(configured);
        return cluster.compareTo(policy.enforcement()) > 0 ? cluster : policy.enforcement();
    }

    private static Enforcement enforcement(String configured) {
        return switch (configured.strip().toLowerCase(Locale.ROOT)) {
            case "observe" -> Enforcement.OBSERVE;
            case "enforce" -> Enforcement.ENFORCE;
            default -> Enforcement.NONE;
        };
    }

    /** Whether ACLs matter; if not, everyone may do everything. */
    public boolean isActive() {
        return enforcement() != Enforcement.NONE;
    }

    /** The current rules: the same object as long as no ACL changes. */
    public AccessRules rules() {
        AclIndex acls = images.get().access().acls();
        AccessRules last = rules;
        if (last.acls() != acls) {
            last = policy.rules(acls);
            rules = last;
        }
        return last;
    }

    /** Decides an operation on one resource, and reports it if it is denied. */
    public boolean permits(Caller caller, String request, AclOperation operation, Resource resource) {
        return permits(
                caller,
                request,
                operation,
                resource,
                rules().decide(caller.principals(), caller.address(), operation, resource));
    }

    /** Whether the request is to be served, after a decision by {@link #rules}. Reports a denial. */
    public boolean permits(Caller caller, String request, AclOperation operation, Resource resource, Verdict verdict) {
        if (verdict.allowed()) {
            return true;
        }
        Enforcement now = enforcement();
        if (now == Enforcement.NONE) {
            return true;
        }
        denials.accept(new AccessDenial(caller, request, operation, resource, verdict, now == Enforcement.ENFORCE));
        return now != Enforcement.ENFORCE;
    }

    /** A pattern for topic names that matches only what the caller may describe. */
    public String restrictPattern(Caller caller, String pattern) {
        return pattern.isEmpty() || isSuperUser(caller) || enforcement() != Enforcement.ENFORCE
                ? pattern
                : new TopicScope(
                                caller.principals(),
                                caller.address(),
                                policy.allowIfNoAcl(),
                                policy.allowAnonymous() || !caller.isAnonymous())
                        .with(pattern);
    }

    /** Whoever sets the password of a super user could log in as one: only super users may. */
    public boolean mayChangeUser(Caller caller, String user) {
        return !isActive() || !policy.superUsers().contains("User:" + user) || isSuperUser(caller);
    }

    public boolean isSuperUser(Caller caller) {
        return caller.principals().stream().anyMatch(policy.superUsers()::contains);
    }
}
