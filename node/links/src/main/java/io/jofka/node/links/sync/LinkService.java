package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.LinkInfo;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.Answer;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.rest.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The operations on links. Thread-safe; blocks, and throws a {@link ProblemException} or a {@link SourceException}. */
public record LinkService(LinkContext context) {
    /** Each has two threads and its responses in memory on every broker. */
    static final int MAX_LINKS = 8;

    public List<LinkInfo> list() {
        List<LinkRow> links = LinkRows.links(context.image());
        if (links.isEmpty()) {
            return List.of();
        }
        NodeReports nodes = NodeReports.collect(context);
        return List.copyOf(Lists.transform(links, row -> new LinkViews(context, row).stored(nodes.of(row.getName()))));
    }

    public LinkInfo get(String name) {
        LinkRow link = LinkTable.require(context.image(), name);
        Report found = NodeReports.collect(context).of(name);
        LinkViews views = new LinkViews(context, link);
        try {
            // the way back may delete any topic that both sites have
            boolean seesAll = link.getIsStandby() && link.getIsFinished();
            SourceView source = SourceView.ask(
                    context,
                    seesAll ? link.toBuilder().addTopics("*").clearExclude().build() : link);
            return views.current(source, source.plan(), found);
        } catch (SourceException e) {
            found.findings().removeIf(known -> known.text().endsWith(String.valueOf(e.getMessage())));
            return views.stored(
                    found.add("source-unavailable", "" + context.platform().nodeId(), String.valueOf(e.getMessage())));
        }
    }

    /**
     * @param wanted without the id of the source
     * @param registry whether schemas are copied; by default if the file names a registry, and the source does not copy them from here
     * @param discards whether adopted topics whose records the source lacks are copied again
     */
    public LinkInfo create(LinkRow wanted, Optional<Boolean> registry, boolean discards, boolean dryRun) {
        ClusterImage image = context.table().latest();
        if (!replacedBy(wanted, image).contains(wanted.getName())) {
            requireFree(image, wanted.getName());
        }
        try (SourceAdmin admin = context.sources().connect(wanted.getName())) {
            String clusterId = admin.clusterId();
            String remedy = " A cluster cannot follow itself; a second one needs a jofka.cluster.id of its own.";
            String fault = "The source has the id of this cluster, " + clusterId + ".";
            LinkTable.check(!clusterId.equals(image.clusterId()), fault + remedy);
            Answer answer = OriginSync.ask(admin);
            boolean getsSchemas = answer.getOrigins().getSchemasList().contains(image.clusterId());
            LinkRow link = wanted.toBuilder()
                    .setSourceClusterId(clusterId)
                    .setOrigins(answer.getOrigins())
                    .setRegistry(registry.orElse(admin.namesRegistry() && !getsSchemas))
                    .build();
            new OriginSync(context).requireNoCycle(link);
            return create(link, admin, registry.equals(Optional.of(false)), answer.getMaxSchemaId(), discards, dryRun);
        }
    }

    /**
     * Adds the ids that are in use here, and that the records of the source must not name.
     *
     * @param trusts whether the caller vouches for the ids that cannot be compared
     */
    private LinkRow withForeignIds(
            LinkRow link, SourceAdmin admin, boolean trusts, SourceView.Plan plan, Report report) {
        RegistryState here = context.schemas().reads().state();
        // the topics of an adopting link come from here, and may name schemas that the source never got
        List<Integer> suspected = trusts || link.getAdopt()
                ? List.of()
                : SchemaSync.ids(here, here.subjects("")).toList();
        SchemaSync schemas = new SchemaSync(context);
        boolean compares = link.getRegistry() || (admin.namesRegistry() && here.schemaCount() > 0);
        try {
            Report found = compares ? schemas.run(link, admin.registry(), true) : new Report();
            report.add(link.getRegistry() ? found : new Report());
        } catch (SourceException unavailable) {
            if (!trusts) {
                throw unavailable;
            }
        }
        schemas.requireFreeIds(plan.planned(), here);
        return schemas.withComparedIds(link.toBuilder().addAllUnconfirmedSchemaIds(suspected), here)
                .build();
    }

    /** @param issued the highest schema id of the source, as far as it tells */
    private LinkInfo create(
            LinkRow link, SourceAdmin admin, boolean trusts, int issued, boolean discards, boolean dryRun) {
        SourceView source = SourceView.read(context, link, admin);
        TopicSync topics = new TopicSync(context, link, source);
        List<String> replaced = replacedBy(link, context.image());
        SourceView.Plan plan = source.plan(replaced);
        if (discards) {
            requireOlderThanSource(link, replaced, source);
        }
        LinkViews views = new LinkViews(context, link);
        Report report = views.notes(admin, plan.planned());
        report.change("Delete these links, which have no copies left: %s.", replaced);
        report.change("Create these topics as copies: %s.", Lists.transform(plan.created(), SourceTopic::name));
        String again = discards ? ", and copy them again if they have records that the source lacks" : "";
        var adopted = plan.adopted().keySet().stream().map(SourceTopic::name);
        report.change("Make these topics read-only copies" + again + ": %s.", adopted.toList());
        if (link.getAcls()) {
            report.add(AclSync.run(context, link, admin.acls(), true));
        }
        LinkRow checked = withForeignIds(link, admin, trusts, plan, report);
        if (dryRun) {
            LinkTable.parts(plan.created()).forEach(some -> topics.create(some, true, report));
            return views.current(source, plan, report);
        }
        new OriginSync(context).reserveIds(link, issued);
        replaced.forEach(this::delete);
        context.table().change((image, rows) -> {
            requireFree(image, link.getName());
            rows.putLink(checked.toBuilder());
        });
        report.add(syncNow(topics));
        if (discards) {
            report.add(topics.discardDiverged()).add(syncNow(topics));
        }
        return views.current(source, source.plan(), report);
    }

    /** The wrong site, or a repeated command, must not discard the newest records. */
    private void requireOlderThanSource(LinkRow link, List<String> replaced, SourceView source) {
        LinkTable.check(
                source.copies().isEmpty(),
                "Nothing was discarded. These topics are copies at the source: " + Sentences.list(source.copies())
                        + ".");
        for (String name : replaced) {
            LinkTable.check(
                    !LinkTable.require(context.image(), name)
                            .getSourceClusterId()
                            .equals(link.getSourceClusterId()),
                    "Nothing was discarded. This cluster has taken over from that source with link '" + name
                            + "', so its records are the newer ones. If the source has taken over since, delete that link first.");
        }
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
        LinkTable.check(LinkRows.link(image, name).isEmpty(), "Link '" + name + "' exists already.");
        if (LinkRows.links(image).size() >= MAX_LINKS) {
            throw new ProblemException(Fault.POLICY_VIOLATION, "A cluster can have at most " + MAX_LINKS + " links.");
        }
    }

    /** @param retries whether the stopped copies are compared with the source again */
    public LinkInfo update(String name, UnaryOperator<LinkRow.Builder> change, boolean retries) {
        LinkRow before = LinkTable.require(context.table().latest(), name);
        LinkRow.Builder added = change.apply(before.toBuilder());
        added.setAcls(added.getAcls() && !before.getAcls()).setRegistry(added.getRegistry() && !before.getRegistry());
        if (added.getAcls() || added.getRegistry()) {
            added.setOrigins(context.sources().ask(before, OriginSync::ask).getOrigins());
            new OriginSync(context).requireNoCycle(added.build());
        }
        context.table().changeLink(name, change);
        LinkRow link = LinkTable.require(context.image(), name);
        var stopped = context.copies(
                link, copy -> retries && !copy.isFollowing() && !copy.row().getIsRehearsal());
        for (List<String> some : LinkTable.parts(TopicCopy.names(stopped))) {
            context.table()
                    .change((image, rows) -> LinkRows.copies(image, name).forEach(copy -> {
                        if (some.contains(copy.name())) {
                            var following = copy.row().toBuilder().setState(LinkedTopicRow.State.FOLLOWING);
                            rows.put(LinkRows.topicKey(copy.name()), following.clearDetail());
                        }
                    }));
        }
        return new LinkViews(context, link).stored(NodeReports.collect(context).of(name));
    }

    public void delete(String name) {
        context.table().change((image, rows) -> {
            var _ = LinkTable.require(image, name);
            List<String> copies = TopicCopy.names(LinkRows.copies(image, name));
            String remedy = ". Promote them, or pause the link and delete them.";
            LinkTable.check(copies.isEmpty(), "These topics are still copies: " + Sentences.list(copies) + remedy);
            rows.remove(LinkRows.linkKey(name));
            rows.remove(LinkRows.progressKey(name));
            LinkRows.topics(image, name).keySet().forEach(topic -> rows.remove(LinkRows.topicKey(topic)));
            LinkRows.aclKeys(image, name).forEach(rows::remove);
            LinkRows.groupKeys(image, name).forEach(rows::remove);
            LinkRows.queueRows(image, name).keySet().forEach(rows::remove);
        });
    }

    /** @param patterns of the topics or of the groups */
    public Promoter promoter(String name, List<String> patterns, boolean dryRun) {
        return new Promoter(context, LinkTable.require(context.table().latest(), name), patterns, dryRun);
    }

    public LinkInfo reset(String name, List<String> names) {
        LinkRow link = LinkTable.require(context.table().latest(), name);
        TopicSync topics = new TopicSync(context, link, SourceView.ask(context, link));
        topics.reset(names);
        Report report = syncNow(topics);
        return new LinkViews(context, link)
                .current(topics.source(), topics.source().plan(), report);
    }
}
