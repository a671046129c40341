package io.jofka.node.metadata;

import io.jofka.node.common.TopicPartition;
import java.util.ArrayList;
import java.util.List;

/** Finds partitions whose preferred leader, the first replica, could lead but does not. Pure. */
public final class PreferredLeaders {
    private PreferredLeaders() {}

    /** Returns at most {@code max} partitions, in the order of topics. */
    public static List<TopicPartition> findImbalanced(MetadataImage image, int max) {
        List<TopicPartition> found = new ArrayList<>();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                if (found.size() == max) {
                    return found;
                }
                int preferred = partition.replicas().getFirst();
                if (partition.leader() != preferred
                        && !partition.isMoving()
                        && partition.isr().contains(preferred)
                        && image.node(preferred).filter(NodeImage::isUsable).isPresent()) {
                    found.add(new TopicPartition(topic.id(), partition.partition()));
                }
            }
        }
        return found;
    }
}
