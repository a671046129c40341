package io.jofka.node.links.sync;

import io.jofka.api.model.LinkInfo;
import io.jofka.api.model.LinkSpec;
import io.jofka.api.model.LinkedTopic;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.LinkTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Describes a link for its callers. */
record LinkViews(LinkContext context, LinkRow link) {
    /** From the metadata alone. */
    LinkInfo stored(List<String> errors) {
        SortedMap<String, LinkedTopic> topics = storedTopics();
        skipped()
                .forEach((name, partitions) ->
                        topics.put(name, new LinkedTopic(name, "skipped", partitions, null, null, null)));
        return info(topics.values(), errors, List.of());
    }

    /** The partition counts of the selected topics that had no copy in the last round, and still have none. */
    SortedMap<String, Integer> skipped() {
        SortedMap<String, Integer> skipped =
                new TreeMap<>(LinkRows.progress(context.image(), link.getName()).getSkippedMap());
        Set<String> stored = storedTopics().keySet();
        skipped.keySet().removeIf(name -> stored.contains(name) || !SourceView.selects(link, name));
        return skipped;
    }

    /** With the lag, and the topics that it does not copy yet. */
    LinkInfo current(SourceView source, List<String> errors) {
        SortedMap<String, LinkedTopic> topics = storedTopics();
        ClusterImage image = context.image();
        List<TopicCopy> copies = LinkRows.copies(image, link.getName());
        var local = context.offsetsOf(copies);
        for (TopicCopy copy : copies) {
            source.of(copy.name(), copy.row())
                    .filter(_ -> copy.row().getState() != LinkedTopicRow.State.DIVERGED)
                    .flatMap(
                            topic -> source.lag(topic, copy.topic().partitions().size(), local))
                    .ifPresent(lag -> topics.computeIfPresent(copy.name(), (_, known) -> withLag(known, lag)));
        }
        LinkRows.topics(image, link.getName())
                .forEach((name, row) -> source.writtenSince(name, row)
                        .filter(_ -> row.getState() == LinkedTopicRow.State.PROMOTED)
                        .ifPresent(lag -> topics.computeIfPresent(
                                name, (_, known) -> promoted(known, lag, source.writtenFrom(name, row)))));
        NewTopics plan = NewTopics.plan(context, link, source);
        for (SourceTopic topic : plan.planned()) {
            String detail = plan.adopted().containsKey(topic) ? "It exists here, and becomes read-only." : null;
            Long lag = source.lag(topic, 0, Map.of()).orElse(null);
            topics.put(
                    topic.name(), new LinkedTopic(topic.name(), "planned", topic.partitionCount(), lag, null, detail));
        }
        boolean hasPromoted = LinkRows.hasPromoted(image, link.getName());
        plan.skipped().forEach((name, reason) -> {
            SourceTopic topic = Objects.requireNonNull(source.topics().get(name));
            Long lag = source.lag(topic, 0, Map.of()).orElse(null);
            // clients may have created it here after a failover, and then it must not be deleted
            String detail = hasPromoted && LinkTables.row(image, name).isEmpty()
                    ? "Only the source has its records, from the first offset. The topic here is another one. It would be copied if you deleted it here, with its records."
                    : reason;
            topics.put(name, new LinkedTopic(name, "skipped", topic.partitionCount(), lag, null, detail));
        });
        List<String> notes = new ArrayList<>();
        Sentences.addIfAny(
                notes,
                "The link's user sees no topic of the source that matches %s.",
                link.getTopicsList().stream()
                        .filter(pattern -> source.topics().keySet().stream()
                                .noneMatch(name -> Wildcards.matches(List.of(pattern), name)))
                        .toList());
        Sentences.addIfAny(
                notes,
                "The source does not have these selected topics, which stay writable here: %s.",
                image.topics().stream()
                        .map(TopicImage::name)
                        .filter(name -> link.getAdopt() && SourceView.selects(link, name) && !topics.containsKey(name))
                        .sorted()
                        .toList());
        return info(topics.values(), errors, notes);
    }

    private static LinkedTopic promoted(LinkedTopic topic, long lag, List<String> from) {
        String detail = from.isEmpty() ? null : "Only the source has " + String.join(", ", from) + ".";
        return new LinkedTopic(topic.name(), topic.state(), topic.partitions(), lag, null, detail);
    }

    private static LinkedTopic withLag(LinkedTopic topic, long lag) {
        return new LinkedTopic(
                topic.name(), topic.state(), topic.partitions(), lag, topic.completeUntil(), topic.detail());
    }

    SortedMap<String, LinkedTopic> storedTopics() {
        ClusterImage image = context.image();
        ProgressRow progress = LinkRows.progress(image, link.getName());
        SortedMap<String, LinkedTopic> topics = new TreeMap<>();
        LinkRows.topics(image, link.getName()).forEach((name, row) -> {
            // equal end offsets prove nothing about an adopted log that has diverged
            boolean hasNoTime = row.getState() == LinkedTopicRow.State.PROMOTED
                    || (row.getState() == LinkedTopicRow.State.DIVERGED && row.getHadRecords());
            long completeMs = hasNoTime ? 0 : LinkRows.completeUntilMs(progress, name);
            if (NewTopics.isSettled(row, image)) {
                topics.put(
                        name,
                        new LinkedTopic(
                                name,
                                TopicCopy.word(row.getState()),
                                row.getPartitions(),
                                null,
                                completeMs == 0 ? null : Instant.ofEpochMilli(completeMs),
                                row.getDetail().isEmpty() ? null : row.getDetail()));
            }
        });
        return topics;
    }

    private LinkInfo info(Collection<LinkedTopic> topics, List<String> errors, List<String> notes) {
        LinkSpec spec = new LinkSpec(
                link.getName(),
                link.getTopicsList(),
                link.getGroupsList(),
                link.getRegistry(),
                link.getAcls(),
                link.getAdopt(),
                link.getBytesPerSecond(),
                link.getReplicationFactor() > 0 ? link.getReplicationFactor() : null,
                link.getConfigsMap());
        return new LinkInfo(spec, link.getSourceClusterId(), link.getPaused(), List.copyOf(topics), errors, notes);
    }
}
