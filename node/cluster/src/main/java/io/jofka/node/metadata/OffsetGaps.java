package io.jofka.node.metadata;

import com.google.protobuf.ByteString;
import io.jofka.node.common.TopicPartition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The offsets that an unclean election, a recovery or a restore has left unused. Lag and counts of records leave them out. */
public final class OffsetGaps {
    /** By topic id, partition and first offset: the offset after the gap. */
    public static final String TABLE = "offset.gaps";

    private OffsetGaps() {}

    /** From {@code start} to before {@code end}. */
    public record Gap(TopicPartition partition, long start, long end) {
        public Map<String, Optional<ByteString>> row() {
            return Map.of(prefix(partition) + start, Optional.of(ByteString.copyFromUtf8(Long.toString(end))));
        }
    }

    /** In the order of their first offsets. Those of leaders that have replaced each other may overlap. */
    public static List<Gap> of(ClusterImage image, TopicPartition partition) {
        if (image.table(TABLE).rows().isEmpty()) {
            return List.of();
        }
        String prefix = prefix(partition);
        return image.table(TABLE).rows().subMap(prefix, prefix + Character.MAX_VALUE).entrySet().stream()
                .map(row -> new Gap(
                        partition,
                        Long.parseLong(row.getKey().substring(prefix.length())),
                        Long.parseLong(row.getValue().toStringUtf8())))
                .sorted(Comparator.comparingLong(Gap::start))
                .toList();
    }

    /** The number of offsets from {@code from} to before {@code to} that lie in a gap. */
    public static long skipped(ClusterImage image, TopicPartition partition, long from, long to) {
        long skipped = 0;
        long next = from;
        for (Gap gap : of(image, partition)) {
            skipped += Math.max(0, Math.min(to, gap.end()) - Math.max(next, gap.start()));
            next = Math.max(next, gap.end());
        }
        return skipped;
    }

    /** The number of offsets from {@code from} to before {@code to} that are not in a gap. */
    public static long used(ClusterImage image, TopicPartition partition, long from, long to) {
        return Math.max(0, to - from) - skipped(image, partition, from, to);
    }

    private static String prefix(TopicPartition partition) {
        return partition.topicId() + "/" + partition.partition() + "/";
    }

    /** Returns a new gap that starts at the log end offset and extends beyond all recorded gaps. */
    public static Gap next(ClusterImage image, TopicPartition partition, long logEnd, long size) {
        return new Gap(
                partition,
                logEnd,
                of(image, partition).stream().mapToLong(Gap::end).reduce(logEnd, Math::max) + size);
    }

    /** Moves an offset by {@code count}, backwards if it is negative, without counting offsets in gaps. */
    public static long shift(ClusterImage image, TopicPartition partition, long offset, long count) {
        long to = offset + count;
        List<Gap> gaps = of(image, partition);
        long passed = offset;
        if (count < 0) {
            for (Gap gap : gaps.stream()
                    .sorted(Comparator.comparingLong(Gap::end).reversed())
                    .toList()) {
                to -= gap.end() > to ? Math.max(0, Math.min(passed, gap.end()) - gap.start()) : 0;
                passed = Math.min(passed, gap.start());
            }
        } else {
            for (Gap gap : gaps) {
                to += gap.start() < to ? Math.max(0, gap.end() - Math.max(passed, gap.start())) : 0;
                passed = Math.max(passed, gap.end());
            }
        }
        return Math.max(0, to);
    }

    /** The number of gaps in all partitions of a topic. */
    public static int count(ClusterImage image, UUID topic) {
        return image.table(TABLE)
                .rows()
                .subMap(topic + "/", topic + "/" + Character.MAX_VALUE)
                .size();
    }
}
