package io.jofka.node.kafka.migration;

import io.jofka.api.VisibleText;
import io.jofka.node.access.AclPlan;
import io.jofka.node.access.AclPlan.Step;
import io.jofka.node.kafka.KafkaAcls;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Applies an {@link AclPlan} that only adds, and copies the quotas that the target does not have: all of them or none. */
final class AccessCopy {
    private final Admin target;
    private final PrintStream out;
    private final Map<ClientQuotaEntity, Map<String, Double>> quotas = new LinkedHashMap<>();
    private AclPlan plan = new AclPlan(Map.of(), List.of());

    AccessCopy(Admin target, PrintStream out) {
        this.target = target;
        this.out = out;
    }

    /** Empty if the cluster has no authorizer. */
    static Collection<AclBinding> acls(Admin cluster) throws ExecutionException, InterruptedException {
        try {
            return cluster.describeAcls(AclBindingFilter.ANY).values().get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SecurityDisabledException) {
                return List.of();
            }
            throw e;
        }
    }

    static Map<ClientQuotaEntity, Map<String, Double>> quotas(Admin cluster)
            throws ExecutionException, InterruptedException {
        return cluster.describeClientQuotas(ClientQuotaFilter.all()).entities().get();
    }

    static Set<String> users(Admin cluster) throws ExecutionException, InterruptedException {
        return new TreeSet<>(cluster.describeUserScramCredentials().users().get());
    }

    /** Changes nothing. Returns a line for each entry that cannot be copied. A quota that the target has keeps its value. */
    List<String> plan(Collection<AclBinding> sourceAcls, Map<ClientQuotaEntity, Map<String, Double>> sourceQuotas)
            throws ExecutionException, InterruptedException {
        AclPlan.Source source = KafkaAcls.source(sourceAcls);
        plan = AclPlan.of(source, KafkaAcls.source(acls(target)).rules(), AclPlan.Policy.ONLY_ADD);
        List<String> unsupported = new ArrayList<>(source.unsupported());
        var withRights = new DescribeClusterOptions().includeAuthorizedOperations(true);
        var rights = target.describeCluster(withRights).authorizedOperations().get();
        if (!plan.steps().isEmpty() && rights != null && !rights.contains(AclOperation.ALTER)) {
            throw new ExecutionException(
                    new ClusterAuthorizationException("creating ACLs needs the right to alter the cluster"));
        }
        Map<ClientQuotaEntity, Map<String, Double>> existing = quotas(target);
        sourceQuotas.forEach((entity, rates) -> {
            Map<String, Double> missing = new TreeMap<>(rates);
            missing.keySet().removeAll(existing.getOrDefault(entity, Map.of()).keySet());
            if (!missing.isEmpty()) {
                quotas.put(entity, missing);
            }
        });
        var checks = target.alterClientQuotas(alterations(false), new AlterClientQuotasOptions().validateOnly(true));
        for (var checked : checks.values().entrySet()) {
            try {
                checked.getValue().get();
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof InvalidRequestException invalid)) {
                    throw e;
                }
                unsupported.add(text(checked.getKey(), Objects.requireNonNull(quotas.remove(checked.getKey()))) + ": "
                        + invalid.getMessage());
            }
        }
        return unsupported;
    }

    private List<ClientQuotaAlteration> alterations(boolean removes) {
        List<ClientQuotaAlteration> all = new ArrayList<>();
        quotas.forEach((entity, rates) -> {
            List<ClientQuotaAlteration.Op> changes = new ArrayList<>();
            rates.forEach((key, rate) -> changes.add(new ClientQuotaAlteration.Op(key, removes ? null : rate)));
            all.add(new ClientQuotaAlteration(entity, changes));
        });
        return all;
    }

    private List<AclBinding> bindings(Step... steps) {
        return plan.acls(steps).stream().map(KafkaAcls::binding).toList();
    }

    /** Removes what it has copied if a step fails. */
    void copy() throws ExecutionException, InterruptedException {
        try {
            target.createAcls(bindings(Step.ADD_DENIES)).all().get();
            target.alterClientQuotas(alterations(false)).all().get();
            target.createAcls(bindings(Step.ADD_ALLOWS)).all().get();
        } catch (ExecutionException failure) {
            try {
                for (Step step : List.of(Step.ADD_ALLOWS, Step.ADD_DENIES)) {
                    var filters = bindings(step).stream().map(AclBinding::toFilter);
                    target.deleteAcls(filters.toList()).all().get();
                }
                target.alterClientQuotas(alterations(true)).all().get();
                out.println("Nothing was copied.");
            } catch (ExecutionException again) {
                out.println("A part may have been copied, but no allow without its denies. Repeat the command.");
            }
            throw failure;
        }
    }

    void print(String verb) {
        List<AclBinding> acls = bindings(Step.values());
        acls.forEach(acl -> out.println(KafkaAcls.text(acl)));
        quotas.forEach((entity, rates) -> out.println(text(entity, rates)));
        out.println(verb + " ACLs: " + acls.size() + ", quotas: "
                + quotas.values().stream().mapToInt(Map::size).sum());
    }

    private static String text(ClientQuotaEntity entity, Map<String, Double> rates) {
        StringJoiner text = new StringJoiner(" ", "quota ", "");
        new TreeMap<>(entity.entries())
                .forEach((type, name) -> text.add(type + "=" + Objects.requireNonNullElse(name, "*")));
        rates.forEach((key, rate) -> text.add(
                key + "=" + BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString()));
        return VisibleText.of(text.toString());
    }
}
