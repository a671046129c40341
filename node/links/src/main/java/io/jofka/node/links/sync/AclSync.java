package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclIndex;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.access.ResourceType;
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
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Copies the ACLs of a link's source. It removes only entries that the source has had, unless the link adopts what is here. No allow is ever
 * here without its denies.
 *
 * <p>ACLs that shut clients out of promoted topics at the source must not shut them out here. So after the first promotion, it only restricts
 * the access to the other topics.
 */
record AclSync(LinkContext context, LinkRow link) {
    static Report run(LinkContext context, LinkRow link, SourceAdmin.Acls source, boolean dryRun) {
        Report report = new Report();
        AclSync sync = new AclSync(context, link);
        (dryRun ? errors(source) : sync.run(source)).forEach(error -> report.error("acls", error, ""));
        return report;
    }

    boolean isActive() {
        return link.getAcls()
                && (!hasPromoted()
                        || !LinkRows.copies(context.image(), link.getName()).isEmpty());
    }

    boolean hasPromoted() {
        return LinkRows.hasPromoted(context.image(), link.getName());
    }

    static List<String> errors(SourceAdmin.Acls source) {
        return source.hasUnsupportedDeny()
                ? List.of("No ACL is copied, because a deny is among those that this cluster cannot have: "
                        + Sentences.withFullStop(Sentences.list(source.unsupported())))
                : List.of();
    }

    /** Returns what could not be done. */
    List<String> run(SourceAdmin.Acls source) {
        if (!errors(source).isEmpty()) {
            return errors(source);
        }
        ClusterImage image = context.image();
        Set<String> own = LinkRows.aclKeys(image, link.getName());
        List<AclRule> missing =
                missing(source).stream().filter(follows(Permission.DENY)).toList();
        List<AclRule> obsolete =
                obsolete(source).stream().filter(follows(Permission.ALLOW)).toList();
        if (!(missing.isEmpty() && obsolete.isEmpty()) && mayHaveLostItsData(image)) {
            return List.of(
                    "The ACLs are not copied, because the source lacks the oldest topics of the link, and may have"
                            + " lost its data. If it has deleted them on purpose, delete their copies.");
        }
        try {
            // also those that were imported or created here, so that their revocation is copied
            Lists.partition(
                            source.rules().stream()
                                    .filter(acl -> !own.contains(key(acl)))
                                    .toList(),
                            LinkTable.ROWS_PER_CHANGE)
                    .forEach(this::remember);
            inParts(missing, Permission.DENY, this::add);
            inParts(obsolete, Permission.ALLOW, this::remove);
            inParts(missing, Permission.ALLOW, this::add);
            inParts(obsolete, Permission.DENY, this::remove);
            return List.of();
        } catch (ProblemException e) {
            return List.of("The ACLs cannot be copied: " + e.getMessage());
        }
    }

    private List<AclRule> missing(SourceAdmin.Acls source) {
        AclIndex here = context.image().access().acls();
        return source.rules().stream().filter(acl -> !here.contains(acl)).toList();
    }

    private List<AclRule> obsolete(SourceAdmin.Acls source) {
        Set<String> own = LinkRows.aclKeys(context.image(), link.getName());
        return onlyHere(source).stream()
                .filter(acl -> link.getAdopt() || own.contains(key(acl)))
                .toList();
    }

    /** @param restricting the permission with which the change takes access away */
    private Predicate<AclRule> follows(Permission restricting) {
        List<String> promoted = LinkRows.topics(context.image(), link.getName()).entrySet().stream()
                .filter(row -> row.getValue().getState() == LinkedTopicRow.State.PROMOTED)
                .map(Map.Entry::getKey)
                .toList();
        return acl -> promoted.isEmpty()
                || (acl.permission() == restricting
                        && acl.resource().type() == ResourceType.TOPIC
                        && promoted.stream().noneMatch(topic -> covers(acl, topic)));
    }

    private static boolean covers(AclRule acl, String topic) {
        String name = acl.resource().name();
        return acl.pattern() == PatternType.LITERAL ? name.equals("*") || name.equals(topic) : topic.startsWith(name);
    }

    /** Names the changes of the source that are no longer copied. */
    void addDifferences(SourceAdmin.Acls source, List<String> notes) {
        Sentences.addIfAny(
                notes,
                "Only the source has these ACLs, which are not copied after the first promotion: %s.",
                missing(source).stream()
                        .filter(follows(Permission.DENY).negate())
                        .map(AclSync::text)
                        .sorted()
                        .toList());
        Sentences.addIfAny(
                notes,
                "The source has removed these ACLs, which stay here after the first promotion: %s.",
                obsolete(source).stream()
                        .filter(follows(Permission.ALLOW).negate())
                        .map(AclSync::text)
                        .sorted()
                        .toList());
    }

    List<AclRule> onlyHere(SourceAdmin.Acls source) {
        return context.image().access().acls().find(AclFilter.ALL).stream()
                .filter(acl -> !source.rules().contains(acl))
                .toList();
    }

    static String text(AclRule acl) {
        return (acl.permission() + " " + acl.operation()).toLowerCase(Locale.ROOT) + " for " + acl.principal() + " on "
                + acl.resource().type().name().toLowerCase(Locale.ROOT) + " "
                + acl.resource().name()
                + (acl.pattern() == PatternType.LITERAL ? "" : "*");
    }

    /** A cluster that has started again with empty disks can have its old id, and its clients create new topics. */
    private boolean mayHaveLostItsData(ClusterImage image) {
        List<LinkedTopicRow> rows = LinkRows.copies(image, link.getName()).stream()
                .map(TopicCopy::row)
                .toList();
        long oldestMs =
                rows.stream().mapToLong(LinkedTopicRow::getSinceMs).min().orElse(0);
        return !rows.isEmpty()
                && rows.stream()
                        .filter(row -> row.getSinceMs() == oldestMs)
                        .allMatch(row -> row.getState() == LinkedTopicRow.State.SOURCE_GONE);
    }

    private static void inParts(List<AclRule> acls, Permission permission, Consumer<List<AclRule>> action) {
        Lists.partition(
                        acls.stream()
                                .filter(acl -> acl.permission() == permission)
                                .toList(),
                        LinkTable.ROWS_PER_CHANGE)
                .forEach(action);
    }

    private void remember(List<AclRule> acls) {
        context.table().change((image, rows) -> {
            var _ = LinkTable.require(image, link.getName());
            acls.forEach(acl -> rows.putEmpty(key(acl)));
        });
    }

    private void add(List<AclRule> acls) {
        access().createAcls(acls, LinkTable.TIMEOUT_MS).join().outcomes().forEach(ProblemException::valueOrThrow);
    }

    private void remove(List<AclRule> acls) {
        access().deleteAcls(acls.stream().map(AclSync::filter).toList(), false, LinkTable.TIMEOUT_MS)
                .join()
                .outcomes()
                .forEach(ProblemException::valueOrThrow);
        context.table().change((_, rows) -> acls.forEach(acl -> rows.remove(key(acl))));
    }

    private static AclFilter filter(AclRule acl) {
        return new AclFilter(
                acl.resource().type(),
                acl.resource().name(),
                acl.pattern() == PatternType.LITERAL ? AclFilter.NameMatch.LITERAL : AclFilter.NameMatch.PREFIXED,
                acl.principal(),
                acl.host(),
                acl.operation(),
                acl.permission());
    }

    private String key(AclRule acl) {
        return LinkRows.aclKey(link.getName(), acl);
    }

    private AccessAdmin access() {
        return context.platform().metadata().access();
    }
}
