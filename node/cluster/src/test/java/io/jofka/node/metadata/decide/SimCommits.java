package io.jofka.node.metadata.decide;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * What leaders have committed, and which replica has how much of it. A leader commits by the number of in-sync replicas that
 * its own node resolves; whoever is elected has to have everything that was committed under any number.
 */
final class SimCommits {
    private static final class Partition {
        int committed;
        final Map<Integer, Integer> has = new HashMap<>();

        int has(int node) {
            return has.getOrDefault(node, 0);
        }
    }

    private final Map<TopicPartition, Partition> partitions = new HashMap<>();
    int writes;

    private Partition of(TopicImage topic, PartitionImage partition) {
        return partitions.computeIfAbsent(new TopicPartition(topic.id(), partition.partition()), _ -> new Partition());
    }

    /** Every leader that may writes, or not. */
    void write(MetadataImage image, Random random) {
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                if (random.nextBoolean() && mayCommit(image, topic, partition)) {
                    Partition is = of(topic, partition);
                    is.committed++;
                    partition.isr().forEach(node -> is.has.put(node, is.committed));
                    writes++;
                }
            }
        }
    }

    private static boolean mayCommit(MetadataImage image, TopicImage topic, PartitionImage partition) {
        boolean allLive = partition.isr().stream()
                .allMatch(id -> image.node(id).filter(node -> !node.fenced()).isPresent());
        if (partition.leader() < 0 || !allLive) {
            return false;
        }
        int asked = new EffectiveConfigs(partition.leader(), Map.of())
                .settings(image, topic.configs())
                .minInsyncReplicas();
        int own = partition.replicas().size() - partition.adding().size();
        return partition.isr().size() >= Math.min(asked, own);
    }

    /** A node lost what it had, or of replicated topics the end, where somebody else who lives has it all. */
    void lost(MetadataImage image, int node, boolean disk, Random random) {
        for (TopicImage topic : image.topics()) {
            boolean forced = new EffectiveConfigs(node, Map.of())
                    .settings(image, topic.configs())
                    .forced();
            for (PartitionImage partition : topic.partitions()) {
                Partition is = of(topic, partition);
                boolean elsewhere = partition.replicas().stream()
                        .anyMatch(other -> other != node
                                && is.has(other) == is.committed
                                && image.node(other).filter(n -> !n.fenced()).isPresent()
                                && (partition.isr().contains(other)
                                        || partition.eligible().contains(other)));
                if (disk) {
                    is.has.remove(node);
                } else if (!forced && elsewhere) {
                    is.has.put(node, Math.max(0, is.has(node) - random.nextInt(3)));
                }
            }
        }
    }

    /** The leader has said who is in sync: they have fetched everything. */
    void inSync(TopicPartition key, List<Integer> isr) {
        Partition is = partitions.computeIfAbsent(key, _ -> new Partition());
        isr.forEach(node -> is.has.put(node, is.committed));
    }

    /** @param unclean partitions for which somebody has accepted a loss */
    void changed(MetadataImage before, MetadataImage after, Set<TopicPartition> unclean) {
        for (TopicImage topic : after.topics()) {
            List<PartitionImage> old =
                    before.topic(topic.id()).map(TopicImage::partitions).orElse(List.of());
            for (PartitionImage partition : topic.partitions()) {
                if (partition.partition() < old.size() && !partition.equals(old.get(partition.partition()))) {
                    changed(topic, old.get(partition.partition()), partition, unclean);
                }
            }
        }
    }

    private void changed(TopicImage topic, PartitionImage old, PartitionImage partition, Set<TopicPartition> unclean) {
        Partition is = of(topic, partition);
        if (partition.leader() >= 0 && partition.leaderEpoch() > old.leaderEpoch()) {
            int has = is.has(partition.leader());
            if (has < is.committed && unclean.contains(new TopicPartition(topic.id(), partition.partition()))) {
                is.committed = has;
                is.has.replaceAll((_, had) -> Math.min(had, has));
            }
            assertThat(topic.name() + " " + old + " -> " + partition + " by " + is.has, has, is(is.committed));
        }
        is.has.keySet().retainAll(partition.replicas());
    }
}
