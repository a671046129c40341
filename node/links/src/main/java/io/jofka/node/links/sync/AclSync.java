package io.jofka.node.links.sync;

import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclPlan;
import io.jofka.node.access.AclRule;
import io.jofka.node.controller.AccessAdmin;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import io.jofka.node.rest.ProblemException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Applies the {@link AclPlan} of a link. It removes only entries that the source has had, unless the link adopts what is here. */
record AclSync(LinkContext context, String link) {
    static Report run(LinkContext context, LinkRow link, SourceAdmin.Acls source, boolean dryRun) {
        ClusterImage image = context.image();
        AclSync sync = new AclSync(context, link.getName());
        Set<String> keys = LinkRows.aclKeys(image, link.getName());
        Predicate<AclRule> isKnown = acl -> keys.contains(sync.key(acl));
        List<String> promoted = LinkRows.mirrors(image, link) ? List.of() : LinkRows.promoted(image, link.getName());
        var policy = new AclPlan.Policy(isKnown.or(_ -> link.getAdopt()), promoted, false);
        AclPlan plan = AclPlan.of(source.all(), image.access().acls().find(AclFilter.ALL), policy);
        Report report = new Report();
        List<TopicCopy> copies = LinkRows.copies(image, link.getName());
        if (!plan.steps().isEmpty() && mayHaveLostItsData(copies)) {
            return report.add("acl-source-lost");
        }
        report.addAll(plan.findings());
        var steps = plan.steps();
        steps.forEach((step, acls) ->
                acls.forEach(acl -> report.changes().add((step.adds() ? "Add" : "Delete") + " the ACL " + acl + ".")));
        try {
            if (!dryRun && !report.hasErrors()) {
                // also those that were imported or created here, so that their revocation is copied
                LinkTable.parts(source.all().rules().stream()
                                .filter(isKnown.negate())
                                .toList())
                        .forEach(sync::remember);
                steps.forEach((step, acls) -> LinkTable.parts(acls).forEach(step.adds() ? sync::add : sync::remove));
            }
        } catch (ProblemException e) {
            report.add("acl-copy-failed", "", Sentences.withFullStop(String.valueOf(e.getMessage())));
        }
        return report;
    }

    /** A cluster that has started again with empty disks can have its old id, and its clients create new topics. */
    private static boolean mayHaveLostItsData(List<TopicCopy> copies) {
        long oldestMs =
                copies.stream().mapToLong(copy -> copy.row().getSinceMs()).min().orElse(0);
        return !copies.isEmpty()
                && copies.stream()
                        .filter(copy -> copy.row().getSinceMs() == oldestMs)
                        .allMatch(copy -> copy.row().getState() == LinkedTopicRow.State.SOURCE_GONE);
    }

    private void remember(List<AclRule> acls) {
        context.table().change((image, rows) -> {
            var _ = LinkTable.require(image, link);
            acls.forEach(acl -> rows.putEmpty(key(acl)));
        });
    }

    private void add(List<AclRule> acls) {
        access().createAcls(acls, LinkTable.TIMEOUT_MS).join().outcomes().forEach(ProblemException::valueOrThrow);
    }

    private void remove(List<AclRule> acls) {
        var deleted = access().deleteAcls(acls.stream().map(AclFilter::of).toList(), false, LinkTable.TIMEOUT_MS);
        deleted.join().outcomes().forEach(ProblemException::valueOrThrow);
        context.table().change((_, rows) -> acls.forEach(acl -> rows.remove(key(acl))));
    }

    private String key(AclRule acl) {
        return LinkRows.aclKey(link, acl);
    }

    private AccessAdmin access() {
        return context.platform().metadata().access();
    }
}
