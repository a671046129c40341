package io.jofka.node.access;

import org.jspecify.annotations.Nullable;

/** Selects ACLs as Kafka's filters do. A null field matches every value. */
public record AclFilter(
        @Nullable ResourceType resourceType,
        @Nullable String resourceName,
        NameMatch nameMatch,
        @Nullable String principal,
        @Nullable String host,
        @Nullable AclOperation operation,
        @Nullable Permission permission) {
    /** Selects every ACL. */
    public static final AclFilter ALL = new AclFilter(null, null, NameMatch.ANY, null, null, null, null);

    /** Which patterns a filter selects. */
    public enum NameMatch implements WireCode {
        /** Patterns of both types with exactly this name. */
        ANY(1),
        /** All patterns that match a resource of this name. */
        MATCH(2),
        /** Literal patterns with exactly this name. */
        LITERAL(3),
        /** Prefixes with exactly this name. */
        PREFIXED(4);

        private final byte code;

        NameMatch(int code) {
            this.code = (byte) code;
        }

        @Override
        public byte code() {
            return code;
        }
    }

    public boolean matches(AclRule acl) {
        return selects(resourceType, acl.resource().type())
                && matchesName(acl.pattern(), acl.resource().name())
                && selects(principal, acl.principal())
                && selects(host, acl.host())
                && selects(operation, acl.operation())
                && selects(permission, acl.permission());
    }

    private static boolean selects(@Nullable Object wanted, Object value) {
        return wanted == null || wanted.equals(value);
    }

    private boolean matchesName(PatternType pattern, String name) {
        return switch (nameMatch) {
            case ANY -> selects(resourceName, name);
            case LITERAL -> pattern == PatternType.LITERAL && selects(resourceName, name);
            case PREFIXED -> pattern == PatternType.PREFIXED && selects(resourceName, name);
            case MATCH -> resourceName == null || matchesResource(pattern, name, resourceName);
        };
    }

    public static boolean matchesResource(PatternType pattern, String name, String resource) {
        return switch (pattern) {
            case LITERAL -> name.equals(resource) || name.equals(Resource.ANY_NAME);
            case PREFIXED -> resource.startsWith(name);
        };
    }
}
