package io.jofka.node.access;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whom a quota limits: a user, a client id, a client id of a user, or an IP address (KIP-55, KIP-546, KIP-612). Sorted
 * by user, client id and address.
 */
public record QuotaEntity(Match user, Match clientId, Match ip) implements Comparable<QuotaEntity> {
    /** The notation for {@link Kind#DEFAULT} in user input. It is therefore not a valid name. */
    public static final String ANY = "*";

    private static final Comparator<QuotaEntity> ORDER = Comparator.comparing(QuotaEntity::user)
            .thenComparing(QuotaEntity::clientId)
            .thenComparing(QuotaEntity::ip);

    /** How a quota selects clients by one of their properties. */
    public enum Kind {
        /** The property is of no importance. */
        IGNORED,
        /** Selects each client for which no other quota names the value of its property. */
        DEFAULT,
        /** Selects clients with one value. */
        NAMED
    }

    /** @param name empty unless the kind is {@link Kind#NAMED} */
    public record Match(Kind kind, String name) implements Comparable<Match> {
        public static final Match IGNORED = new Match(Kind.IGNORED, "");
        public static final Match DEFAULT = new Match(Kind.DEFAULT, "");

        public static Match named(String name) {
            return new Match(Kind.NAMED, name);
        }

        @Override
        public int compareTo(Match other) {
            return kind == other.kind ? name.compareTo(other.name) : kind.compareTo(other.kind);
        }
    }

    public static QuotaEntity ofClient(Match user, Match clientId) {
        return new QuotaEntity(user, clientId, Match.IGNORED);
    }

    public static QuotaEntity ofAddress(Match ip) {
        return new QuotaEntity(Match.IGNORED, Match.IGNORED, ip);
    }

    /** Whether quotas with this key can limit the entity. */
    public boolean supports(QuotaKey key) {
        boolean client = user.kind() != Kind.IGNORED || clientId.kind() != Kind.IGNORED;
        boolean address = ip.kind() != Kind.IGNORED;
        return client != address && address == key.isIpQuota();
    }

    /** Why no quota can be set for this entity, as a sentence; empty if it is valid. */
    public Optional<String> problem() {
        boolean client = user.kind() != Kind.IGNORED || clientId.kind() != Kind.IGNORED;
        boolean address = ip.kind() != Kind.IGNORED;
        if (client == address) {
            return Optional.of("A quota must name a user, a client id or both, or else an IP address");
        }
        if (Stream.of(user, clientId, ip)
                .anyMatch(match -> match.kind() == Kind.NAMED
                        && (match.name().isEmpty() || match.name().equals(ANY)))) {
            return Optional.of("The name in a quota must not be empty or '*'");
        }
        if (ip.kind() == Kind.NAMED && !AclRule.isAddress(ip.name())) {
            return Optional.of("'" + ip.name() + "' must be an IPv4 address, or an IPv6 address with all eight groups, "
                    + "such as '2001:db8:0:0:0:0:0:1'");
        }
        return Optional.empty();
    }

    /** For example: {@code user ann, any client id}. */
    @Override
    public String toString() {
        return Stream.of(text("user", user), text("client id", clientId), text("IP address", ip))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String text(String property, Match match) {
        return switch (match.kind()) {
            case IGNORED -> "";
            case DEFAULT -> "any " + property;
            case NAMED -> property + " " + match.name();
        };
    }

    @Override
    public int compareTo(QuotaEntity other) {
        return ORDER.compare(this, other);
    }
}
