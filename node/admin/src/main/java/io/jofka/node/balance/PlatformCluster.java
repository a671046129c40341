package io.jofka.node.balance;

import io.jofka.node.broker.ReplicaDescriptions.Follower;
import io.jofka.node.broker.ReplicaDescriptions.LeaderDescription;
import io.jofka.node.broker.ReplicaDescriptions.LogDirectory;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.Platform;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Gives the balancer the services of a running node. */
record PlatformCluster(Platform platform, Extensions extensions, int maxDiskPercent) implements BalancedCluster {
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
    public Map<Integer, Long> freeBytes(ClusterImage image) {
        Map<Integer, Long> free = new HashMap<>();
        askUsable(image, platform.partitions().replicas()::directories)
                .forEach((node, response) -> response.join()
                        .orElse(List.of())
                        .forEach(directory -> free.merge(node, freeBytes(directory), Math::min)));
        return free;
    }

    private long freeBytes(LogDirectory directory) {
        if (!directory.online()) {
            return -1;
        }
        // some file systems do not tell their size
        return directory.usableBytes() < 0
                ? Long.MAX_VALUE
                : directory.usableBytes() - directory.totalBytes() / 100 * (100 - maxDiskPercent);
    }

    private static <T> Map<Integer, CompletableFuture<T>> askUsable(
            ClusterImage image, Function<Integer, CompletableFuture<T>> question) {
        return image.nodes().stream()
                .filter(NodeImage::isUsable)
                .map(NodeImage::id)
                .collect(Collectors.toMap(id -> id, question));
    }

    @Override
    public Set<Integer> brokersWithoutStore(ClusterImage image) {
        if (TierTables.keys(image, TierTables.TOPIC).isEmpty()) {
            return Set.of();
        }
        var asked = askUsable(image, extensions::isStoreReady);
        asked.values().removeIf(CompletableFuture::join);
        return asked.keySet();
    }

    @Override
    public Map<TopicPartition, Long> sizes(List<TopicPartition> partitions) {
        Iterator<Optional<LeaderDescription>> responses =
                platform.partitions().replicas().describeLeaders(partitions).iterator();
        Map<TopicPartition, Long> sizes = new HashMap<>();
        partitions.forEach(id -> responses.next().ifPresent(led -> sizes.put(id, led.sizeBytes())));
        return sizes;
    }

    @Override
    public Map<TopicPartition, Long> progress(Map<TopicPartition, PartitionImage> moving) {
        Iterator<Optional<LeaderDescription>> responses = platform.partitions()
                .replicas()
                .describeLeaders(List.copyOf(moving.keySet()))
                .iterator();
        Map<TopicPartition, Long> progress = new HashMap<>();
        moving.forEach((id, partition) -> responses.next().ifPresent(led -> progress.put(id, copied(partition, led))));
        return progress;
    }

    private static long copied(PartitionImage partition, LeaderDescription led) {
        return led.followers().stream()
                .filter(follower -> partition.adding().contains(follower.node())
                        && !partition.isr().contains(follower.node()))
                .mapToLong(Follower::endOffset)
                .sum();
    }
}
