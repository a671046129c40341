package io.jofka.node.balance;

import io.jofka.node.broker.ReplicaDescriptions.Follower;
import io.jofka.node.broker.ReplicaDescriptions.Led;
import io.jofka.node.broker.ReplicaDescriptions.LogDirectory;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.server.Platform;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Gives the balancer the services of a running node. */
record PlatformCluster(Platform platform, int maxDiskPercent) implements BalancedCluster {
    private static final int COMMAND_MS = 10_000;

    @Override
    public List<Outcome<List<Integer>>> submit(List<Move> moves) {
        return platform.metadata()
                .cluster()
                .movePlanned(new MoveReplicas(moves, MoveReplicas.Origin.AUTOMATIC), COMMAND_MS)
                .join()
                .outcomes();
    }

    @Override
    public Set<Integer> fullBrokers(ClusterImage image) {
        var asked = image.nodes().stream()
                .filter(NodeImage::isUsable)
                .map(NodeImage::id)
                .collect(Collectors.toMap(id -> id, platform.partitions().replicas()::directories));
        asked.values()
                .removeIf(answer -> answer.join().orElse(List.of()).stream().noneMatch(this::isFull));
        return asked.keySet();
    }

    private boolean isFull(LogDirectory directory) {
        return !directory.online()
                || (directory.usableBytes() >= 0
                        && 100.0 * directory.usableBytes() < (100.0 - maxDiskPercent) * directory.totalBytes());
    }

    @Override
    public Map<TopicPartition, Long> progress(Map<TopicPartition, PartitionImage> moving) {
        Iterator<Optional<Led>> answers = platform.partitions()
                .replicas()
                .led(List.copyOf(moving.keySet()))
                .iterator();
        Map<TopicPartition, Long> progress = new HashMap<>();
        moving.forEach((id, partition) -> answers.next().ifPresent(led -> progress.put(id, copied(partition, led))));
        return progress;
    }

    private static long copied(PartitionImage partition, Led led) {
        return led.followers().stream()
                .filter(follower -> partition.adding().contains(follower.node())
                        && !partition.isr().contains(follower.node()))
                .mapToLong(Follower::endOffset)
                .sum();
    }
}
