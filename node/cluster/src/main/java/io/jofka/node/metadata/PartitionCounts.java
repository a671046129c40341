package io.jofka.node.metadata;

import com.google.protobuf.ByteString;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The numbers of partitions that topics had before they grew. They tell where keys were placed earlier. */
public final class PartitionCounts {
    /** By topic id: one bit for each earlier count. Only topics that have grown have a row. */
    public static final String TABLE = "partition.counts";

    private PartitionCounts() {}

    /** In rising order, with the current count last. */
    public static List<Integer> of(ClusterImage image, TopicImage topic) {
        int current = topic.partitions().size();
        // the image may be newer than the topic
        BitSet counts = earlier(image, topic.id()).get(0, current);
        counts.set(current);
        return counts.stream().boxed().toList();
    }

    private static BitSet earlier(ClusterImage image, UUID topic) {
        return BitSet.valueOf(image.table(TABLE)
                .rows()
                .getOrDefault(topic.toString(), ByteString.EMPTY)
                .toByteArray());
    }

    /** @param topic as it is before it grows */
    public static MetadataRecord.TableChange ofGrowth(ClusterImage image, TopicImage topic) {
        BitSet counts = earlier(image, topic.id());
        counts.set(topic.partitions().size());
        return change(image, topic.id(), Optional.of(ByteString.copyFrom(counts.toByteArray())));
    }

    /** Empty if the topic has not grown. */
    public static Optional<MetadataRecord.TableChange> ofDeletion(ClusterImage image, UUID topic) {
        return earlier(image, topic).isEmpty() ? Optional.empty() : Optional.of(change(image, topic, Optional.empty()));
    }

    private static MetadataRecord.TableChange change(ClusterImage image, UUID topic, Optional<ByteString> row) {
        return new MetadataRecord.TableChange(TABLE, image.table(TABLE).revision() + 1, Map.of(topic.toString(), row));
    }
}
