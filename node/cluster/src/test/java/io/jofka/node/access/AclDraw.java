package io.jofka.node.access;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Random ACLs and requests over few names, so that they often match. */
public final class AclDraw {
    static final List<String> PRINCIPALS = List.of("User:alice", "User:bob", "Group:staff", "User:root");
    static final List<String> HOSTS = List.of("10.0.0.1", "10.0.0.2");

    /** None sorts up to {@code *}: for such names Kafka's authorizer misses ACLs for all resources, or never answers. */
    private static final String LETTERS = "aab.";

    private final Random random;

    public AclDraw(long seed) {
        this.random = new Random(seed);
    }

    public AclRule acl() {
        PatternType pattern = oneOf(PatternType.values());
        boolean all = pattern == PatternType.LITERAL && random.nextInt(5) == 0;
        ResourceType type = type();
        return new AclRule(
                all ? Resource.all(type) : new Resource(type, name()),
                pattern,
                random.nextInt(4) == 0 ? AclRule.EVERYBODY : principal(),
                random.nextInt(3) == 0 ? host() : AclRule.ANY_HOST,
                random.nextInt(4) == 0 ? AclOperation.ALL : operation(),
                random.nextInt(3) == 0 ? Permission.DENY : Permission.ALLOW);
    }

    public List<AclRule> acls(int most) {
        return Stream.generate(this::acl).limit(random.nextInt(most + 1)).toList();
    }

    /** Not all types, so that several ACLs meet. */
    public ResourceType type() {
        return random.nextInt(10) == 0 ? oneOf(ResourceType.values()) : ResourceType.TOPIC;
    }

    public String name() {
        StringBuilder name = new StringBuilder();
        do {
            name.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        } while (random.nextInt(3) > 0 && name.length() < 6);
        return name.toString();
    }

    public String principal() {
        return PRINCIPALS.get(random.nextInt(PRINCIPALS.size()));
    }

    public String host() {
        return HOSTS.get(random.nextInt(HOSTS.size()));
    }

    public AclOperation operation() {
        AclOperation operation = oneOf(AclOperation.values());
        return operation == AclOperation.ALL || random.nextBoolean() ? AclOperation.DESCRIBE : operation;
    }

    AclFilter filter() {
        return new AclFilter(
                random.nextBoolean() ? null : type(),
                random.nextBoolean() ? null : random.nextInt(4) == 0 ? Resource.ANY_NAME : name(),
                oneOf(AclFilter.NameMatch.values()),
                random.nextInt(3) > 0 ? null : principal(),
                random.nextInt(5) > 0 ? null : AclRule.ANY_HOST,
                random.nextInt(5) > 0 ? null : operation(),
                random.nextInt(3) > 0 ? null : oneOf(Permission.values()));
    }

    boolean chance() {
        return random.nextBoolean();
    }

    <T> T oneOf(T[] values) {
        return values[random.nextInt(values.length)];
    }
}
