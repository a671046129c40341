package io.jofka.node.links.sync;

import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.metadata.proto.LinkedTopicRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * The topics that a link selects or has copied, as the source has them now.
 *
 * @param askedMs a wall time before the ends were read
 * @param ends the high watermarks of the partitions that have answered
 */
record SourceView(long askedMs, SortedMap<String, SourceTopic> topics, Map<SourcePartition, Long> ends) {
    static SourceView read(LinkContext context, LinkRow link, SourceAdmin source) {
        Set<String> known = LinkRows.topics(context.image(), link.getName()).keySet();
        long askedMs = context.wallMs();
        SortedMap<String, SourceTopic> topics = source.topics(name -> known.contains(name) || selects(link, name));
        return new SourceView(askedMs, topics, source.ends(topics.values(), false));
    }

    static boolean selects(LinkRow link, String topic) {
        return !topic.startsWith("__") && Wildcards.matches(link.getTopicsList(), topic);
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

    /** The offsets that the source has got since a topic was promoted. */
    Optional<Long> writtenSince(String name, LinkedTopicRow promoted) {
        return of(name, promoted)
                .flatMap(this::endsOf)
                .map(all -> IntStream.range(0, all.size())
                        .mapToLong(number -> Math.max(0, all.get(number) - promotedEnd(promoted, number)))
                        .sum());
    }

    /** Where these offsets begin, such as "partition 0 from offset 7". */
    List<String> writtenFrom(String name, LinkedTopicRow promoted) {
        List<Long> all = of(name, promoted).flatMap(this::endsOf).orElse(List.of());
        return IntStream.range(0, all.size())
                .filter(number -> all.get(number) > promotedEnd(promoted, number))
                .mapToObj(number -> "partition " + number + " from offset "
                        + (promoted.containsAbortedFrom(number)
                                ? promoted.getAbortedFromOrThrow(number) + " (up to offset "
                                        + (promotedEnd(promoted, number) - 1)
                                        + ", only the transactions that were aborted here)"
                                : Long.toString(promotedEnd(promoted, number))))
                .toList();
    }

    private static long promotedEnd(LinkedTopicRow promoted, int number) {
        return number < promoted.getPromotedEndsCount() ? promoted.getPromotedEnds(number) : 0;
    }
}
