package io.jofka.node.balance;

import io.jofka.node.common.EventSink;
import io.jofka.node.common.Meters;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/** Cancels automatic moves that are no longer needed, fill a disk or make no progress. Confined to the balancer's thread. */
final class MoveMonitor {
    static final long STALL_MS = 600_000;
    private static final long CHECK_MS = 10_000;
    private static final System.Logger LOGGER = System.getLogger(MoveMonitor.class.getName());

    /** @param replacing whether the nodes that it leaves were offline when the move was first seen */
    private record Watched(List<Integer> adding, boolean replacing, long progress, long sinceMs) {}

    private final BalancedCluster cluster;
    private final EventSink events;
    private final LongAdder cancelled;
    private final Map<TopicPartition, Watched> watched = new LinkedHashMap<>();
    private final Map<Integer, Long> stalledMs = new TreeMap<>();
    private long checkedMs;

    MoveMonitor(NodeContext node, BalancedCluster cluster) {
        this.cluster = cluster;
        this.events = node.events();
        this.cancelled =
                Meters.counter(node.metrics(), "jofka.balance.moves.cancelled", "Moves that the balancer cancelled");
    }

    /** Whether an ongoing move is the balancer's to manage: neither a manual one, nor part of a decommissioning. */
    static boolean isAutomatic(ClusterImage image, UUID topic, PartitionImage partition) {
        return !anyNode(image, partition.removing(), NodeImage::decommissioning)
                && !BalanceState.pins(image, topic).get(partition.partition());
    }

    private static boolean anyNode(ClusterImage image, List<Integer> ids, Predicate<NodeImage> test) {
        return ids.stream().anyMatch(id -> image.node(id).filter(test).isPresent());
    }

    /** Returns the target nodes of recently stalled moves. Without a backoff, the next plan would repeat those moves. */
    Set<Integer> nodesInBackoff(long nowMs) {
        stalledMs.values().removeIf(atMs -> nowMs - atMs >= STALL_MS);
        return stalledMs.keySet();
    }

    void clear() {
        watched.clear();
    }

    void review(ClusterImage image, Map<TopicPartition, PartitionImage> moving, Set<Integer> full, long nowMs) {
        Map<TopicPartition, PartitionImage> own = new LinkedHashMap<>(moving);
        own.entrySet().removeIf(move -> !isAutomatic(image, move.getKey().topicId(), move.getValue()));
        watched.keySet().retainAll(own.keySet());
        boolean due = !watched.isEmpty() && nowMs - checkedMs >= CHECK_MS;
        Map<TopicPartition, Long> progress = due ? cluster.progress(own) : Map.of();
        checkedMs = due ? nowMs : checkedMs;
        own.forEach((id, partition) -> {
            Watched move = watched.get(id);
            if (move == null || !move.adding().equals(partition.adding())) {
                move = new Watched(
                        partition.adding(), anyNode(image, partition.removing(), NodeImage::fenced), -1, nowMs);
            }
            long copied = progress.getOrDefault(id, move.progress());
            if (copied != move.progress() || partition.leader() < 0) {
                move = new Watched(move.adding(), move.replacing(), copied, nowMs);
            }
            watched.put(id, move);
            List<Integer> behind = partition.adding().stream()
                    .filter(node -> !partition.isr().contains(node))
                    .toList();
            List<Integer> filled = behind.stream().filter(full::contains).toList();
            if (move.replacing()
                    && partition.isr().containsAll(partition.removing())
                    && !anyNode(image, partition.removing(), NodeImage::fenced)) {
                cancel(image, id, partition, "the replicas on " + partition.removing() + " are in sync again");
            } else if (!filled.isEmpty()) {
                filled.forEach(node -> stalledMs.put(node, nowMs));
                cancel(image, id, partition, "the disks of " + filled + " are too full");
            } else if (due && nowMs - move.sinceMs() >= STALL_MS) {
                behind.forEach(node -> stalledMs.put(node, nowMs));
                cancel(image, id, partition, "the replicas on " + behind + " copied nothing for ten minutes");
            }
        });
    }

    private void cancel(ClusterImage image, TopicPartition id, PartitionImage partition, String reason) {
        Move move = new Move(id, Optional.empty(), partition.partitionEpoch());
        if (cluster.submit(List.of(move)).getFirst() instanceof Outcome.Ok<?>) {
            String topic = image.topic(id.topicId()).orElseThrow().name();
            String message = "The move of " + topic + "-" + id.partition() + " was cancelled: " + reason;
            cancelled.increment();
            LOGGER.log(System.Logger.Level.INFO, message);
            events.publish(
                    "balance.cancelled",
                    message,
                    Map.of("topic", topic, "partition", id.partition(), "reason", reason));
        }
    }
}
