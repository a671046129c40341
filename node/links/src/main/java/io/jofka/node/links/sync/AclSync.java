package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import com.google.protobuf.Empty;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclRule;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AclPlan;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Applies the {@link AclPlan} of a link. It removes only entries that the source has had, unless the link adopts what is here. */
final class AclSync {
    private AclSync() {}

    static Report run(LinkContext context, LinkRow link, AclPlan.Source source, boolean dryRun) {
        ClusterImage image = context.image();
        Function<AclRule, String> key = acl -> LinkRows.aclKey(link.getName(), acl);
        Set<String> keys = LinkRows.aclKeys(image, link.getName());
        Predicate<AclRule> isKnown = acl -> keys.contains(key.apply(acl));
        List<String> promoted = LinkRows.mirrors(image, link) ? List.of() : LinkRows.promoted(image, link.getName());
        var policy = new AclPlan.Policy(isKnown.or(_ -> link.getAdopt()), promoted, false);
        AclPlan plan = AclPlan.of(source, image.access().acls().find(AclFilter.ALL), policy);
        Report report = new Report();
        List<TopicCopy> copies = LinkRows.copies(image, link.getName());
        if (!plan.steps().isEmpty() && mayHaveLostItsData(copies)) {
            return report.add("acl-source-lost");
        }
        report.addAll(plan.findings());
        plan.steps().forEach((step, acls) -> {
            String verb = step.adds() ? "Add" : "Delete";
            acls.forEach(acl -> report.changes().add(verb + " the ACL " + acl + "."));
        });
        try {
            if (!dryRun && !report.hasErrors()) {
                // also those that were imported or created here, so that their revocation is copied
                var unknown = source.rules().stream().filter(isKnown.negate()).map(key);
                for (List<String> some : LinkTable.parts(unknown.toList())) {
                    context.table().change((latest, rows) -> {
                        var _ = LinkTable.require(latest, link.getName());
                        some.forEach(one -> rows.put(one, Empty.newBuilder()));
                    });
                }
                plan.steps()
                        .forEach((step, acls) ->
                                LinkTable.parts(acls).forEach(some -> apply(context, step.adds(), some, key)));
            }
        } catch (ProblemException e) {
            report.add("acl-copy-failed", "", GroupCalls.withFullStop(String.valueOf(e.getMessage())));
        }
        return report;
    }

    /** A cluster that has started again with empty disks can have its old id, and its clients create new topics. */
    private static boolean mayHaveLostItsData(List<TopicCopy> copies) {
        List<LinkedTopicRow> rows = Lists.transform(copies, TopicCopy::row);
        long oldestMs = rows.stream().map(LinkedTopicRow::getSinceMs).reduce(Long.MAX_VALUE, Math::min);
        var oldest = rows.stream().filter(row -> row.getSinceMs() == oldestMs);
        return !rows.isEmpty() && oldest.allMatch(row -> row.getState() == LinkedTopicRow.State.SOURCE_GONE);
    }

    private static void apply(LinkContext context, boolean adds, List<AclRule> acls, Function<AclRule, String> key) {
        var access = context.platform().metadata().access();
        if (adds) {
            access.createAcls(acls, LinkTable.TIMEOUT_MS).join().outcomes().forEach(ProblemException::valueOrThrow);
        } else {
            var deleted = access.deleteAcls(acls.stream().map(AclSync::filter).toList(), false, LinkTable.TIMEOUT_MS);
            deleted.join().outcomes().forEach(ProblemException::valueOrThrow);
            context.table().change((_, rows) -> acls.stream().map(key).forEach(rows::remove));
        }
    }

    private static AclFilter filter(AclRule acl) {
        var match = AclFilter.NameMatch.valueOf(acl.pattern().name());
        var on = acl.resource();
        return new AclFilter(
                on.type(), on.name(), match, acl.principal(), acl.host(), acl.operation(), acl.permission());
    }
}
