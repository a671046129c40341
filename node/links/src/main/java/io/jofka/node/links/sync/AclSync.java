package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclIndex;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.PatternType;
import io.jofka.node.access.Permission;
import io.jofka.node.controller.AccessAdmin;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import io.jofka.node.rest.ProblemException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/** Copies the ACLs of a link's source. It removes only entries that it has added, unless the link adopts what is here. No allow is ever here without its denies. */
record AclSync(LinkContext context, LinkRow link) {
    /** After a promotion, ACLs that shut clients out of the source must not shut them out here. */
    boolean isActive() {
        return link.getAcls() && !LinkRows.hasPromoted(context.image(), link.getName());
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
        AclIndex here = image.access().acls();
        Set<String> own = LinkRows.aclKeys(image, link.getName());
        List<AclRule> missing =
                source.rules().stream().filter(acl -> !here.contains(acl)).toList();
        List<AclRule> obsolete = onlyHere(source).stream()
                .filter(acl -> link.getAdopt() || own.contains(key(acl)))
                .toList();
        if (!(missing.isEmpty() && obsolete.isEmpty()) && mayHaveLostItsData(image)) {
            return List.of(
                    "The ACLs are not copied, because the source lacks the oldest topics of the link, and may have"
                            + " lost its data. If it has deleted them on purpose, delete their copies.");
        }
        try {
            inParts(missing, Permission.DENY, this::add);
            inParts(obsolete, Permission.ALLOW, this::remove);
            inParts(missing, Permission.ALLOW, this::add);
            inParts(obsolete, Permission.DENY, this::remove);
            return List.of();
        } catch (ProblemException e) {
            return List.of("The ACLs cannot be copied: " + e.getMessage());
        }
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

    private void add(List<AclRule> acls) {
        context.table().change((image, rows) -> {
            var _ = LinkTable.require(image, link.getName());
            acls.forEach(acl -> rows.putEmpty(key(acl)));
        });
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
