package io.jofka.node.balance;

import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToLongBiFunction;

/** The limit of a node that has no throttle: it applies while the node receives an automatic move. Called with each image in turn. */
public final class MoveRate implements ToLongBiFunction<ClusterImage, ClusterImage> {
    private final int self;
    private final BalanceConfig config;
    private final Set<UUID> arriving = new HashSet<>();

    /** Outlasts a change of the mode: turning the balancer off must not speed up its moves. */
    private boolean limited;

    public MoveRate(int self, BalanceConfig config) {
        this.self = self;
        this.config = config;
    }

    @Override
    public long applyAsLong(ClusterImage before, ClusterImage after) {
        after.changedTopics(before)
                .ifPresentOrElse(arriving::addAll, () -> after.topics().forEach(topic -> arriving.add(topic.id())));
        arriving.removeIf(
                id -> after.topic(id).filter(topic -> arrives(after, topic)).isEmpty());
        limited = !arriving.isEmpty()
                && (limited || BalanceState.mode(after, config.mode()).equals(BalanceState.AUTO));
        return limited ? config.bytesPerSecond() : Long.MAX_VALUE;
    }

    private boolean arrives(ClusterImage image, TopicImage topic) {
        return topic.partitions().stream()
                .anyMatch(partition ->
                        partition.adding().contains(self) && MoveMonitor.isAutomatic(image, topic.id(), partition));
    }
}
