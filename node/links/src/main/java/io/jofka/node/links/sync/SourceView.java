package io.jofka.node.links.sync;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.machine.LinkedTopics;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The topics that a link selects or has copied, as the source has them now.
 *
 * @param askedMs a wall time before the ends were read
 * @param ends the high watermarks of the partitions that have answered
 * @param starts their start offsets; empty before the first promotion
 * @param stable their last stable offsets; also empty before it
 * @param copies the topics that are copies at the source, as they are on the way back
 */
record SourceView(
        LinkContext context,
        LinkRow link,
        long askedMs,
        SortedMap<String, SourceTopic> topics,
        Map<SourcePartition, Long> ends,
        Map<SourcePartition, Long> starts,
        Map<SourcePartition, Long> stable,
        Set<String> copies) {
    /**
     * @param created the topics that do not exist here
     * @param adopted those that exist here and become copies
     * @param skipped the reason by name
     */
    record Plan(List<SourceTopic> created, Map<SourceTopic, TopicImage> adopted, SortedMap<String, String> skipped) {
        /** Those that will be copied. */
        List<SourceTopic> planned() {
            return Stream.concat(created.stream(), adopted.keySet().stream()).toList();
        }
    }

    static SourceView ask(LinkContext context, LinkRow link) {
        return context.sources().ask(link, source -> read(context, link, source));
    }

    static SourceView read(LinkContext context, LinkRow link, SourceAdmin source) {
        Set<String> known = LinkRows.topics(context.image(), link.getName()).keySet();
        long askedMs = context.wallMs();
        SortedMap<String, SourceTopic> topics = source.topics(name -> known.contains(name) || selects(link, name));
        var ends = source.ends(topics.values(), false);
        var watched = LinkRows.hasPromoted(context.image(), link.getName()) ? topics.values() : List.<SourceTopic>of();
        // after the ends, which have grown by copying only if the topics are copies by now
        Set<String> copies = source.copies(link.getAdopt() ? topics.values() : watched);
        return new SourceView(
                context, link, askedMs, topics, ends, source.starts(watched), source.ends(watched, true), copies);
    }

    /** Programs begin the names of their hidden topics with two underscores, so such a name needs a pattern that begins so. */
    static boolean selects(LinkRow link, String topic) {
        List<String> patterns = link.getTopicsList().stream()
                .filter(one -> !topic.startsWith("__") || one.startsWith("__"))
                .toList();
        return Wildcards.matches(patterns, topic)
                && !Wildcards.matches(link.getExcludeList(), topic)
                && !TopicNames.isInternal(topic);
    }

    /** The topic that a row was created for; empty if the source has deleted it. */
    Optional<SourceTopic> of(String name, LinkedTopicRow row) {
        return Optional.ofNullable(topics.get(name)).filter(topic -> topic.hasId(row.getSourceTopicId()));
    }

    Optional<SourceTopic> of(TopicCopy copy) {
        return of(copy.name(), copy.row());
    }

    List<SourceTopic> of(List<TopicCopy> local) {
        return local.stream().flatMap(copy -> of(copy).stream()).toList();
    }

    /** Empty if a partition has not answered. */
    Optional<List<Long>> endsOf(SourceTopic topic) {
        List<Long> found = topic.partitions().stream()
                .map(ends::get)
                .filter(Objects::nonNull)
                .toList();
        return Optional.of(found).filter(all -> all.size() == topic.partitionCount());
    }

    Optional<Long> lag(TopicCopy copy, Map<SourcePartition, PartitionOffsets> local) {
        return of(copy).flatMap(topic -> lag(topic, copy.topic().partitions().size(), local));
    }

    /** The offsets that the source has, and the local partitions lack. Empty if a partition on either side has not answered. */
    Optional<Long> lag(SourceTopic topic, int localCount, Map<SourcePartition, PartitionOffsets> local) {
        long lag = 0;
        for (SourcePartition partition : topic.partitions()) {
            Long end = ends.get(partition);
            PartitionOffsets here = local.get(partition);
            if (end == null || (here == null && partition.number() < localCount)) {
                return Optional.empty();
            }
            lag += Math.max(0, end - (here == null ? 0 : here.highWatermark()));
        }
        return Optional.of(lag);
    }

    /**
     * For each partition, the first offset that the source has got since a promotion. Empty if it has got none.
     *
     * @param promoted the default row if the topic was never copied
     */
    SortedMap<Integer, Long> writtenFrom(String name, LinkedTopicRow promoted) {
        SortedMap<Integer, Long> from = new TreeMap<>();
        List<Long> known = of(name, promoted).isPresent() ? promoted.getPromotedEndsList() : List.of();
        SourceTopic topic = topics.get(name);
        for (var one : topic == null || copies.contains(name) ? List.<SourcePartition>of() : topic.partitions()) {
            long end = one.number() < known.size() ? known.get(one.number()) : 0;
            if (ends.getOrDefault(one, 0L) > end) {
                from.put(one.number(), end);
            }
        }
        return from;
    }

    /** The number of these offsets. Empty if the source lacks the topic, or a partition has not answered. */
    Optional<Long> writtenSince(String name, LinkedTopicRow promoted) {
        return Optional.ofNullable(topics.get(name))
                .flatMap(this::endsOf)
                .map(all -> writtenFrom(name, promoted).entrySet().stream()
                        .mapToLong(from -> all.get(from.getKey()) - from.getValue())
                        .sum());
    }

    /** What happens to the topics that the link selects and does not copy yet. */
    Plan plan() {
        return plan(List.of());
    }

    /** @param replaced links that count as deleted */
    Plan plan(List<String> replaced) {
        ClusterImage image = context.image();
        boolean isInUse = !replaced.contains(link.getName()) && LinkRows.hasPromoted(image, link.getName());
        Plan plan = new Plan(new ArrayList<>(), new LinkedHashMap<>(), new TreeMap<>());
        for (SourceTopic topic : topics.values()) {
            Optional<TopicImage> local = image.topic(topic.name());
            Optional<LinkedTopicRow> row =
                    LinkedTopics.row(image, topic.name()).filter(known -> !replaced.contains(known.getLink()));
            // on the way back, the source has copies of the topics that were created here
            boolean isNew = selects(link, topic.name())
                    && !(isInUse && copies.contains(topic.name()))
                    && row.filter(known -> isSettled(known, image)).isEmpty();
            String owner = row.map(LinkedTopicRow::getLink).orElse(link.getName());
            Optional<String> obstacle = owner.equals(link.getName())
                    ? (isNew ? obstacle(topic, local, isInUse) : Optional.empty())
                    : Optional.of(
                            "It belongs to link " + owner + ". Delete that link once all its topics are promoted.");
            if (obstacle.isPresent()) {
                plan.skipped.put(topic.name(), obstacle.get());
            } else if (isNew) {
                local.ifPresentOrElse(here -> plan.adopted.put(topic, here), () -> plan.created.add(topic));
            }
        }
        return plan;
    }

    /** A copy that was deleted here is copied again. A promoted topic never is. */
    static boolean isSettled(LinkedTopicRow row, ClusterImage image) {
        return TopicCopy.isPromoted(row)
                || image.topic(UUID.fromString(row.getTopicId())).isPresent();
    }

    private Optional<String> obstacle(SourceTopic topic, Optional<TopicImage> local, boolean isInUse) {
        int count = local.map(here -> here.partitions().size()).orElse(0);
        if (isInUse && local.isPresent()) {
            // clients may have created it here after the promotion, and then it must not be deleted
            return Optional.of(
                    "Only the source has its records, from the first offset. The topic here is another one.");
        } else if (link.getIsFinished()) {
            return Optional.of(
                    "Only the source has it. The link has finished, and copies no topic until it is resumed.");
        } else if (count > topic.partitionCount()) {
            return Optional.of("It exists here with more partitions. Delete it here to have it copied.");
        } else if (local.isEmpty() || link.getAdopt()) {
            return Optional.empty();
        }
        var offsets = context.offsets(List.of(local.get())).values();
        if (offsets.stream().anyMatch(one -> one.logEndOffset() > 0)) {
            return Optional.of("It exists here with records. Delete it here, or create the link with adopt"
                    + " if the source continues these records.");
        }
        return Optional.of("It exists here, and not all its partitions have a leader.")
                .filter(_ -> offsets.size() < count);
    }

    /** Those that are skipped or planned, sorted by name. */
    List<SourceTopic> uncopied() {
        Plan plan = plan();
        Set<SourceTopic> planned = Set.copyOf(plan.planned());
        return topics.values().stream()
                .filter(topic -> plan.skipped.containsKey(topic.name()) || planned.contains(topic))
                .toList();
    }
}
