package io.jofka.node.access;

import io.jofka.node.access.QuotaEntity.Match;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.pcollections.TreePMap;

/** All quotas. Immutable: changes return another table that shares most of this one. */
public final class QuotaTable {
    private static final QuotaTable EMPTY = new QuotaTable(TreePMap.empty());

    private final TreePMap<QuotaEntity, TreePMap<QuotaKey, Double>> quotas;

    /**
     * The quota of a client.
     *
     * @param perUser whether each user has a rate of its own
     * @param perClientId whether each client id has a rate of its own
     */
    public record Limit(double rate, boolean perUser, boolean perClientId) {}

    private QuotaTable(TreePMap<QuotaEntity, TreePMap<QuotaKey, Double>> quotas) {
        this.quotas = quotas;
    }

    public static QuotaTable empty() {
        return EMPTY;
    }

    public boolean isEmpty() {
        return quotas.isEmpty();
    }

    /** All entities with quotas, sorted. */
    public Set<QuotaEntity> entities() {
        return quotas.keySet();
    }

    /** The quotas of exactly this entity. */
    public Map<QuotaKey, Double> of(QuotaEntity entity) {
        TreePMap<QuotaKey, Double> own = quotas.get(entity);
        return own == null ? Map.of() : own;
    }

    public QuotaTable with(QuotaEntity entity, QuotaKey key, double rate) {
        TreePMap<QuotaKey, Double> own = quotas.get(entity);
        return new QuotaTable(
                quotas.plus(entity, (own == null ? TreePMap.<QuotaKey, Double>empty() : own).plus(key, rate)));
    }

    public QuotaTable without(QuotaEntity entity, QuotaKey key) {
        TreePMap<QuotaKey, Double> own = quotas.get(entity);
        if (own == null) {
            return this;
        }
        TreePMap<QuotaKey, Double> left = own.minus(key);
        return new QuotaTable(left.isEmpty() ? quotas.minus(entity) : quotas.plus(entity, left));
    }

    /** The quota that limits a client, in Kafka's order of precedence: users before client ids, names before defaults. */
    public Optional<Limit> limit(QuotaKey key, String user, String clientId) {
        if (quotas.isEmpty()) {
            return Optional.empty();
        }
        Match client = Match.named(clientId);
        for (Match owner : List.of(Match.named(user), Match.DEFAULT)) {
            Optional<Limit> limit = limit(key, owner, client)
                    .or(() -> limit(key, owner, Match.DEFAULT))
                    .or(() -> limit(key, owner, Match.IGNORED));
            if (limit.isPresent()) {
                return limit;
            }
        }
        return limit(key, Match.IGNORED, client).or(() -> limit(key, Match.IGNORED, Match.DEFAULT));
    }

    private Optional<Limit> limit(QuotaKey key, Match user, Match clientId) {
        return Optional.ofNullable(of(QuotaEntity.ofClient(user, clientId)).get(key))
                .map(rate -> new Limit(rate, !user.equals(Match.IGNORED), !clientId.equals(Match.IGNORED)));
    }

    /** The quota that limits an IP address. */
    public Optional<Double> limit(QuotaKey key, String ip) {
        return Optional.ofNullable(of(QuotaEntity.ofAddress(Match.named(ip))).get(key))
                .or(() -> Optional.ofNullable(
                        of(QuotaEntity.ofAddress(Match.DEFAULT)).get(key)));
    }
}
