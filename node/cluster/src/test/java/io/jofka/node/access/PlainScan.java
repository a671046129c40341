package io.jofka.node.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides by looking at every ACL. */
record PlainScan(AccessRules rules, List<String> principals, String host, AclOperation operation) {
    private static final Set<AclOperation> IMPLY_DESCRIBE =
            Set.of(AclOperation.READ, AclOperation.WRITE, AclOperation.DELETE, AclOperation.ALTER);

    /** All correct verdicts: several if several ACLs allow or deny the request. */
    Set<Verdict> verdicts(Resource resource) {
        Set<Verdict> superUsers = principals.stream()
                .filter(rules.superUsers()::contains)
                .map(Verdict.SuperUser::new)
                .collect(Collectors.toSet());
        if (!superUsers.isEmpty()) {
            return superUsers;
        }
        List<AclRule> onResource = rules.acls().find(AclFilter.ALL).stream()
                .filter(acl -> matches(acl, resource))
                .toList();
        Set<Verdict> denials = matched(onResource, acl -> acl.permission() == Permission.DENY && hasOperation(acl));
        if (!denials.isEmpty()) {
            return denials;
        }
        Set<Verdict> grants = matched(onResource, acl -> acl.permission() == Permission.ALLOW && grants(acl));
        if (!grants.isEmpty()) {
            return grants;
        }
        return Set.of(
                onResource.isEmpty() && rules.allowIfNoAcl()
                        ? new Verdict.Unprotected()
                        : new Verdict.Missing(operation, resource));
    }

    private static boolean matches(AclRule acl, Resource resource) {
        String name = acl.resource().name();
        boolean named = acl.pattern() == PatternType.PREFIXED
                ? resource.name().startsWith(name)
                : name.equals("*") || name.equals(resource.name());
        return named && acl.resource().type() == resource.type();
    }

    private Set<Verdict> matched(List<AclRule> acls, Predicate<AclRule> condition) {
        List<String> callers = new ArrayList<>(principals);
        callers.add("User:*");
        return acls.stream()
                .filter(acl -> callers.contains(acl.principal()))
                .filter(acl -> Stream.of("*", host).anyMatch(acl.host()::equals))
                .filter(condition)
                .map(Verdict.Matched::new)
                .collect(Collectors.toSet());
    }

    private boolean hasOperation(AclRule acl) {
        return acl.operation() == operation || acl.operation() == AclOperation.ALL;
    }

    private boolean grants(AclRule acl) {
        return hasOperation(acl)
                || (operation == AclOperation.DESCRIBE && IMPLY_DESCRIBE.contains(acl.operation()))
                || (operation == AclOperation.DESCRIBE_CONFIGS && acl.operation() == AclOperation.ALTER_CONFIGS);
    }
}
