package io.jofka.node.links.sync;

import com.google.common.base.Strings;
import io.jofka.api.model.LinkInfo;
import io.jofka.api.model.LinkSpec;
import io.jofka.api.model.LinkedTopic;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Report;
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
import org.jspecify.annotations.Nullable;

/** Describes a link for its callers. */
record LinkViews(LinkContext context, LinkRow link) {
    /** From the metadata alone. */
    LinkInfo stored(Report report) {
        SortedMap<String, LinkedTopic> topics = storedTopics();
        skipped()
                .forEach((name, partitions) ->
                        topics.put(name, new LinkedTopic(name, "skipped", partitions, null, null, null)));
        return info(topics.values(), report);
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
    LinkInfo current(SourceView source, Report report) {
        return current(source, NewTopics.plan(context, link, source), report);
    }

    LinkInfo current(SourceView source, NewTopics plan, Report found) {
        SortedMap<String, LinkedTopic> topics = storedTopics();
        ClusterImage image = context.image();
        List<TopicCopy> copies = LinkRows.copies(image, link.getName());
        var local = context.offsetsOf(copies);
        for (TopicCopy copy : copies) {
            source.of(copy.name(), copy.row())
                    .filter(_ -> copy.row().getState() != LinkedTopicRow.State.DIVERGED
                            && !copy.row().getIsRehearsal())
                    .flatMap(
                            topic -> source.lag(topic, copy.topic().partitions().size(), local))
                    .ifPresent(lag -> topics.computeIfPresent(copy.name(), (_, known) -> withLag(known, lag)));
        }
        LinkRows.topics(image, link.getName()).forEach((name, row) -> {
            if (row.getState() == LinkedTopicRow.State.PROMOTED && !row.getIsRehearsal()) {
                topics.computeIfPresent(name, (_, known) -> promoted(known, row, source));
            }
        });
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
            String sourceOnly = hasPromoted && LinkTables.row(image, name).isEmpty()
                    ? ranges(topic, source.writtenFrom(name, LinkedTopicRow.getDefaultInstance()), source)
                    : null;
            topics.put(name, new LinkedTopic(name, "skipped", topic.partitionCount(), lag, null, reason, sourceOnly));
        });
        var silent = SourceAdmin.partitions(source.topics().values()).stream()
                .filter(one -> hasPromoted && !source.ends().containsKey(one));
        var unmatched = link.getTopicsList().stream()
                .filter(pattern ->
                        source.topics().keySet().stream().noneMatch(name -> Wildcards.matches(List.of(pattern), name)));
        var onlyHere = image.topics().stream()
                .map(TopicImage::name)
                .filter(name -> link.getAdopt() && SourceView.selects(link, name) && !topics.containsKey(name));
        Report report = new Report().add("source-without-leader", silent).add("no-match", unmatched);
        return info(topics.values(), report.add("topics-only-here", onlyHere).add(found));
    }

    /** With what only the source has. */
    private static LinkedTopic promoted(LinkedTopic topic, LinkedTopicRow row, SourceView source) {
        SourceTopic there = source.topics().get(topic.name());
        if (there == null) {
            return topic;
        }
        boolean isSame = there.hasId(row.getSourceTopicId());
        SortedMap<Integer, Long> from = source.writtenFrom(topic.name(), row);
        List<String> places = new ArrayList<>();
        from.replaceAll((number, end) -> {
            long first = isSame ? row.getAbortedFromOrDefault(number, end) : end;
            places.add("partition " + number + " from offset " + first
                    + (first < end
                            ? " (up to offset " + (end - 1) + ", only the transactions that were aborted here)"
                            : ""));
            return first;
        });
        String detail = (isSame ? row.getDetail() : "The source has another topic of this name.")
                + (places.isEmpty() ? "" : " Only the source has " + String.join(", ", places) + ".");
        Long lag = source.writtenSince(topic.name(), row).orElse(null);
        return new LinkedTopic(
                topic.name(),
                topic.state(),
                topic.partitions(),
                lag,
                null,
                Strings.emptyToNull(detail.strip()),
                ranges(there, from, source));
    }

    /** Such as 0:17-29,1:20-25, without what the source has deleted; null if there are none. */
    private static @Nullable String ranges(SourceTopic topic, SortedMap<Integer, Long> from, SourceView source) {
        List<String> ranges = new ArrayList<>();
        for (SourcePartition one : topic.partitions()) {
            long end = source.ends().getOrDefault(one, 0L);
            long first = Math.max(
                    from.getOrDefault(one.number(), end), source.starts().getOrDefault(one, 0L));
            if (first < end) {
                ranges.add(one.number() + ":" + first + "-" + (end - 1));
            }
        }
        return Strings.emptyToNull(String.join(",", ranges));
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
                                TopicCopy.word(row),
                                row.getPartitions(),
                                null,
                                completeMs == 0 ? null : Instant.ofEpochMilli(completeMs),
                                row.getDetail().isEmpty() ? null : row.getDetail()));
            }
        });
        return topics;
    }

    private LinkInfo info(Collection<LinkedTopic> topics, Report report) {
        LinkSpec spec = new LinkSpec(
                link.getName(),
                link.getTopicsList(),
                link.getGroupsList(),
                link.getRegistry(),
                link.getAcls(),
                link.getAdopt(),
                link.getBytesPerSecond(),
                link.getReplicationFactor() > 0 ? link.getReplicationFactor() : null,
                link.getConfigsMap(),
                link.getIsStandby() ? "standby" : "migration",
                link.getExcludeList(),
                null);
        return new LinkInfo(
                spec,
                link.getSourceClusterId(),
                link.getPaused(),
                List.copyOf(topics),
                report.errors(),
                report.notes(),
                link.getIsFinished(),
                report.firstChanges(),
                report.findings());
    }
}
