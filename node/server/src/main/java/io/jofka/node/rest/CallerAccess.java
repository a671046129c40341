package io.jofka.node.rest;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AccessRules;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Caller;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.Verdict;
import io.jofka.node.controller.ChangeAuthor;
import io.jofka.node.security.AccessControl;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.security.Authenticator;
import io.jofka.node.security.Authorizer;
import io.jofka.node.security.ClientQuotas;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * What the caller of a request may do. Handlers ask the {@link #current} one about resources that the address does not
 * name, such as the topics in a body. Thread-safe.
 */
public final class CallerAccess {
    private static final ScopedValue<CallerAccess> CURRENT = ScopedValue.newInstance();
    private static final long MAX_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_RETRY_S = 3_600;
    private static final String NO_CLIENT_ID = "";

    private final Authenticator authenticator;
    private final Authorizer authorizer;
    private final ClientQuotas quotas;
    private final Caller caller;
    private final String operation;
    private final Predicate<CallerAccess> right;

    private CallerAccess(AccessControl access, Caller caller, String operation, Predicate<CallerAccess> right) {
        this.authenticator = access.authenticator();
        this.authorizer = access.authorizer();
        this.quotas = access.quotas();
        this.caller = caller;
        this.operation = operation;
        this.right = right;
    }

    /** @param right whether the caller still has the right to the operation; asked again while a stream is open */
    static CallerAccess of(AccessControl access, Caller caller, String operation, Predicate<CallerAccess> right) {
        return new CallerAccess(access, caller, operation, right);
    }

    /** Of the request that the calling thread serves. Other threads have no rights: they get an exception. */
    public static CallerAccess current() {
        return CURRENT.orElseThrow(() -> new IllegalStateException("this thread serves no caller"));
    }

    /** Whether the login and the right to the operation are still valid; streams end with them. */
    public boolean isValid() {
        return authenticator.isValid(caller.login()) && (enforcement() != Enforcement.ENFORCE || right.test(this));
    }

    /** After a wait: throws a problem if the login or the right to the operation has ended meanwhile. */
    public void requireValid() {
        if (!isValid()) {
            throw ended();
        }
    }

    /** The problem of a request that is no longer permitted. A client can renew a login, but not a right. */
    public ProblemException ended() {
        return authenticator.isValid(caller.login())
                ? new ProblemException(Fault.FORBIDDEN, "A right of the caller ended during the request.")
                : new ProblemException(
                        Fault.UNAUTHENTICATED, "The login ended during the request. Repeat it with valid credentials.");
    }

    /** An {@code Authorization} header with which this node can call itself as the caller; empty without a login. */
    public String delegationHeader() {
        return caller.isAnonymous() ? "" : "Bearer " + authenticator.delegate(caller.login());
    }

    /** Serves a request with this access, or work that goes on after its request on another thread. */
    public void serve(Runnable request) {
        ScopedValue.where(CURRENT, this)
                .run(() -> new ChangeAuthor(caller, "rest").call(() -> {
                    request.run();
                    return true;
                }));
    }

    public Caller caller() {
        return caller;
    }

    public boolean isSuperUser() {
        return authorizer.isSuperUser(caller);
    }

    /** Whether the caller may change or delete a user, if it may change users at all. */
    public boolean mayChangeUser(String user) {
        return authorizer.mayChangeUser(caller, user);
    }

    public AccessPolicy policy() {
        return authorizer.policy();
    }

    /** What happens with denied requests at the moment. */
    public Enforcement enforcement() {
        return authorizer.enforcement();
    }

    /** Whether the caller may use a resource. A denial is reported. */
    public boolean permits(AclOperation right, ResourceType type, String name) {
        return !authorizer.isActive() || authorizer.permits(caller, operation, right, new Resource(type, name));
    }

    /** Throws a problem if the caller may not use a resource. */
    public void require(AclOperation right, ResourceType type, String name) {
        if (!permits(right, type, name)) {
            throw denied(right, new Resource(type, name));
        }
    }

    /** Requires a right on a resource or, instead, on the cluster. */
    public void requireHereOrInCluster(AclOperation right, ResourceType type, String name) {
        if (!mayDo(right, Resource.CLUSTER)) {
            require(right, type, name);
        }
    }

    /** Whether the caller may do this with at least one resource of a type. A denial is reported. */
    boolean permitsAny(AclOperation right, ResourceType type) {
        if (!authorizer.isActive()) {
            return true;
        }
        AccessRules rules = authorizer.rules();
        Verdict verdict = rules.decideAny(caller.principals(), caller.address(), right, type);
        return authorizer.permits(caller, operation, right, Resource.all(type), verdict);
    }

    /** Responds with 401 if the caller is anonymous and may see no resource of this type. */
    public void requireLoginForList(AclOperation right, ResourceType type) {
        if (caller.isAnonymous() && !permitsAny(right, type)) {
            throw denied(right, Resource.all(type));
        }
    }

    /** A pattern for topic names that matches only what the caller may describe. */
    public String restrictPattern(String pattern) {
        return authorizer.restrictPattern(caller, pattern);
    }

    /** Whether a list may show a resource. */
    public boolean isVisible(AclOperation right, ResourceType type, String name) {
        return enforcement() != Enforcement.ENFORCE || mayDo(right, new Resource(type, name));
    }

    /** Like {@link #isVisible}. If the list has to be complete, throws a problem that does not name the resource. */
    public boolean includeInList(ResourceType type, String name, boolean mustBeComplete) {
        boolean shown = isVisible(AclOperation.DESCRIBE, type, name);
        if (!shown && mustBeComplete) {
            throw new ProblemException(
                    caller.isAnonymous() ? Fault.UNAUTHENTICATED : Fault.FORBIDDEN,
                    String.join(", ", caller.principals()) + " may not describe every " + ApiNames.of(type) + ".");
        }
        return shown;
    }

    /** Checks the ACLs without logging a denial. */
    public boolean mayDo(AclOperation right, Resource resource) {
        return authorizer
                .rules()
                .decide(caller.principals(), caller.address(), right, resource)
                .allowed();
    }

    /** Throws a problem if the caller has to wait for more than a second to keep to a quota. */
    public void requireQuota(QuotaKey key) {
        long delayNanos = delayNanos(key);
        if (delayNanos > MAX_DELAY_NANOS) {
            int seconds = (int) Math.min(MAX_RETRY_S, 1 + TimeUnit.NANOSECONDS.toSeconds(delayNanos));
            throw new ProblemException(Problem.of(
                            Fault.TOO_MANY_REQUESTS,
                            String.join(", ", caller.principals()) + " exceeds the quota " + key.text()
                                    + "; try again in " + seconds + " s.")
                    .retryAfter(seconds));
        }
    }

    /** Waits until the caller keeps to a quota. An interrupt ends the wait. */
    public void awaitQuota(QuotaKey key) {
        for (long left = delayNanos(key); left > 0 && !Thread.currentThread().isInterrupted(); left = delayNanos(key)) {
            LockSupport.parkNanos(Math.min(left, MAX_DELAY_NANOS));
        }
    }

    /** How long the caller has to wait to keep to a quota. */
    public long delayNanos(QuotaKey key) {
        return !quotas.isActive()
                ? 0
                : quotas.delayNanos(key, caller.login().principal().name(), NO_CLIENT_ID);
    }

    /** How much of a quota one response may use; infinite without a quota. */
    public double burst(QuotaKey key) {
        return !quotas.isActive()
                ? Double.POSITIVE_INFINITY
                : quotas.burst(key, caller.login().principal().name(), NO_CLIENT_ID);
    }

    /** Counts what the request has used of a quota. */
    public void recordUsage(QuotaKey key, double amount) {
        if (quotas.isActive()) {
            long _ = quotas.use(key, caller.login().principal().name(), NO_CLIENT_ID, amount);
        }
    }

    /** An anonymous caller is asked to log in. */
    public ProblemException denied(AclOperation right, Resource resource) {
        String what = ApiNames.of(right) + " " + ApiNames.of(resource.type()) + " '"
                + Parameters.abbreviate(resource.name()) + "'";
        if (caller.isAnonymous()) {
            return new ProblemException(
                    Fault.UNAUTHENTICATED, "Log in: this operation needs the right to " + what + ".");
        }
        return new ProblemException(Problem.of(
                        Fault.FORBIDDEN, String.join(", ", caller.principals()) + " has no right to " + what + ".")
                .extra(Map.of(
                        "missing",
                        Map.of(
                                "operation", ApiNames.of(right),
                                "resourceType", ApiNames.of(resource.type()),
                                "resourceName", resource.name()))));
    }
}
