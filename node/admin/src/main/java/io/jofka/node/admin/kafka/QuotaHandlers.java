package io.jofka.node.admin.kafka;

import static io.jofka.node.access.AclOperation.ALTER_CONFIGS;
import static io.jofka.node.access.AclOperation.DESCRIBE_CONFIGS;
import static io.jofka.node.access.ResourceType.CLUSTER;
import static io.jofka.node.kafka.ApiRights.needs;

import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.QuotaEntity.Kind;
import io.jofka.node.access.QuotaEntity.Match;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.QuotaTable;
import io.jofka.node.controller.AccessAdmin;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.kafka.handler.AdminHandling;
import io.jofka.node.metadata.MetadataCommand.QuotaChange;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Describes and changes quotas (KIP-546). */
record QuotaHandlers(AccessAdmin admin, MetadataImages images, KafkaLimits limits) {
    private static final byte EXACT = 0;
    private static final byte DEFAULT = 1;
    private static final byte ANY = 2;

    /** A property of clients, as requests name it. */
    private enum Type {
        USER("user"),
        CLIENT_ID("client-id"),
        IP("ip");

        private final String text;

        Type(String text) {
            this.text = text;
        }

        static Type of(String text, Errors ifUnknown) throws InvalidQuota {
            for (Type type : values()) {
                if (type.text.equals(text)) {
                    return type;
                }
            }
            throw new InvalidQuota(
                    ifUnknown, "'" + text + "' is not an entity type: quotas are for user, client-id and ip");
        }

        Match in(QuotaEntity entity) {
            return switch (this) {
                case USER -> entity.user();
                case CLIENT_ID -> entity.clientId();
                case IP -> entity.ip();
            };
        }
    }

    private static final class InvalidQuota extends Exception {
        private static final long serialVersionUID = 1;

        private final Errors error;

        InvalidQuota(String detail) {
            this(Errors.INVALID_REQUEST, detail);
        }

        InvalidQuota(Errors error, String detail) {
            super(detail);
            this.error = error;
        }
    }

    static List<ServedApi<?>> of(AccessAdmin admin, MetadataImages images, KafkaLimits limits) {
        QuotaHandlers quotas = new QuotaHandlers(admin, images, limits);
        return List.of(
                new ServedApi<DescribeClientQuotasRequestData>(
                        ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                        needs(CLUSTER, DESCRIBE_CONFIGS),
                        DescribeClientQuotasRequestData::new,
                        quotas::describe,
                        ""),
                new ServedApi<AlterClientQuotasRequestData>(
                        ApiKeys.ALTER_CLIENT_QUOTAS,
                        needs(CLUSTER, ALTER_CONFIGS),
                        AlterClientQuotasRequestData::new,
                        quotas::alter,
                        "entities of type ip must be IP addresses"));
    }

    private HandlerReply describe(DescribeClientQuotasRequestData request, RequestContext call) {
        Map<Type, ComponentData> filter;
        try {
            filter = filter(request.components());
        } catch (InvalidQuota invalid) {
            return new HandlerReply.Now(new DescribeClientQuotasResponseData()
                    .setErrorCode(invalid.error.code())
                    .setErrorMessage(invalid.getMessage())
                    .setEntries(null));
        }
        QuotaTable quotas = images.current().access().quotas();
        List<DescribeClientQuotasResponseData.EntryData> entries = new ArrayList<>();
        for (QuotaEntity entity : quotas.entities()) {
            if (matches(filter, request.strict(), entity)) {
                entries.add(new DescribeClientQuotasResponseData.EntryData()
                        .setEntity(described(entity))
                        .setValues(quotas.of(entity).entrySet().stream()
                                .map(quota -> new ValueData()
                                        .setKey(quota.getKey().text())
                                        .setValue(quota.getValue()))
                                .toList()));
            }
        }
        return new HandlerReply.Now(new DescribeClientQuotasResponseData().setEntries(entries));
    }

    private static Map<Type, ComponentData> filter(List<ComponentData> components) throws InvalidQuota {
        Map<Type, ComponentData> filter = new EnumMap<>(Type.class);
        for (ComponentData component : components) {
            Errors ifUnknown = component.entityType().isEmpty() ? Errors.INVALID_REQUEST : Errors.UNSUPPORTED_VERSION;
            if (filter.put(Type.of(component.entityType(), ifUnknown), component) != null) {
                throw new InvalidQuota("the filter names the entity type " + component.entityType() + " twice");
            }
            if (component.matchType() < EXACT || component.matchType() > ANY) {
                throw new InvalidQuota(component.matchType() + " is not a match type");
            }
            if ((component.matchType() == EXACT) == (component.match() == null)) {
                throw new InvalidQuota("an exact match needs a name, and no other match type takes one");
            }
        }
        if (filter.containsKey(Type.IP) && filter.size() > 1) {
            throw new InvalidQuota("a filter cannot combine ip with user or client-id");
        }
        return filter;
    }

    /** @param strict whether the entity must have no other types than the filter */
    private static boolean matches(Map<Type, ComponentData> filter, boolean strict, QuotaEntity entity) {
        for (Type type : Type.values()) {
            Match match = type.in(entity);
            ComponentData wanted = filter.get(type);
            boolean fits = wanted == null
                    ? !strict || match.kind() == Kind.IGNORED
                    : switch (wanted.matchType()) {
                        case EXACT -> match.kind() == Kind.NAMED && match.name().equals(wanted.match());
                        case DEFAULT -> match.kind() == Kind.DEFAULT;
                        default -> match.kind() != Kind.IGNORED;
                    };
            if (!fits) {
                return false;
            }
        }
        return true;
    }

    private static List<DescribeClientQuotasResponseData.EntityData> described(QuotaEntity entity) {
        List<DescribeClientQuotasResponseData.EntityData> parts = new ArrayList<>();
        for (Type type : Type.values()) {
            Match match = type.in(entity);
            if (match.kind() != Kind.IGNORED) {
                parts.add(new DescribeClientQuotasResponseData.EntityData()
                        .setEntityType(type.text)
                        .setEntityName(match.kind() == Kind.DEFAULT ? null : match.name()));
            }
        }
        return parts;
    }

    private HandlerReply alter(AlterClientQuotasRequestData request, RequestContext call) {
        List<AlterClientQuotasResponseData.EntryData> results = new ArrayList<>();
        List<AlterClientQuotasResponseData.EntryData> asked = new ArrayList<>();
        List<QuotaChange> changes = new ArrayList<>();
        var byEntity = request.entries().stream()
                .collect(Collectors.groupingBy(
                        entry -> Set.copyOf(entry.entity()), LinkedHashMap::new, Collectors.toList()));
        for (List<AlterClientQuotasRequestData.EntryData> entries : byEntity.values()) {
            AlterClientQuotasRequestData.EntryData entry = entries.getFirst();
            AlterClientQuotasResponseData.EntryData result = new AlterClientQuotasResponseData.EntryData()
                    .setErrorMessage(null)
                    .setEntity(entry.entity().stream()
                            .distinct()
                            .map(part -> new AlterClientQuotasResponseData.EntityData()
                                    .setEntityType(part.entityType())
                                    .setEntityName(part.entityName()))
                            .toList());
            results.add(result);
            try {
                if (entries.size() > 1) {
                    throw new InvalidQuota("the request names the entity twice");
                }
                changes.add(change(entry));
                asked.add(result);
            } catch (InvalidQuota invalid) {
                result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(invalid.getMessage());
            }
        }
        return new HandlerReply.Later(admin.alterQuotas(changes, request.validateOnly(), limits.adminTimeoutMs())
                .thenApply(response -> {
                    for (int i = 0; i < asked.size(); i++) {
                        AlterClientQuotasResponseData.EntryData result = asked.get(i);
                        AdminHandling.report(
                                response.outcomes().get(i),
                                _ -> {},
                                (error, detail) ->
                                        result.setErrorCode(error.code()).setErrorMessage(detail));
                    }
                    return new HandlerReply.Now(new AlterClientQuotasResponseData().setEntries(results));
                }));
    }

    private static QuotaChange change(AlterClientQuotasRequestData.EntryData entry) throws InvalidQuota {
        Map<Type, Match> matches = new EnumMap<>(Type.class);
        for (AlterClientQuotasRequestData.EntityData part : new LinkedHashSet<>(entry.entity())) {
            if (matches.put(Type.of(part.entityType(), Errors.INVALID_REQUEST), match(part.entityName())) != null) {
                throw new InvalidQuota("the entity has the type " + part.entityType() + " twice");
            }
        }
        QuotaEntity entity = new QuotaEntity(
                matches.getOrDefault(Type.USER, Match.IGNORED),
                matches.getOrDefault(Type.CLIENT_ID, Match.IGNORED),
                matches.getOrDefault(Type.IP, Match.IGNORED));
        SortedMap<QuotaKey, OptionalDouble> rates = new TreeMap<>();
        for (AlterClientQuotasRequestData.OpData op : entry.ops()) {
            Optional<QuotaKey> key = QuotaKey.named(op.key());
            if (op.remove() && key.filter(entity::supports).isEmpty()) {
                // the entity cannot have this quota, so there is nothing to remove
                continue;
            }
            QuotaKey known = key.orElseThrow(() -> new InvalidQuota("'" + op.key() + "' is not a quota"));
            if (rates.put(known, op.remove() ? OptionalDouble.empty() : OptionalDouble.of(rate(known, op.value())))
                    != null) {
                throw new InvalidQuota("the request names " + op.key() + " twice");
            }
        }
        return new QuotaChange(entity, rates);
    }

    /** Kafka stores rates of bytes as longs, and those of connections as ints. */
    private static double rate(QuotaKey key, double value) throws InvalidQuota {
        double max = key.isIpQuota() ? Integer.MAX_VALUE : 0x1p63;
        boolean fractional = key == QuotaKey.REQUEST_PERCENTAGE || key == QuotaKey.CONTROLLER_MUTATION_RATE;
        if (!fractional && (value != Math.rint(value) || value > max)) {
            throw new InvalidQuota(key.text() + " must be a whole number up to " + (long) max);
        }
        return value;
    }

    private static Match match(@Nullable String name) {
        return name == null ? Match.DEFAULT : Match.named(name);
    }
}
