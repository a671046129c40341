package io.jofka.node.queues.coordinator;

import io.jofka.node.common.Network;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Hold;
import io.jofka.node.queues.proto.Holds;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Source;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Tells the retention and compaction of this node which records queues still need. It collects the committed holds from all coordinators,
 * and keeps everything for a queue whose hold it does not know. Thread-safe.
 */
public final class RecordHolds implements AutoCloseable {
    private static final Network.Call CALL = new Network.Call("QUEUE_HOLDS", Network.Lane.BULK);
    private static final int POLL_MS = 2_500;

    private record Known(long revision, Map<TopicPartition, Long> offsets) {}

    /** The queues that hold each topic, as of one index of the metadata. */
    private record Readers(long index, Map<String, List<QueueRef>> byTopic) {}

    private final Platform platform;
    private final QueueCatalog catalog;
    private final ToIntFunction<String> coordinators;
    private final Map<String, Hold> reported = new ConcurrentHashMap<>();
    private final PeriodicThread polls = new PeriodicThread("jofka-queue-holds", this::poll);
    private volatile Map<Long, Known> known = Map.of();
    private volatile Readers readers = new Readers(-1, Map.of());

    RecordHolds(Platform platform, QueueCatalog catalog, ToIntFunction<String> coordinators) {
        this.platform = platform;
        this.catalog = catalog;
        this.coordinators = coordinators;
    }

    void serve() {
        platform.net()
                .serve(
                        CALL,
                        (_, _) -> CompletableFuture.completedFuture(localHolds().toByteArray()));
    }

    void start() {
        polls.start();
    }

    /** Stores the hold of a queue and returns its previous hold. */
    Optional<Hold> report(String queue, Hold hold) {
        return Optional.ofNullable(reported.put(queue, hold));
    }

    void retain(Predicate<String> isHere) {
        reported.keySet().removeIf(isHere.negate());
    }

    private Holds localHolds() {
        return Holds.newBuilder().addAllHolds(List.copyOf(reported.values())).build();
    }

    private long poll() {
        Map<Long, Known> next = new HashMap<>();
        catalog.all().stream()
                .collect(Collectors.groupingBy(
                        queue -> coordinators.applyAsInt(queue.name()),
                        Collectors.mapping(queue -> queue.definition().getId(), Collectors.toSet())))
                .forEach((node, ids) -> fetchHolds(node).getHoldsList().stream()
                        .filter(hold -> ids.contains(hold.getQueue()))
                        .forEach(hold -> next.put(
                                hold.getQueue(),
                                new Known(
                                        hold.getRevision(),
                                        hold.getFromList().stream()
                                                .collect(Collectors.toMap(
                                                        from -> Ids.of(from.getPartition()), Offset::getOffset))))));
        known = next;
        return POLL_MS;
    }

    private Holds fetchHolds(int node) {
        if (node < 0) {
            return Holds.getDefaultInstance();
        }
        return node == platform.nodeId()
                ? localHolds()
                : platform.net()
                        .call(node, CALL, new byte[0], POLL_MS)
                        .thenApply(bytes -> QueueKind.parse(Holds.parser(), bytes))
                        .exceptionally(_ -> Holds.getDefaultInstance())
                        .join();
    }

    /** {@link Long#MAX_VALUE} if no queue holds the partition. Never blocks. */
    public long heldFrom(TopicPartition partition) {
        ClusterImage image = platform.images().current();
        long from = Long.MAX_VALUE;
        for (QueueRef queue : readers(image)
                .getOrDefault(
                        image.topic(partition.topicId()).map(TopicImage::name).orElse(""), List.of())) {
            Known hold = known.get(queue.definition().getId());
            long since = queue.definition().getSourcesList().stream()
                    .mapToLong(Source::getSince)
                    .max()
                    .orElse(0);
            from = Math.min(
                    from,
                    hold != null && hold.revision() >= since ? hold.offsets().getOrDefault(partition, 0L) : 0);
        }
        return from;
    }

    public boolean isHeld(String topic) {
        return readers(platform.images().current()).containsKey(topic);
    }

    private Map<String, List<QueueRef>> readers(ClusterImage image) {
        Readers last = readers;
        if (last.index() != image.index()) {
            Map<String, List<QueueRef>> byTopic = new HashMap<>();
            catalog.all().stream()
                    .filter(catalog::holdsRecords)
                    .forEach(queue -> queue.topics()
                            .forEach(topic -> byTopic.computeIfAbsent(topic, _ -> new ArrayList<>())
                                    .add(queue)));
            last = new Readers(image.index(), byTopic);
            readers = last;
        }
        return last.byTopic();
    }

    @Override
    public void close() {
        polls.close();
    }
}
