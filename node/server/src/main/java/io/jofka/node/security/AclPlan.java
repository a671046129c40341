package io.jofka.node.security;

import com.google.common.collect.Sets;
import io.jofka.api.model.Finding;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclIndex;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.Permission;
import io.jofka.node.access.ResourceType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The changes that give this cluster the ACLs of another one, for links, imports and restores. A plan with an error has no steps. */
public record AclPlan(Map<Step, List<AclRule>> steps, List<Finding> findings) {
    private static final int MAX_NAMED = 50;

    /** In the order in which they are applied: access is taken away first, so no allow is ever here without its denies. */
    public enum Step {
        ADD_DENIES,
        REMOVE_ALLOWS,
        ADD_ALLOWS,
        REMOVE_DENIES;

        public boolean adds() {
            return this == ADD_DENIES || this == ADD_ALLOWS;
        }
    }

    /** @param unsupported the entries that this cluster cannot have, with the reason */
    public record Source(Collection<AclRule> rules, List<String> unsupported, boolean hasUnsupportedDeny) {}

    /**
     * @param removes selects, of the ACLs that the source lacks, those that must not stay
     * @param promoted the topics whose clients have moved here. If there are any, the plan only restricts the access to the other topics
     * @param skipsDenies whether to copy the rest although this cluster cannot have a deny
     */
    public record Policy(Predicate<AclRule> removes, List<String> promoted, boolean skipsDenies) {
        public static final Policy ONLY_ADD = new Policy(_ -> false, List.of(), true);

        private boolean permits(Step step, AclRule acl) {
            Predicate<String> covers = topic ->
                    AclFilter.matchesResource(acl.pattern(), acl.resource().name(), topic);
            boolean restrictsTopics = (step == Step.ADD_DENIES || step == Step.REMOVE_ALLOWS)
                    && acl.resource().type() == ResourceType.TOPIC;
            return promoted.isEmpty() || (restrictsTopics && promoted.stream().noneMatch(covers));
        }
    }

    /** For a source that is itself a Jofka cluster. */
    public static AclPlan of(AclIndex source, AclIndex here, Predicate<AclRule> removes) {
        Source all = new Source(source.find(AclFilter.ALL), List.of(), false);
        return of(all, here.find(AclFilter.ALL), new Policy(removes, List.of(), false));
    }

    public static AclPlan of(Source source, Collection<AclRule> here, Policy policy) {
        AclPlan plan = new AclPlan(new EnumMap<>(Step.class), new ArrayList<>());
        if (source.hasUnsupportedDeny() && !policy.skipsDenies()) {
            String message = "No ACL is copied, because a deny is among those that this cluster cannot have: "
                    + list(source.unsupported());
            plan.findings.add(
                    Finding.error("acl-deny-unsupported", "", message, "Correct or delete the deny at the source."));
            return plan;
        }
        Set<AclRule> wanted = new LinkedHashSet<>(source.rules());
        List<AclRule> own = new ArrayList<>();
        List<AclRule> notAdded = new ArrayList<>();
        List<AclRule> notRemoved = new ArrayList<>();
        for (AclRule acl : Sets.symmetricDifference(wanted, new LinkedHashSet<>(here))) {
            Step step = step(wanted.contains(acl), acl.permission());
            if (!step.adds() && !policy.removes().test(acl)) {
                own.add(acl);
            } else if (policy.permits(step, acl)) {
                plan.steps.computeIfAbsent(step, _ -> new ArrayList<>()).add(acl);
            } else {
                (step.adds() ? notAdded : notRemoved).add(acl);
            }
        }
        String delete = "Delete them here if they should not apply.";
        String replace = "Replace them if clients need them.";
        plan.note("acl-unsupported", "This cluster cannot have these ACLs", replace, source.unsupported());
        String lacking = "The source does not have these ACLs, which ";
        String createThere = "Create them at the source if clients need them.";
        List<AclRule> deleted = plan.acls(Step.REMOVE_ALLOWS, Step.REMOVE_DENIES);
        plan.note("acl-deleted", lacking + "are deleted here", createThere, deleted);
        plan.note("acl-only-here", lacking + "stay here", delete, own);
        String added = "Only the source has these ACLs, which are not copied after the first promotion";
        plan.note("acl-not-added", added, "Create them here if they should apply.", notAdded);
        String removed = "The source has removed these ACLs, which stay here after the first promotion";
        plan.note("acl-not-removed", removed, delete, notRemoved);
        return plan;
    }

    public List<AclRule> acls(Step... some) {
        return List.of(some).stream()
                .flatMap(step -> steps.getOrDefault(step, List.of()).stream())
                .toList();
    }

    private static Step step(boolean adds, Permission permission) {
        if (permission == Permission.DENY) {
            return adds ? Step.ADD_DENIES : Step.REMOVE_DENIES;
        }
        return adds ? Step.ADD_ALLOWS : Step.REMOVE_ALLOWS;
    }

    private void note(String code, String message, String remedy, List<?> acls) {
        if (!acls.isEmpty()) {
            findings.add(Finding.note(code, "", message + ": " + list(acls), remedy));
        }
    }

    private static String list(List<?> acls) {
        var first = acls.stream().map(String::valueOf).sorted().limit(MAX_NAMED);
        String end = acls.size() > MAX_NAMED ? " and " + (acls.size() - MAX_NAMED) + " more." : ".";
        return String.join(", ", first.toList()) + end;
    }
}
