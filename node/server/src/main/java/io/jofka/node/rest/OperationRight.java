package io.jofka.node.rest;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a REST operation needs permission for: the member {@code x-right} of the OpenAPI document. Parts are separated by
 * commas, and all of them are needed:
 * <ul>
 * <li>{@code none}: anyone may call it, also without a login;
 * <li>{@code login}: every user may call it;
 * <li>{@code read topic}: an operation on the resource that the address names (a queue is a group, and a subject counts
 *     as {@link #topicOf its topic}), or on {@code cluster}. {@code or} separates alternatives, and {@code any topic} means at least one topic;
 * <li>{@code inside}: the handler decides about what the body names, or what the response shows.
 * </ul>
 */
public record OperationRight(boolean needsLogin, boolean isDecidedInside, List<List<Permission>> permissions) {
    private static final Map<String, ResourceType> TYPES = Map.of(
            "topic", ResourceType.TOPIC,
            "group", ResourceType.GROUP,
            "cluster", ResourceType.CLUSTER,
            "transaction", ResourceType.TRANSACTIONAL_ID);

    /** @param any whether any resource of the type will do */
    public record Permission(AclOperation operation, ResourceType type, boolean any, boolean ofSubject) {}

    /** The topic whose ACLs apply to a subject of the schema registry, also after a link has moved a version to SUBJECT.lost-ID. */
    public static String topicOf(String name) {
        String subject = name.contains(".lost-") ? name.replaceFirst("(?<=.)\\.lost-\\d+$", "") : name;
        int dash = subject.lastIndexOf('-');
        return dash > 0 && (subject.endsWith("-key") || subject.endsWith("-value"))
                ? subject.substring(0, dash)
                : subject;
    }

    /** @throws IllegalArgumentException if the text is invalid */
    static OperationRight parse(String text) {
        boolean needsLogin = false;
        boolean inside = false;
        List<List<Permission>> permissions = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            switch (part.strip()) {
                case "none" -> {}
                case "login" -> needsLogin = true;
                case "inside" -> inside = true;
                case String alternatives ->
                    permissions.add(Arrays.stream(alternatives.split(" or ", -1))
                            .map(OperationRight::permission)
                            .toList());
            }
        }
        return new OperationRight(needsLogin, inside, List.copyOf(permissions));
    }

    private static Permission permission(String text) {
        List<String> words = new ArrayList<>(List.of(text.strip().split(" ", -1)));
        boolean any = words.remove("any");
        boolean ofSubject = Collections.replaceAll(words, "subject", "topic");
        ResourceType type = words.size() == 2 ? TYPES.get(words.get(1)) : null;
        if (type == null) {
            throw new IllegalArgumentException("'" + text + "' is not a right");
        }
        return new Permission(
                AclOperation.valueOf(words.getFirst().toUpperCase(Locale.ROOT).replace('-', '_')),
                type,
                any,
                ofSubject);
    }

    /**
     * Throws a problem if the caller has not all permissions.
     *
     * @param names resources in the address, by the name of their parameter
     */
    void require(CallerAccess access, Map<String, String> names) {
        for (List<Permission> alternatives : permissions) {
            boolean alternative = alternatives.stream()
                    .skip(1)
                    .anyMatch(other -> !other.any() && access.mayDo(other.operation(), resource(other.type(), names)));
            Permission first = alternatives.getFirst();
            Resource resource = first.any() ? Resource.all(first.type()) : resource(first.type(), names);
            if (!alternative && !permits(access, first, resource)) {
                throw access.denied(first.operation(), resource);
            }
        }
    }

    /** Whether the caller has all permissions. Reports nothing. */
    boolean isPermitted(CallerAccess access, Map<String, String> names) {
        return permissions.stream()
                .allMatch(alternatives -> alternatives.stream()
                        .anyMatch(each -> each.any() || access.mayDo(each.operation(), resource(each.type(), names))));
    }

    /** The quotas that limit operations on records. */
    Set<QuotaKey> quotas() {
        Set<QuotaKey> quotas = EnumSet.noneOf(QuotaKey.class);
        permissions.forEach(alternatives -> {
            Permission permission = alternatives.getFirst();
            if (permission.ofSubject()) {
                return;
            }
            if (permission.type() == ResourceType.TOPIC && permission.operation() == AclOperation.WRITE) {
                quotas.add(QuotaKey.PRODUCER_BYTE_RATE);
            } else if (permission.type() == ResourceType.TOPIC && permission.operation() == AclOperation.READ) {
                quotas.add(QuotaKey.CONSUMER_BYTE_RATE);
            }
        });
        return quotas;
    }

    private static boolean permits(CallerAccess access, Permission needed, Resource resource) {
        return needed.any()
                ? access.permitsAny(needed.operation(), needed.type())
                : access.permits(needed.operation(), resource.type(), resource.name());
    }

    private static Resource resource(ResourceType type, Map<String, String> names) {
        if (type == ResourceType.CLUSTER) {
            return Resource.CLUSTER;
        }
        String subject = names.get("subject");
        if (subject != null) {
            return new Resource(type, topicOf(subject));
        }
        String parameter = TYPES.entrySet().stream()
                .filter(entry -> entry.getValue() == type)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
        return new Resource(
                type,
                Optional.ofNullable(
                                names.getOrDefault(parameter, type == ResourceType.GROUP ? names.get("queue") : null))
                        .orElseThrow(() -> new IllegalStateException("the address names no " + parameter)));
    }
}
