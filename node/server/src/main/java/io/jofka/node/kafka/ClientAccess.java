package io.jofka.node.kafka;

import io.jofka.node.access.AccessRules;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Caller;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.access.Verdict;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.security.Authorizer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Authorizes the client of a connection by the rights of {@link ApiRights}. Remembers what was permitted until an ACL
 * or the login changes, since clients send the same requests again and again. Thread-safe.
 */
public final class ClientAccess {
    private static final int MAX_CACHE_BYTES = 32 << 10;
    private static final int ENTRY_BYTES = 128;

    private final Authorizer authorizer;
    private final Supplier<Caller> caller;
    private final Function<ApiKeys, ApiRights> apis;
    private volatile PermissionCache cache;

    private record Permission(ApiKeys api, Resource resource) {}

    private record PermissionCache(
            AccessRules rules, List<String> principals, Set<Permission> permitted, AtomicLong bytes) {
        static PermissionCache nothing(AccessRules rules, List<String> principals) {
            return new PermissionCache(rules, principals, ConcurrentHashMap.newKeySet(), new AtomicLong());
        }

        boolean isOf(AccessRules current, List<String> caller) {
            return rules.equals(current) && principals.equals(caller);
        }
    }

    /** @param caller may change: a client can log in later, and again with a token that names other groups */
    ClientAccess(Authorizer authorizer, Supplier<Caller> caller, Function<ApiKeys, ApiRights> apis) {
        this.apis = apis;
        this.authorizer = authorizer;
        this.caller = caller;
        this.cache = PermissionCache.nothing(authorizer.rules(), List.of());
    }

    /** Whether a request may use a resource. A denial is reported. */
    public boolean permits(ApiKeys api, ResourceType type, String name) {
        if (!authorizer.isActive()) {
            return true;
        }
        AccessRules rules = authorizer.rules();
        Caller who = caller.get();
        PermissionCache known = cache;
        if (!known.isOf(rules, who.principals())) {
            known = PermissionCache.nothing(rules, who.principals());
            cache = known;
        }
        Permission asked = new Permission(api, new Resource(type, name));
        if (known.permitted().contains(asked)) {
            return true;
        }
        ApiRights rights = apis.apply(api);
        Verdict verdict = rights.decide(rules, who.principals(), who.address(), asked.resource());
        if (verdict.allowed() && known.bytes().addAndGet(ENTRY_BYTES + 2L * name.length()) <= MAX_CACHE_BYTES) {
            known.permitted().add(asked);
        }
        return authorizer.permits(who, api.name, rights.operation(type), asked.resource(), verdict);
    }

    /** Whether a request may use at least one resource of a type. */
    public boolean permitsAny(ApiKeys api, ResourceType type) {
        if (!authorizer.isActive()) {
            return true;
        }
        Caller who = caller.get();
        ApiRights rights = apis.apply(api);
        Verdict verdict = rights.decideAny(authorizer.rules(), who.principals(), who.address(), type);
        return authorizer.permits(who, api.name, rights.operation(type), Resource.all(type), verdict);
    }

    /** Whether a list may show a resource that the client has not named. */
    public boolean isVisible(ApiKeys api, ResourceType type, String name) {
        if (authorizer.enforcement() != Enforcement.ENFORCE) {
            return true;
        }
        Caller who = caller.get();
        return apis.apply(api)
                .decide(authorizer.rules(), who.principals(), who.address(), new Resource(type, name))
                .allowed();
    }

    /** A pattern for topic names that matches only what the client may describe. */
    public String restrictPattern(String pattern) {
        return authorizer.restrictPattern(caller.get(), pattern);
    }

    public boolean isSuperUser() {
        return authorizer.isSuperUser(caller.get());
    }

    /** Whether the client may set the password of a user, if it may change users at all. */
    public boolean mayChangeUser(String user) {
        return authorizer.mayChangeUser(caller.get(), user);
    }

    /** Whether the client may do something with a resource, regardless of the request; for descriptions only. */
    public boolean mayDo(AclOperation operation, Resource resource) {
        if (authorizer.enforcement() != Enforcement.ENFORCE) {
            return true;
        }
        Caller who = caller.get();
        return authorizer
                .rules()
                .decide(who.principals(), who.address(), operation, resource)
                .allowed();
    }
}
