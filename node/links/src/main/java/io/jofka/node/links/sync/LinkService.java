package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.LinkInfo;
import io.jofka.api.model.LinkedTopic;
import io.jofka.api.model.Promotion;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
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
                .map(link -> new LinkViews(context, link).stored(nodes.errors(link.getName())))
                .toList();
    }

    public LinkInfo get(String name) {
        LinkRow link = LinkTable.require(context.image(), name);
        List<String> errors = reports.get().errors(name);
        LinkViews views = new LinkViews(context, link);
        try {
            return views.current(context.sources().ask(link, source -> SourceView.read(context, link, source)), errors);
        } catch (SourceException e) {
            if (errors.stream().noneMatch(error -> error.endsWith(String.valueOf(e.getMessage())))) {
                errors.add("Node " + context.platform().nodeId() + ": " + e.getMessage());
            }
            return views.stored(errors);
        }
    }

    /** @param wanted without the id of the source */
    public LinkInfo create(LinkRow wanted, boolean dryRun) {
        requireFree(context.table().latest(), wanted.getName());
        return withSource(() -> {
            try (SourceAdmin admin = context.sources().connect(wanted.getName())) {
                String clusterId = admin.clusterId();
                if (clusterId.equals(context.image().clusterId())) {
                    throw new ProblemException(
                            Fault.PRECONDITION_FAILED,
                            "The source has the id of this cluster, " + clusterId
                                    + ". A cluster cannot follow itself.");
                }
                return create(wanted.toBuilder().setSourceClusterId(clusterId).build(), admin, dryRun);
            }
        });
    }

    private LinkInfo create(LinkRow link, SourceAdmin admin, boolean dryRun) {
        SourceView source = SourceView.read(context, link, admin);
        TopicSync topics = new TopicSync(context, link, source);
        NewTopics plan = NewTopics.plan(context, link, source);
        List<String> notes = new LinkNotes(context, link).of(admin, plan.planned());
        List<String> errors = new ArrayList<>();
        if (link.getAcls()) {
            SourceAdmin.Acls acls = admin.acls();
            errors.addAll(AclSync.errors(acls));
            Sentences.addIfAny(notes, "This cluster cannot have these ACLs: %s.", acls.unsupported());
            Sentences.addIfAny(
                    notes,
                    "The source does not have these ACLs, which " + (link.getAdopt() ? "are deleted" : "stay")
                            + " here: %s.",
                    new AclSync(context, link)
                            .onlyHere(acls).stream().map(AclSync::text).toList());
        }
        if (link.getRegistry()) {
            var schemas = new SchemaSync(context).run(link, admin.registry(), true);
            errors.addAll(schemas.errors());
            notes.addAll(schemas.notes());
        }
        if (dryRun) {
            Lists.partition(plan.created(), LinkTable.ROWS_PER_CHANGE)
                    .forEach(some -> topics.create(some, true, errors));
        } else {
            context.table().change((image, rows) -> {
                requireFree(image, link.getName());
                rows.put(LinkRows.linkKey(link.getName()), link);
            });
            errors.addAll(syncNow(topics));
        }
        LinkInfo info = new LinkViews(context, link).current(source, errors);
        notes.addAll(0, info.notes());
        return new LinkInfo(info.spec(), info.sourceClusterId(), false, info.topics(), errors, notes);
    }

    /** The change that comes before it is committed, and the next round repeats what fails here. */
    private static List<String> syncNow(TopicSync topics) {
        try {
            return topics.run();
        } catch (ProblemException e) {
            return List.of(String.valueOf(e.getMessage()));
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
                .filter(copy -> retries && !copy.isFollowing())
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
                .stored(reports.get().errors(name));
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
    public Promotion promote(String name, List<String> patterns, boolean acceptsLoss, boolean dryRun, int waitMs) {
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
            List<String> notes = new ArrayList<>(List.of("The topics are promoted already."));
            if (acceptsLoss) {
                promoter.addSkipped(notes);
            }
            return new Promotion(List.copyOf(topics.values()), List.of(), notes);
        }
        return acceptsLoss
                ? promoter.acceptingLoss(dryRun)
                : withSource(() -> dryRun ? promoter.preview() : promoter.planned(waitMs));
    }

    public Promotion promoteGroups(String name, List<String> groups, boolean dryRun, int waitMs) {
        Promoter promoter =
                new Promoter(context, LinkTable.require(context.table().latest(), name), List.of(), reports);
        return withSource(() -> promoter.groups(groups, dryRun, waitMs));
    }

    /** Only if the source has the topics: otherwise the copies are the only records left. */
    public LinkInfo reset(String name, List<String> names) {
        LinkRow link = LinkTable.require(context.table().latest(), name);
        SourceView source =
                withSource(() -> context.sources().ask(link, admin -> SourceView.read(context, link, admin)));
        Map<String, TopicCopy> copies = Maps.uniqueIndex(LinkRows.copies(context.image(), name), TopicCopy::name);
        List<TopicKey> keys = new ArrayList<>();
        for (String topic : new TreeSet<>(names)) {
            TopicCopy copy = copies.get(topic);
            if (copy == null) {
                throw new ProblemException(
                        Fault.PRECONDITION_FAILED, "Topic '" + topic + "' is not a copy of link '" + name + "'.");
            } else if (!source.topics().containsKey(topic) || !SourceView.selects(link, topic)) {
                throw new ProblemException(
                        Fault.PRECONDITION_FAILED,
                        "Topic '" + topic + "' would not be copied again, since the source does not have it or the link"
                                + " no longer selects it. Promote or delete it.");
            }
            // a promotion in the meantime changes the index
            keys.add(new TopicKey(
                    Optional.empty(),
                    Optional.of(copy.topic().id()),
                    Optional.of(copy.topic().changedIndex())));
        }
        requireNoOwnOffsets(
                link,
                copies.values().stream()
                        .filter(copy -> names.contains(copy.name())
                                && source.of(copy.name(), copy.row()).isPresent())
                        .toList());
        context.platform()
                .metadata()
                .topics()
                .deleteTopics(keys, false, LinkTable.TIMEOUT_MS)
                .join()
                .outcomes()
                .forEach(ProblemException::valueOrThrow);
        return new LinkViews(context, link).current(source, syncNow(new TopicSync(context, link, source)));
    }

    private void requireNoOwnOffsets(LinkRow link, List<TopicCopy> copies) {
        List<String> groups = new GroupSync(context, link, copies, Map.of()).withOwnOffsets();
        if (!groups.isEmpty()) {
            throw new ProblemException(
                    Fault.PRECONDITION_FAILED,
                    "These groups read the copies here, and would lose their offsets: " + Sentences.list(groups)
                            + ". Stop them, note and delete their offsets, and set these again after the reset.");
        }
    }

    private static <T> T withSource(Supplier<T> call) {
        try {
            return call.get();
        } catch (SourceException e) {
            throw new ProblemException(Fault.PRECONDITION_FAILED, String.valueOf(e.getMessage()));
        }
    }
}
