package io.jofka.node.metadata.decide;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclIndex;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.QuotaEntity;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.QuotaTable;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Outcome.Ok;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.MetadataCommand.AddSessionKey;
import io.jofka.node.metadata.MetadataCommand.AlterQuotas;
import io.jofka.node.metadata.MetadataCommand.CreateAcls;
import io.jofka.node.metadata.MetadataCommand.DeleteAcls;
import io.jofka.node.metadata.MetadataCommand.DeletedAcls;
import io.jofka.node.metadata.MetadataCommand.QuotaChange;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** Decides changes of ACLs, quotas and session keys. Each item of a command sees the changes of the ones before it. */
final class AccessDecisions {
    /** Each ACL takes about 400 bytes. */
    private static final int MAX_ACLS = 200_000;

    private static final int MAX_QUOTAS = 100_000;
    private static final int MAX_NAME = 1_000;

    Decision<List<Outcome<Integer>>> create(MetadataImage image, CreateAcls command) {
        List<MetadataRecord> records = new ArrayList<>();
        List<Outcome<Integer>> results = new ArrayList<>();
        AclIndex acls = image.access().acls();
        for (AclRule acl : command.acls()) {
            Optional<String> problem = acl.problem();
            if (problem.isPresent()) {
                results.add(Outcome.rejected(Fault.INVALID_PARAMETER, problem.get()));
            } else if (acls.contains(acl)) {
                results.add(new Ok<>(0));
            } else if (acls.size() >= MAX_ACLS) {
                results.add(
                        Outcome.rejected(Fault.POLICY_VIOLATION, "The cluster has " + MAX_ACLS + " ACLs, the maximum"));
            } else {
                acls = acls.plus(acl);
                records.add(new MetadataRecord.Acl(acl));
                results.add(new Ok<>(1));
            }
        }
        return new Decision<>(records, results);
    }

    Decision<List<Outcome<DeletedAcls>>> delete(MetadataImage image, DeleteAcls command) {
        List<MetadataRecord> records = new ArrayList<>();
        List<Outcome<DeletedAcls>> results = new ArrayList<>();
        AclIndex acls = image.access().acls();
        for (AclFilter filter : command.filters()) {
            List<AclRule> found = acls.find(filter);
            for (AclRule acl : found) {
                acls = acls.minus(acl);
                records.add(new MetadataRecord.RemoveAcl(acl));
            }
            results.add(new Ok<>(new DeletedAcls(found)));
        }
        return new Decision<>(records, results);
    }

    Decision<List<Outcome<Integer>>> alter(MetadataImage image, AlterQuotas command) {
        List<MetadataRecord> records = new ArrayList<>();
        List<Outcome<Integer>> results = new ArrayList<>();
        QuotaTable quotas = image.access().quotas();
        for (QuotaChange change : command.changes()) {
            Optional<String> problem = problem(change);
            if (problem.isPresent()) {
                results.add(Outcome.rejected(Fault.INVALID_PARAMETER, problem.get()));
                continue;
            }
            QuotaEntity entity = change.entity();
            if (quotas.entities().size() >= MAX_QUOTAS && quotas.of(entity).isEmpty()) {
                results.add(Outcome.rejected(
                        Fault.POLICY_VIOLATION, "The cluster has quotas of " + MAX_QUOTAS + " entities, the maximum"));
                continue;
            }
            for (Map.Entry<QuotaKey, OptionalDouble> rate : change.rates().entrySet()) {
                QuotaTable next = rate.getValue().isPresent()
                        ? quotas.with(entity, rate.getKey(), rate.getValue().getAsDouble())
                        : quotas.without(entity, rate.getKey());
                if (!next.of(entity).equals(quotas.of(entity))) {
                    records.add(new MetadataRecord.Quota(entity, rate.getKey(), rate.getValue()));
                }
                quotas = next;
            }
            results.add(new Ok<>(quotas.of(entity).size()));
        }
        return new Decision<>(records, results);
    }

    Decision<Outcome<Integer>> add(MetadataImage image, AddSessionKey command) {
        boolean known = image.access().sessionKeys().of(command.node()).contains(command.key());
        return new Decision<>(
                known ? List.of() : List.of(new MetadataRecord.SessionKey(command.node(), command.key())),
                new Ok<>(command.node()));
    }

    private static Optional<String> problem(QuotaChange change) {
        QuotaEntity entity = change.entity();
        Optional<String> invalid = entity.problem();
        if (invalid.isPresent()) {
            return invalid;
        }
        for (Map.Entry<QuotaKey, OptionalDouble> rate : change.rates().entrySet()) {
            String key = rate.getKey().text();
            if (!entity.supports(rate.getKey())) {
                return Optional.of(
                        rate.getKey().isIpQuota()
                                ? key + " limits IP addresses, not users or client ids"
                                : key + " limits users and client ids, not IP addresses");
            }
            double value = rate.getValue().orElse(1);
            if (!(value > 0) || Double.isInfinite(value)) {
                return Optional.of(key + " must be greater than 0. Remove the quota to lift the limit");
            }
        }
        return tooLong(
                entity.user().name(), entity.clientId().name(), entity.ip().name());
    }

    private static Optional<String> tooLong(String... names) {
        for (String name : names) {
            if (name.length() > MAX_NAME) {
                return Optional.of("A name must not have more than " + MAX_NAME + " characters");
            }
        }
        return Optional.empty();
    }
}
