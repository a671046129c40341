package io.jofka.node.links.sync;

import com.google.common.collect.Lists;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.LinkTables;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Gives this cluster the topics, partitions and settings of a link's source. Any nodes may run it at the same time. */
record TopicSync(LinkContext context, LinkRow link, SourceView source) {
    private static final String GONE =
            "The source has deleted the topic or created it again, or the link's user may no longer describe it.";

    Report run() {
        NewTopics plan = NewTopics.plan(context, link, source);
        Report errors = new Report();
        inParts(plan.created(), some -> follow(create(some, false, errors), Set.of()));
        inParts(List.copyOf(plan.adopted().entrySet()), this::adopt);
        List<String> outdated = LinkRows.topics(context.image(), link.getName()).entrySet().stream()
                .filter(row ->
                        !updated(context.image(), row.getKey(), row.getValue()).equals(Optional.of(row.getValue())))
                .map(Map.Entry::getKey)
                .toList();
        inParts(outdated, this::update);
        LinkRows.copies(context.image(), link.getName()).forEach(copy -> adapt(copy, errors));
        return errors;
    }

    private static <T> void inParts(List<T> all, Consumer<List<T>> action) {
        Lists.partition(all, LinkTable.ROWS_PER_CHANGE).forEach(action);
    }

    /** Returns the ids of the new topics. */
    Map<SourceTopic, UUID> create(List<SourceTopic> topics, boolean validateOnly, Report errors) {
        int replicas = link.getReplicationFactor() > 0 ? link.getReplicationFactor() : -1;
        List<TopicAdmin.TopicSpec> specs = topics.stream()
                .map(topic -> new TopicAdmin.TopicSpec(
                        topic.name(),
                        topic.partitionCount(),
                        replicas,
                        Map.of(),
                        configs(topic).ofNewTopic(link)))
                .toList();
        var outcomes = admin().createTopics(specs, validateOnly, LinkTable.TIMEOUT_MS)
                .join()
                .outcomes();
        Map<SourceTopic, UUID> created = new HashMap<>();
        for (int i = 0; i < topics.size(); i++) {
            switch (outcomes.get(i)) {
                case Outcome.Ok<CreatedTopic> ok ->
                    created.put(topics.get(i), ok.value().id());
                case Outcome.Rejected<CreatedTopic> no when no.fault() == Fault.TOPIC_ALREADY_EXISTS -> {}
                case Outcome.Rejected<CreatedTopic> no ->
                    errors.add(
                            "topic-failed",
                            topics.get(i).name(),
                            Sentences.withFullStop("created here: " + no.detail()));
            }
        }
        return created;
    }

    private void adopt(List<Map.Entry<SourceTopic, TopicImage>> topics) {
        follow(
                topics.stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, one -> one.getValue().id())),
                topics.stream()
                        .map(Map.Entry::getValue)
                        .filter(this::mayHaveRecords)
                        .map(TopicImage::id)
                        .collect(Collectors.toSet()));
    }

    private boolean mayHaveRecords(TopicImage topic) {
        var offsets = context.offsets(List.of(topic)).values();
        return offsets.stream().filter(one -> one.logEndOffset() == 0).count()
                < topic.partitions().size();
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
                if (LinkTables.row(image, topic.name())
                        .filter(row -> !row.getLink().equals(link.getName()) || NewTopics.isSettled(row, image))
                        .isEmpty()) {
                    rows.put(
                            LinkRows.topicKey(topic.name()),
                            LinkedTopicRow.newBuilder()
                                    .setLink(link.getName())
                                    .setTopicId(id.toString())
                                    .setSourceTopicId(topic.id())
                                    .setPartitions(topic.partitionCount())
                                    .putAllConfigs(configs(topic).values())
                                    .setSinceMs(nowMs)
                                    .setHadRecords(withRecords.contains(id))
                                    .build());
                    progress.putBehind(topic.name(), 0);
                }
            });
            rows.put(LinkRows.progressKey(link.getName()), progress.build());
        });
    }

    private void update(List<String> names) {
        context.table()
                .change((image, rows) -> names.forEach(name -> LinkTables.row(image, name)
                        .filter(row -> row.getLink().equals(link.getName()))
                        .ifPresent(row -> updated(image, name, row)
                                .ifPresentOrElse(
                                        next -> rows.put(LinkRows.topicKey(name), next),
                                        () -> rows.remove(LinkRows.topicKey(name))))));
        names.stream()
                .filter(name -> LinkTables.row(context.image(), name)
                        .filter(row -> row.getState() == LinkedTopicRow.State.SOURCE_GONE)
                        .isPresent())
                .forEach(name ->
                        context.table().reportStop(link.getName(), name, LinkedTopicRow.State.SOURCE_GONE, GONE));
    }

    /** The row as the source makes it; empty if its copy was deleted. A stopped copy keeps its settings, like its records. */
    Optional<LinkedTopicRow> updated(ClusterImage image, String name, LinkedTopicRow row) {
        if (!NewTopics.isSettled(row, image)) {
            return Optional.empty();
        }
        boolean followsSource =
                row.getState() == LinkedTopicRow.State.FOLLOWING || row.getState() == LinkedTopicRow.State.SOURCE_GONE;
        // another node may have seen a newer source
        if (!followsSource || row.getSinceMs() > source.askedMs()) {
            return Optional.of(row);
        }
        return Optional.of(source.of(name, row)
                .map(topic -> row.toBuilder()
                        .setState(LinkedTopicRow.State.FOLLOWING)
                        .clearDetail()
                        .setPartitions(Math.max(row.getPartitions(), topic.partitionCount()))
                        .clearConfigs()
                        .putAllConfigs(configs(topic).values()))
                .orElseGet(() -> row.toBuilder()
                        .setState(LinkedTopicRow.State.SOURCE_GONE)
                        .setDetail(GONE))
                .build());
    }

    /** Gives the topic the partitions and settings of its row. */
    private void adapt(TopicCopy copy, Report errors) {
        List<ConfigOp> changes = CopiedConfigs.changes(copy);
        if (!changes.isEmpty()) {
            var change = new TopicAdmin.ConfigChange(
                    TopicAdmin.Resource.TOPIC,
                    copy.name(),
                    changes,
                    Optional.of(copy.topic().changedIndex()));
            check(copy, admin().alterConfigs(List.of(change), false, LinkTable.TIMEOUT_MS), errors);
        }
        if (copy.topic().partitions().size() < copy.row().getPartitions()) {
            var growth = new PartitionIncrease(copy.name(), copy.row().getPartitions(), List.of());
            Report failures = new Report();
            check(copy, admin().createPartitions(List.of(growth), false, LinkTable.TIMEOUT_MS), failures);
            // another node may have added them
            if (failures.hasErrors()
                    && context.table()
                            .latest()
                            .topic(copy.topic().id())
                            .filter(now -> now.partitions().size() < copy.row().getPartitions())
                            .isPresent()) {
                errors.add(failures);
            }
        }
    }

    private static <T> void check(TopicCopy copy, CompletableFuture<TopicAdmin.AdminResult<T>> change, Report errors) {
        if (change.join().outcomes().getFirst() instanceof Outcome.Rejected<T> no
                && no.fault() != Fault.PRECONDITION_FAILED) {
            errors.add("topic-failed", copy.name(), Sentences.withFullStop("changed here: " + no.detail()));
        }
    }

    CopiedConfigs configs(SourceTopic topic) {
        return CopiedConfigs.of(
                topic, context.image(), context.platform().metadata().configs());
    }

    private TopicAdmin admin() {
        return context.platform().metadata().topics();
    }
}
