package io.jofka.node.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;

/**
 * A set of ACLs, indexed by principal and resource pattern, so that a decision looks only at ACLs that match both.
 * Persistent: a change returns the next index and shares the rest. Immutable, thread-safe.
 */
public final class AclIndex {
    private static final Comparator<AclRule> ORDER = Comparator.comparing(AclRule::principal)
            .thenComparing(AclRule::resource)
            .thenComparing(AclRule::pattern)
            .thenComparing(AclRule::host)
            .thenComparing(AclRule::operation)
            .thenComparing(AclRule::permission);
    private static final AclIndex EMPTY = new AclIndex(HashTreePMap.empty(), PatternMap.empty(), 0);

    private final HashPMap<String, PatternMap<List<AclRule>>> byPrincipal;

    /** Number of ACLs of all principals. */
    private final PatternMap<Integer> counts;

    private final int size;

    private AclIndex(HashPMap<String, PatternMap<List<AclRule>>> byPrincipal, PatternMap<Integer> counts, int size) {
        this.byPrincipal = byPrincipal;
        this.counts = counts;
        this.size = size;
    }

    public static AclIndex empty() {
        return EMPTY;
    }

    public int size() {
        return size;
    }

    public boolean contains(AclRule acl) {
        return aclsWithSamePattern(acl).contains(acl);
    }

    /** Returns an index that also has this ACL. */
    public AclIndex plus(AclRule acl) {
        List<AclRule> same = aclsWithSamePattern(acl);
        if (same.contains(acl)) {
            return this;
        }
        List<AclRule> next = new ArrayList<>(same);
        next.add(acl);
        return with(acl, List.copyOf(next), 1);
    }

    /** Returns an index without this ACL. */
    public AclIndex minus(AclRule acl) {
        List<AclRule> same = aclsWithSamePattern(acl);
        if (!same.contains(acl)) {
            return this;
        }
        return with(acl, same.stream().filter(other -> !other.equals(acl)).toList(), -1);
    }

    /** Returns the ACLs that a filter selects, sorted by principal, then by resource. */
    public List<AclRule> find(AclFilter filter) {
        List<AclRule> found = new ArrayList<>();
        Collection<PatternMap<List<AclRule>>> candidates =
                filter.principal() == null ? byPrincipal.values() : List.of(of(filter.principal()));
        for (PatternMap<List<AclRule>> acls : candidates) {
            acls.forEach(same -> same.stream().filter(filter::matches).forEach(found::add));
        }
        found.sort(ORDER);
        return found;
    }

    /** Whether any principal has an ACL that matches a resource. */
    boolean hasAclFor(Resource resource) {
        return counts.anyMatching(resource, _ -> true);
    }

    /** Whether any principal has an ACL for all resources of a type. */
    boolean hasWildcardAclFor(ResourceType type) {
        return counts.literalMatches(Resource.all(type), _ -> true);
    }

    /** Returns the ACL that decides an operation: a deny if there is one, else an allow. */
    @Nullable
    AclRule findDecidingAcl(
            List<String> principals, boolean withEverybody, String host, AclOperation operation, Resource resource) {
        Search search = new Search(host, operation);
        for (PatternMap<List<AclRule>> acls : aclsOfCaller(principals, withEverybody)) {
            if (acls.anyMatching(resource, search)) {
                break;
            }
        }
        return search.decision;
    }

    /** Returns an ACL that allows an operation on resources of a type and that no deny covers completely. */
    @Nullable
    AclRule findAnyAllow(
            List<String> principals, boolean withEverybody, String host, AclOperation operation, ResourceType type) {
        List<PatternMap<List<AclRule>>> own = aclsOfCaller(principals, withEverybody);
        Search all = new Search(host, operation);
        for (PatternMap<List<AclRule>> acls : own) {
            if (acls.literalMatches(Resource.all(type), all)) {
                return null;
            }
        }
        if (all.decision != null) {
            return all.decision;
        }
        for (PatternMap<List<AclRule>> acls : own) {
            List<AclRule> found = acls.firstOf(type, same -> {
                AclRule acl = Search.selectAcl(same, host, operation);
                return acl != null && acl.permission() == Permission.ALLOW && !isFullyDenied(acl, own, host, operation);
            });
            if (found != null) {
                return Search.selectAcl(found, host, operation);
            }
        }
        return null;
    }

    /** Whether a deny matches every resource that an ACL matches. */
    private static boolean isFullyDenied(
            AclRule acl, List<PatternMap<List<AclRule>>> own, String host, AclOperation operation) {
        Search search = new Search(host, operation);
        return own.stream()
                .anyMatch(acls -> acl.pattern() == PatternType.LITERAL
                        ? acls.anyMatching(acl.resource(), search)
                        : acls.anyPrefixOf(acl.resource(), search));
    }

    private List<PatternMap<List<AclRule>>> aclsOfCaller(List<String> principals, boolean withEverybody) {
        List<PatternMap<List<AclRule>>> own = new ArrayList<>(principals.size() + 1);
        if (withEverybody) {
            own.add(of(AclRule.EVERYBODY));
        }
        for (String principal : principals) {
            own.add(of(principal));
        }
        return own;
    }

    private PatternMap<List<AclRule>> of(String principal) {
        PatternMap<List<AclRule>> acls = byPrincipal.get(principal);
        return acls == null ? PatternMap.empty() : acls;
    }

    /** The ACLs that differ from this one only in host, operation or permission. */
    private List<AclRule> aclsWithSamePattern(AclRule acl) {
        List<AclRule> same = of(acl.principal()).get(acl.resource(), acl.pattern());
        return same == null ? List.of() : same;
    }

    private AclIndex with(AclRule changed, List<AclRule> same, int added) {
        Resource resource = changed.resource();
        PatternMap<List<AclRule>> acls =
                of(changed.principal()).with(resource, changed.pattern(), same.isEmpty() ? null : same);
        Integer before = counts.get(resource, changed.pattern());
        int count = (before == null ? 0 : before) + added;
        return new AclIndex(
                acls.isEmpty() ? byPrincipal.minus(changed.principal()) : byPrincipal.plus(changed.principal(), acls),
                counts.with(resource, changed.pattern(), count == 0 ? null : count),
                size + added);
    }

    /** Looks for the ACL that decides an operation; satisfied when it has found a deny. */
    private static final class Search implements Predicate<List<AclRule>> {
        private final String host;
        private final AclOperation operation;
        private @Nullable AclRule decision;

        Search(String host, AclOperation operation) {
            this.host = host;
            this.operation = operation;
        }

        @Override
        public boolean test(List<AclRule> same) {
            AclRule found = selectAcl(same, host, operation);
            if (found == null) {
                return false;
            }
            boolean denies = found.permission() == Permission.DENY;
            if (denies || decision == null) {
                decision = found;
            }
            return denies;
        }

        static @Nullable AclRule selectAcl(List<AclRule> same, String host, AclOperation operation) {
            AclRule allow = null;
            for (AclRule acl : same) {
                if (acl.appliesTo(operation, host)) {
                    if (acl.permission() == Permission.DENY) {
                        return acl;
                    }
                    allow = acl;
                }
            }
            return allow;
        }
    }
}
