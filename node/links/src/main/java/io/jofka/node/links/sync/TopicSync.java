package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Wildcards;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.groups.copy.OffsetPlan;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.machine.LinkedTopics;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.links.proto.MovedGroupRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Gives this cluster the topics, partitions and settings of a link's source. Any nodes may run it at the same time. */
record TopicSync(LinkContext context, LinkRow link, SourceView source) {
    private static final long COMPARISON_MS = 120_000;
    private static final String GONE =
            "The source has deleted the topic or created it again, or the link's user may no longer describe it.";

    Report run() {
        SourceView.Plan plan = source.plan();
        LinkTable.require(context.image(), link.getName()); // a deleted link no longer knows its promoted topics
        Report errors = new Report();
        LinkTable.parts(plan.created()).forEach(some -> follow(create(some, false, errors), Set.of()));
        for (List<SourceTopic> some : LinkTable.parts(plan.adopted().keySet())) {
            var local = Maps.filterKeys(plan.adopted(), some::contains);
            var withRecords =
                    local.values().stream().filter(this::mayHaveRecords).map(TopicImage::id);
            follow(Maps.transformValues(local, TopicImage::id), withRecords.collect(Collectors.toSet()));
        }
        var rows = LinkRows.topics(context.image(), link.getName());
        rows.entrySet().removeIf(row -> isUpToDate(row.getKey(), row.getValue()));
        LinkTable.parts(rows.keySet()).forEach(this::update);
        context.copies(link, copy -> !copy.row().getIsRehearsal()).forEach(copy -> adapt(copy, errors));
        return errors;
    }

    boolean isUpToDate(String name, LinkedTopicRow row) {
        return updated(context.image(), name, row).equals(Optional.of(row));
    }

    /** Returns the ids of the new topics. */
    Map<SourceTopic, UUID> create(List<SourceTopic> topics, boolean validateOnly, Report errors) {
        int replicas = link.getReplicationFactor() > 0 ? link.getReplicationFactor() : -1;
        List<TopicAdmin.TopicSpec> specs = new ArrayList<>();
        for (SourceTopic topic : topics) {
            var configs = CopiedConfigs.of(topic, context).ofNewTopic(link);
            specs.add(new TopicAdmin.TopicSpec(topic.name(), topic.partitionCount(), replicas, Map.of(), configs));
        }
        var result = admin().createTopics(specs, validateOnly, LinkTable.TIMEOUT_MS);
        var outcomes = result.join().outcomes().iterator();
        Map<SourceTopic, UUID> created = new HashMap<>();
        for (SourceTopic topic : topics) {
            switch (outcomes.next()) {
                case Outcome.Ok<CreatedTopic>(CreatedTopic here) -> created.put(topic, here.id());
                case Outcome.Rejected<CreatedTopic> no when no.fault() == Fault.TOPIC_ALREADY_EXISTS -> {}
                case Outcome.Rejected<CreatedTopic> no ->
                    errors.add("topic-failed", topic.name(), GroupCalls.withFullStop("created here: " + no.detail()));
            }
        }
        return created;
    }

    private boolean mayHaveRecords(TopicImage topic) {
        var offsets = context.offsets(List.of(topic)).values();
        long empty = offsets.stream().filter(one -> one.logEndOffset() == 0).count();
        return empty < topic.partitions().size();
    }

    /** Turns the topics into copies, unless another node has done so. */
    private void follow(Map<SourceTopic, UUID> topics, Set<UUID> withRecords) {
        context.table().change((image, rows) -> {
            if (LinkTable.require(image, link.getName()).getIsFinished()) {
                return;
            }
            long nowMs = context.wallMs();
            ProgressRow.Builder progress = LinkRows.progress(image, link.getName()).toBuilder();
            topics.forEach((topic, id) -> {
                var known = LinkedTopics.row(image, topic.name());
                if (known.stream()
                        .allMatch(row -> row.getLink().equals(link.getName()) && !SourceView.isSettled(row, image))) {
                    var row =
                            LinkedTopicRow.newBuilder().setLink(link.getName()).setTopicId(id.toString());
                    row.setSourceTopicId(topic.id()).setSinceMs(nowMs).setHadRecords(withRecords.contains(id));
                    rows.put(LinkRows.topicKey(topic.name()), following(row, topic));
                    progress.putBehind(topic.name(), 0);
                }
            });
            rows.put(LinkRows.progressKey(link.getName()), progress);
        });
    }

    private void update(List<String> names) {
        context.table()
                .change((image, rows) -> names.forEach(name -> {
                    String key = LinkRows.topicKey(name);
                    LinkedTopics.row(image, name)
                            .filter(row -> row.getLink().equals(link.getName()))
                            .ifPresent(row -> updated(image, name, row)
                                    .ifPresentOrElse(next -> rows.put(key, next.toBuilder()), () -> rows.remove(key)));
                }));
        for (String name : names) {
            LinkedTopics.row(context.image(), name)
                    .filter(row -> row.getState() == LinkedTopicRow.State.SOURCE_GONE)
                    .ifPresent(row -> context.table().reportStop(link.getName(), name, row.getState(), GONE));
        }
    }

    /** The row as the source makes it; empty if its copy was deleted. A stopped copy keeps its settings, like its records. */
    private Optional<LinkedTopicRow> updated(ClusterImage image, String name, LinkedTopicRow row) {
        if (!SourceView.isSettled(row, image)) {
            return Optional.empty();
        }
        boolean followsSource =
                row.getState() == LinkedTopicRow.State.FOLLOWING || row.getState() == LinkedTopicRow.State.SOURCE_GONE;
        // another node may have seen a newer source
        if (!followsSource || row.getSinceMs() > source.askedMs()) {
            return Optional.of(row);
        }
        var gone = row.toBuilder().setState(LinkedTopicRow.State.SOURCE_GONE).setDetail(GONE);
        var next = source.of(name, row).map(topic -> following(row.toBuilder(), topic));
        return Optional.of(next.orElse(gone).build());
    }

    private LinkedTopicRow.Builder following(LinkedTopicRow.Builder row, SourceTopic topic) {
        CopiedConfigs configs = CopiedConfigs.of(topic, context);
        boolean wasCompacted = TopicSettings.of(row.getConfigsMap()).compact();
        row.setWasCompacted(row.getWasCompacted() || (wasCompacted && !configs.isCompacted()));
        row.setState(LinkedTopicRow.State.FOLLOWING).clearDetail().clearConfigs();
        row.setPartitions(Math.max(row.getPartitions(), topic.partitionCount()));
        return row.putAllConfigs(configs.values());
    }

    /** Gives the topic the partitions and settings of its row. */
    private void adapt(TopicCopy copy, Report errors) {
        List<ConfigOp> changes = CopiedConfigs.changes(copy);
        if (!changes.isEmpty()) {
            var index = Optional.of(copy.topic().changedIndex());
            var change = new TopicAdmin.ConfigChange(TopicAdmin.Resource.TOPIC, copy.name(), changes, index);
            check(copy, admin().alterConfigs(List.of(change), false, LinkTable.TIMEOUT_MS), errors);
        }
        Predicate<TopicImage> isTooSmall =
                topic -> topic.partitions().size() < copy.row().getPartitions();
        if (isTooSmall.test(copy.topic())) {
            var growth = new PartitionIncrease(copy.name(), copy.row().getPartitions(), List.of());
            Report failures = new Report();
            check(copy, admin().createPartitions(List.of(growth), false, LinkTable.TIMEOUT_MS), failures);
            // another node may have added them
            if (failures.hasErrors()) {
                context.table().latest().topic(copy.id()).filter(isTooSmall).ifPresent(_ -> errors.add(failures));
            }
        }
    }

    private static <T> void check(TopicCopy copy, CompletableFuture<TopicAdmin.AdminResult<T>> change, Report errors) {
        if (change.join().outcomes().getFirst() instanceof Outcome.Rejected<T> no
                && no.fault() != Fault.PRECONDITION_FAILED) {
            errors.add("topic-failed", copy.name(), GroupCalls.withFullStop("changed here: " + no.detail()));
        }
    }

    /**
     * Deletes copies, so that the link copies them again. Only if the source has the topics: otherwise these are the only records left.
     *
     * @param names of copies, or patterns for those of a rehearsal
     */
    void reset(List<String> names) {
        BiPredicate<String, TopicCopy> matches = (name, copy) -> name.equals(copy.name())
                || (copy.row().getIsRehearsal() && Wildcards.matches(List.of(name), copy.name()));
        List<TopicCopy> copies = context.copies(link, copy -> names.stream().anyMatch(one -> matches.test(one, copy)));
        for (String name : names) {
            boolean isCopy = copies.stream().anyMatch(copy -> matches.test(name, copy));
            LinkTable.check(isCopy, "Topic '" + name + "' is not a copy of link '" + link.getName() + "'.");
        }
        for (String name : TopicCopy.names(copies)) {
            LinkTable.check(
                    source.topics().containsKey(name) && SourceView.selects(link, name),
                    "Topic '" + name
                            + "' would not be copied again, since the source does not have it or the link no longer selects it. Promote or delete it.");
        }
        returnGroups(copies);
        delete(copies.stream().map(TopicCopy::topic).toList());
    }

    /** The groups of a rehearsal go back to the source. No other group may lose offsets that the link would not bring back. */
    private void returnGroups(List<TopicCopy> copies) {
        GroupOwners owners = GroupOwners.read(context, link.getName());
        boolean endsRehearsal = copies.stream().anyMatch(copy -> copy.row().getIsRehearsal());
        // commits in a topic that has diverged, or was replaced, refer to lost records
        Set<UUID> valid = copies.stream()
                .filter(copy -> source.of(copy).isPresent() && copy.row().getState() != LinkedTopicRow.State.DIVERGED)
                .map(TopicCopy::id)
                .collect(Collectors.toSet());
        List<OffsetPlan.Local> returned = new ArrayList<>();
        List<String> losers = new ArrayList<>();
        for (String group : new TreeSet<>(owners.listed().keySet())) {
            OffsetPlan.Local here = owners.local(group);
            owners.owner(here).ifPresent(row -> {
                boolean isOfRehearsal = endsRehearsal && row.getReason() == MovedGroupRow.Reason.HAS_RUN_IN_REHEARSAL;
                if (isOfRehearsal && !here.offsets().isEmpty()) {
                    LinkTable.check(
                            !here.hasMembers(), "Group " + group + " still runs in the rehearsal. Stop it first.");
                    returned.add(here);
                } else if (here.offsets().keySet().stream().anyMatch(one -> valid.contains(one.topicId()))) {
                    losers.add(group);
                }
            });
        }
        LinkTable.check(
                losers.isEmpty(),
                "These groups read the copies here, and would lose their offsets: " + Sentences.list(losers)
                        + ". Stop them, note and delete their offsets, and set these again after the reset.");
        for (OffsetPlan.Local here : returned) {
            var inCopies = Sets.filter(
                    here.offsets().keySet(),
                    one -> !TopicCopy.isPromoted(owners.topic(one).row()));
            owners.delete(here.group(), List.copyOf(inCopies));
            owners.store(here.group(), Optional.empty());
        }
    }

    /** Waits until the adopted topics are compared with the source, and deletes those that it does not continue. */
    Report discardDiverged() {
        List<SourcePartition> open = context.poll(COMPARISON_MS, this::uncompared, List::isEmpty);
        ClusterImage image = context.table().latest();
        List<TopicImage> topics = new ArrayList<>();
        for (TopicCopy copy : context.copies(link, one -> one.row().getHadRecords() && !one.isFollowing())) {
            source.of(copy).ifPresent(_ -> topics.add(copy.topic()));
        }
        for (String name : source.plan().skipped().keySet()) {
            image.topic(name)
                    .filter(_ -> LinkedTopics.row(image, name).isEmpty())
                    .ifPresent(topics::add);
        }
        delete(topics);
        List<String> names = Lists.transform(topics, TopicImage::name);
        return new Report().add("not-compared", open).change("Delete these topics, and copy them again: %s.", names);
    }

    private List<SourcePartition> uncompared() {
        NodeReports reports = NodeReports.collect(context);
        var adopted = context.copies(link, copy -> copy.row().getHadRecords() && copy.isFollowing());
        return adopted.stream()
                .flatMap(copy -> reports.uncompared(copy).stream())
                .toList();
    }

    private void delete(List<TopicImage> topics) {
        // a promotion in the meantime changes the index
        var keys = topics.stream()
                .map(one -> new TopicKey(Optional.empty(), Optional.of(one.id()), Optional.of(one.changedIndex())));
        for (List<TopicKey> some : LinkTable.parts(keys.toList())) {
            var deleted = admin().deleteTopics(some, false, LinkTable.TIMEOUT_MS);
            deleted.join().outcomes().forEach(ProblemException::valueOrThrow);
        }
    }

    private TopicAdmin admin() {
        return context.platform().metadata().topics();
    }
}
