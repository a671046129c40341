package io.jofka.node.queues.coordinator;

import io.jofka.node.common.Network;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.links.proto.QueuesRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Hold;
import io.jofka.node.queues.proto.Holds;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Source;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Tells the retention and compaction of this node which records queues still need. It collects the committed holds from all coordinators,
 * and keeps everything for a queue whose hold it does not know. Thread-safe.
 */
public final class RecordHolds implements AutoCloseable {
    private static final Network.Call CALL = new Network.Call("QUEUE_HOLDS", Network.Lane.BULK);
    private static final Network.Call REOPEN = new Network.Call("QUEUE_REOPEN", Network.Lane.BULK);
    private static final int POLL_MS = 2_500;

    /** How long a node relies on a hold that it has fetched. */
    private static final long LEASE_NANOS = TimeUnit.MILLISECONDS.toNanos(3L * POLL_MS);

    private record Known(long fetchedNanos, long revision, Map<TopicPartition, Long> offsets) {}

    /** The queues that hold each topic, as of one index of the metadata. */
    private record Readers(long index, Map<String, List<QueueRef>> byTopic) {}

    private final Platform platform;
    private final QueueCatalog catalog;
    private final ToIntFunction<String> coordinators;
    private final Map<String, Hold> reported = new ConcurrentHashMap<>();
    private final PendingHolds pending;
    private final PeriodicThread polls = new PeriodicThread("jofka-queue-holds", this::poll);
    private volatile Map<Long, Known> known = Map.of();
    private volatile Readers readers = new Readers(-1, Map.of());

    RecordHolds(Platform platform, QueueCatalog catalog, ToIntFunction<String> coordinators) {
        this.platform = platform;
        this.catalog = catalog;
        this.coordinators = coordinators;
        this.pending = new PendingHolds(platform.clock().nanos());
    }

    void serve() {
        platform.net().serve(REOPEN, (_, request) -> {
            addPending(Ids.parse(Hold.parser(), request));
            return CompletableFuture.completedFuture(new byte[0]);
        });
        platform.net()
                .serve(
                        CALL,
                        (_, _) -> CompletableFuture.completedFuture(localHolds().toByteArray()));
    }

    void start() {
        polls.start();
    }

    /** Stores the hold of a queue and returns its previous hold. */
    synchronized Optional<Hold> report(String queue, Hold hold) {
        return Optional.ofNullable(reported.put(queue, pending.applyTo(hold)));
    }

    /**
     * Blocks until no broker deletes records from these offsets on, for long enough to reopen them. A broker that does not confirm this
     * learns it from the coordinator, or keeps everything, once its lease has ended.
     */
    public void holdForReopening(QueueRef queue, Collection<Offset> firsts) {
        ClusterImage image = platform.images().current();
        if (firsts.isEmpty() || !catalog.holdsRecords(queue)) {
            return;
        }
        Hold hold = Hold.newBuilder()
                .setQueue(queue.definition().getId())
                .addAllFrom(firsts)
                .build();
        addPending(hold);
        CompletableFuture.allOf(image.nodes().stream()
                        .filter(node -> node.broker() && !node.fenced() && node.id() != platform.nodeId())
                        .map(node -> platform.net()
                                .call(node.id(), REOPEN, hold.toByteArray(), POLL_MS)
                                .exceptionallyCompose(_ -> new CompletableFuture<byte[]>()
                                        .completeOnTimeout(new byte[0], LEASE_NANOS, TimeUnit.NANOSECONDS)))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    private synchronized void addPending(Hold hold) {
        hold.getFromList().forEach(pending::add);
        reported.replaceAll((_, one) -> one.getQueue() == hold.getQueue() ? pending.applyTo(one) : one);
    }

    void retain(Predicate<String> isHere) {
        reported.keySet().removeIf(isHere.negate());
    }

    private Holds localHolds() {
        return Holds.newBuilder().addAllHolds(List.copyOf(reported.values())).build();
    }

    private long poll() {
        long nowNanos = platform.clock().nanos();
        pending.expire(nowNanos);
        Map<Long, Known> next = new HashMap<>();
        catalog.all().stream()
                .collect(Collectors.groupingBy(
                        queue -> coordinators.applyAsInt(queue.name()),
                        Collectors.mapping(queue -> queue.definition().getId(), Collectors.toSet())))
                .forEach((node, ids) -> fetchHolds(node).getHoldsList().stream()
                        .filter(hold -> ids.contains(hold.getQueue()))
                        .forEach(hold ->
                                next.put(hold.getQueue(), new Known(nowNanos, hold.getRevision(), offsets(hold)))));
        known = next;
        return POLL_MS;
    }

    private static Map<TopicPartition, Long> offsets(Hold hold) {
        return hold.getFromList().stream()
                .collect(Collectors.toMap(from -> Ids.of(from.getPartition()), Offset::getOffset));
    }

    private Holds fetchHolds(int node) {
        if (node < 0) {
            return Holds.getDefaultInstance();
        }
        return node == platform.nodeId()
                ? localHolds()
                : platform.net()
                        .call(node, CALL, new byte[0], POLL_MS)
                        .thenApply(bytes -> Ids.parse(Holds.parser(), bytes))
                        .exceptionally(_ -> Holds.getDefaultInstance())
                        .join();
    }

    /** {@link Long#MAX_VALUE} if no queue holds the partition. Never blocks. */
    public long heldFrom(TopicPartition partition) {
        ClusterImage image = platform.images().current();
        long from = Long.MAX_VALUE;
        String topic = image.topic(partition.topicId()).map(TopicImage::name).orElse("");
        for (QueueRef queue : readers(image).getOrDefault(topic, List.of())) {
            Known hold = known.get(queue.definition().getId());
            long since = queue.definition().getSourcesList().stream()
                    .mapToLong(Source::getSince)
                    .max()
                    .orElse(0);
            if (hold == null
                    || isRehearsed(image, topic)
                    || hold.revision() < since
                    || platform.clock().nanos() - hold.fetchedNanos() > LEASE_NANOS) {
                return 0;
            }
            from = Math.min(
                    from, Math.min(pending.heldFrom(partition), hold.offsets().getOrDefault(partition, 0L)));
        }
        return from;
    }

    /** A failover can bring back the jobs that a rehearsal has finished. */
    private static boolean isRehearsed(ClusterImage image, String topic) {
        return LinkRows.standbyRow(image, topic)
                .filter(LinkedTopicRow::getIsRehearsal)
                .isPresent();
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
            dropReplaced(image, byTopic);
            last = new Readers(image.index(), byTopic);
            readers = last;
        }
        return last.byTopic();
    }

    /** A queue whose state a promotion will replace never moves on, so its hold would keep a copy from being compacted. */
    private static void dropReplaced(ClusterImage image, Map<String, List<QueueRef>> byTopic) {
        Map<String, Set<String>> byLink = new HashMap<>();
        byTopic.forEach((topic, queues) -> LinkRows.standbyRow(image, topic)
                .filter(row -> !row.getIsRehearsal())
                .map(row -> byLink.computeIfAbsent(
                        row.getLink(),
                        link -> Set.copyOf(LinkRows.queues(image, link)
                                .orElse(QueuesRow.getDefaultInstance())
                                .getNamesList())))
                .ifPresent(copied -> queues.removeIf(queue -> copied.contains(queue.name()))));
    }

    @Override
    public void close() {
        polls.close();
    }
}
