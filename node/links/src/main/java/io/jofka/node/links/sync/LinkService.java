package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.LinkInfo;
import io.jofka.api.model.LinkedTopic;
import io.jofka.api.model.Promotion;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.kafka.SourceTopic;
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
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The operations on links. Thread-safe; blocks, and throws a {@link ProblemException}. */
public record LinkService(LinkContext context, Supplier<NodeReports> reports) {
    /** Each has two threads and its responses in memory on every broker. */
    static final int MAX_LINKS = 8;

    public List<LinkInfo> list() {
        List<LinkRow> links = LinkRows.links(context.image());
        if (links.isEmpty()) {
            return List.of();
        }
        NodeReports nodes = reports.get();
        return links.stream()
                .map(link -> new LinkViews(context, link).stored(nodes.of(link.getName())))
                .toList();
    }

    public LinkInfo get(String name) {
        LinkRow link = LinkTable.require(context.image(), name);
        Report found = reports.get().of(name);
        LinkViews views = new LinkViews(context, link);
        try {
            return views.current(context.sources().ask(link, source -> SourceView.read(context, link, source)), found);
        } catch (SourceException e) {
            if (found.errors().stream().noneMatch(error -> error.endsWith(String.valueOf(e.getMessage())))) {
                found.add("copy-failed", "", "Node " + context.platform().nodeId() + ": " + e.getMessage());
            }
            return views.stored(found);
        }
    }

    /**
     * @param wanted without the id of the source
     * @param discards whether adopted topics whose records the source lacks are copied again
     */
    public LinkInfo create(LinkRow wanted, boolean discards, boolean dryRun) {
        ClusterImage image = context.table().latest();
        if (!replacedBy(wanted, image).contains(wanted.getName())) {
            requireFree(image, wanted.getName());
        }
        return withSource(() -> {
            try (SourceAdmin admin = context.sources().connect(wanted.getName())) {
                String clusterId = admin.clusterId();
                if (clusterId.equals(context.image().clusterId())) {
                    throw new ProblemException(
                            Fault.PRECONDITION_FAILED,
                            "The source has the id of this cluster, " + clusterId
                                    + ". A cluster cannot follow itself.");
                }
                return create(wanted.toBuilder().setSourceClusterId(clusterId).build(), admin, discards, dryRun);
            }
        });
    }

    private LinkInfo create(LinkRow link, SourceAdmin admin, boolean discards, boolean dryRun) {
        SourceView source = SourceView.read(context, link, admin);
        TopicSync topics = new TopicSync(context, link, source);
        List<String> replaced = replacedBy(link, context.image());
        NewTopics plan = NewTopics.plan(context, link, source, replaced);
        Report report = new LinkNotes(context, link).of(admin, plan.planned());
        report.change("Delete these links, which have no copies left: %s.", replaced.stream());
        report.change(
                "Create these topics as copies: %s.", plan.created().stream().map(SourceTopic::name));
        String again = discards ? ", and copy them again if they have records that the source lacks" : "";
        report.change(
                "Make these topics read-only copies" + again + ": %s.",
                plan.adopted().keySet().stream().map(SourceTopic::name));
        if (link.getAcls()) {
            report.add(AclSync.run(context, link, admin.acls(), true));
        }
        if (link.getRegistry()) {
            report.add(new SchemaSync(context).run(link, admin.registry(), true));
        }
        LinkViews views = new LinkViews(context, link);
        if (dryRun) {
            Lists.partition(plan.created(), LinkTable.ROWS_PER_CHANGE)
                    .forEach(some -> topics.create(some, true, report));
            return views.current(source, plan, report);
        }
        replaced.forEach(this::delete);
        context.table().change((image, rows) -> {
            requireFree(image, link.getName());
            rows.put(LinkRows.linkKey(link.getName()), link);
        });
        report.add(syncNow(topics));
        if (discards) {
            report.add(new CopyReset(context, link, source).discardDiverged(reports))
                    .add(syncNow(topics));
        }
        return views.current(source, report);
    }

    /** A link that adopts topics takes the place of those without copies that have its name or its topics. */
    private static List<String> replacedBy(LinkRow link, ClusterImage image) {
        return LinkRows.links(image).stream()
                .map(LinkRow::getName)
                .filter(name -> link.getAdopt() && LinkRows.copies(image, name).isEmpty())
                .filter(name -> LinkRows.topics(image, name).keySet().stream()
                        .anyMatch(topic -> name.equals(link.getName()) || SourceView.selects(link, topic)))
                .toList();
    }

    /** The change that comes before it is committed, and the next round repeats what fails here. */
    private static Report syncNow(TopicSync topics) {
        try {
            return topics.run();
        } catch (ProblemException e) {
            return Report.failure(e);
        }
    }

    private static void requireFree(ClusterImage image, String name) {
        if (LinkRows.link(image, name).isPresent()) {
            throw new ProblemException(Fault.PRECONDITION_FAILED, "Link '" + name + "' exists already.");
        } else if (LinkRows.links(image).size() >= MAX_LINKS) {
            throw new ProblemException(Fault.POLICY_VIOLATION, "A cluster can have at most " + MAX_LINKS + " links.");
        }
    }

    /** @param retries whether the stopped copies are compared with the source again */
    public LinkInfo update(String name, UnaryOperator<LinkRow.Builder> change, boolean retries) {
        context.table().changeLink(name, change);
        List<String> stopped = LinkRows.copies(context.image(), name).stream()
                .filter(copy -> retries && !copy.isFollowing() && !copy.row().getIsRehearsal())
                .map(TopicCopy::name)
                .toList();
        for (List<String> some : Lists.partition(stopped, LinkTable.ROWS_PER_CHANGE)) {
            context.table()
                    .change((image, rows) -> LinkRows.copies(image, name).stream()
                            .filter(copy -> some.contains(copy.name()))
                            .forEach(copy -> rows.put(
                                    LinkRows.topicKey(copy.name()),
                                    copy.row().toBuilder()
                                            .setState(LinkedTopicRow.State.FOLLOWING)
                                            .clearDetail()
                                            .build())));
        }
        return new LinkViews(context, LinkTable.require(context.image(), name))
                .stored(reports.get().of(name));
    }

    public void delete(String name) {
        context.table().change((image, rows) -> {
            var _ = LinkTable.require(image, name);
            List<String> copies =
                    LinkRows.copies(image, name).stream().map(TopicCopy::name).toList();
            if (!copies.isEmpty()) {
                throw new ProblemException(
                        Fault.PRECONDITION_FAILED,
                        "These topics are still copies: " + Sentences.list(copies)
                                + ". Promote them, or pause the link and delete them.");
            }
            rows.remove(LinkRows.linkKey(name));
            rows.remove(LinkRows.progressKey(name));
            LinkRows.topics(image, name).keySet().forEach(topic -> rows.remove(LinkRows.topicKey(topic)));
            LinkRows.aclKeys(image, name).forEach(rows::remove);
            LinkRows.groupKeys(image, name).forEach(rows::remove);
        });
    }

    /** Repeating it after a success changes nothing. */
    public Promotion promote(
            String name, List<String> patterns, boolean acceptsLoss, boolean isRehearsal, boolean dryRun, int waitMs) {
        ClusterImage image = context.table().latest();
        LinkRow link = LinkTable.require(image, name);
        Map<String, LinkedTopic> topics = new LinkViews(context, link).storedTopics();
        for (String pattern : patterns) {
            if (topics.keySet().stream().noneMatch(topic -> Wildcards.matches(List.of(pattern), topic))) {
                throw new ProblemException(
                        Fault.PRECONDITION_FAILED, "Link '" + name + "' has no copy that matches '" + pattern + "'.");
            }
        }
        Promoter promoter = new Promoter(context, link, patterns, reports);
        if (Promoter.selected(image, link, patterns).isEmpty() && (acceptsLoss || !promoter.lacksCopies())) {
            topics.keySet().removeIf(topic -> !Wildcards.matches(patterns, topic));
            Report report = new Report().add("promoted-already");
            report.add("never-copied", acceptsLoss ? promoter.skipped() : List.of());
            return new Promotion(List.copyOf(topics.values()), List.of(), report.notes(), List.of(), report.findings());
        }
        return acceptsLoss
                ? promoter.acceptingLoss(isRehearsal, dryRun)
                : withSource(() -> promoter.planned(dryRun, waitMs));
    }

    public Promotion promoteGroups(String name, List<String> groups, boolean dryRun, int waitMs) {
        Promoter promoter =
                new Promoter(context, LinkTable.require(context.table().latest(), name), List.of(), reports);
        return withSource(() -> promoter.groups(groups, dryRun, waitMs));
    }

    public LinkInfo reset(String name, List<String> names) {
        LinkRow link = LinkTable.require(context.table().latest(), name);
        SourceView source =
                withSource(() -> context.sources().ask(link, admin -> SourceView.read(context, link, admin)));
        new CopyReset(context, link, source).reset(names);
        return new LinkViews(context, link).current(source, syncNow(new TopicSync(context, link, source)));
    }

    private static <T> T withSource(Supplier<T> call) {
        try {
            return call.get();
        } catch (SourceException e) {
            throw new ProblemException(Fault.PRECONDITION_FAILED, String.valueOf(e.getMessage()));
        }
    }
}
