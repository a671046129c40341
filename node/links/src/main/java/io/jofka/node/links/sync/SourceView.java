package io.jofka.node.links.sync;

import com.google.common.collect.Maps;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.TopicNames;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;

/**
 * The topics that a link selects or has copied, as the source has them now.
 *
 * @param askedMs a wall time before the ends were read
 * @param ends the high watermarks of the partitions that have answered
 * @param starts their start offsets; empty before the first promotion
 * @param copies the topics that are copies at the source, as they are on the way back
 */
record SourceView(
        long askedMs,
        SortedMap<String, SourceTopic> topics,
        Map<SourcePartition, Long> ends,
        Map<SourcePartition, Long> starts,
        Set<String> copies) {
    static SourceView read(LinkContext context, LinkRow link, SourceAdmin source) {
        Set<String> known = LinkRows.topics(context.image(), link.getName()).keySet();
        long askedMs = context.wallMs();
        SortedMap<String, SourceTopic> topics = source.topics(name -> known.contains(name) || selects(link, name));
        List<SourcePartition> partitions = SourceAdmin.partitions(topics.values());
        var ends = source.list(partitions, OffsetSpec.latest(), false);
        var starts = source.list(
                LinkRows.hasPromoted(context.image(), link.getName()) ? partitions : List.of(),
                OffsetSpec.earliest(),
                false);
        return new SourceView(
                askedMs,
                topics,
                Map.copyOf(Maps.transformValues(ends, ListOffsetsResultInfo::offset)),
                Map.copyOf(Maps.transformValues(starts, ListOffsetsResultInfo::offset)),
                ends.entrySet().stream()
                        .filter(end ->
                                CopyEpochs.isCopy(end.getValue().leaderEpoch().orElse(0)))
                        .map(end -> end.getKey().topic())
                        .collect(Collectors.toSet()));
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

    /** Empty if a partition has not answered. */
    Optional<List<Long>> endsOf(SourceTopic topic) {
        List<Long> found = topic.partitions().stream()
                .flatMap(partition -> Optional.ofNullable(ends.get(partition)).stream())
                .toList();
        return Optional.of(found).filter(all -> all.size() == topic.partitionCount());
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
        Optional.ofNullable(topics.get(name))
                .filter(_ -> !copies.contains(name))
                .ifPresent(topic -> topic.partitions().forEach(one -> {
                    long end = one.number() < known.size() ? known.get(one.number()) : 0;
                    if (ends.getOrDefault(one, 0L) > end) {
                        from.put(one.number(), end);
                    }
                }));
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
}
