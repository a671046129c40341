package io.jofka.node.backup.save;

import io.jofka.api.fault.Fault;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueSchedules;
import io.jofka.node.queues.coordinator.QueueStates;
import io.jofka.node.records.idempotency.IdempotencyConfig;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.transactions.coordinator.MarkerHolds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Takes the <em>cut</em> of a backup: an end offset for each partition, with a state of groups and queues that is not ahead of
 * these offsets. docs/internals/backups.md has the steps. Thread-safe; blocks, and throws problems.
 *
 * <p>Partitions cannot be read at one instant, so the markers of transactions are held back meanwhile. Otherwise:
 * <ol>
 *   <li>A transaction has records in the partitions A and B. The cut reads the end of A.
 *   <li>The transaction commits, and writes a marker to both.
 *   <li>The cut reads the end of B. The backup has the transaction's records of B, but not those of A.
 * </ol>
 */
public record Cuts(BackupContext cluster, MarkerHolds holds) {
    private static final int THREADS = 16;
    private static final int PARTITIONS_AT_ONCE = 1_000;
    private static final int FIRST_HOLD_MS = 250;
    private static final int MAX_HOLD_MS = 4_000;

    /** @param remote from before the offsets were read */
    public record Part(
            TopicImage topic,
            TopicPartition id,
            PartitionOffsets offsets,
            long localBytes,
            long localStart,
            Optional<RemoteLog> remote) {
        String name() {
            return topic.name() + "-" + id.partition();
        }

        private Part stableAtEndOf(Part earlier) {
            long stable = Math.max(offsets.logStartOffset(), earlier.offsets.highWatermark());
            return new Part(
                    topic,
                    id,
                    new PartitionOffsets(
                            offsets.logStartOffset(),
                            stable,
                            offsets.highWatermark(),
                            offsets.logEndOffset(),
                            offsets.leaderEpoch()),
                    localBytes,
                    localStart,
                    remote);
        }
    }

    /** @param image from after the offsets were read, so it has the schema of every record */
    record Cut(
            long timeMs,
            MetadataImage image,
            List<Part> parts,
            List<SavedProgress> groups,
            List<SavedProgress> queues,
            Omissions omissions) {}

    /** Fails unless everything can be read. */
    private Cut take(Predicate<TopicImage> selection, int timeoutMs) {
        AtomicInteger holdMs = new AtomicInteger(FIRST_HOLD_MS);
        return cluster.withRetries(timeoutMs, () -> attempt(selection, holdMs, new Omissions(false)));
    }

    /** Waits a while for everything, and then leaves out what cannot be read. */
    Cut takeWhatIsReadable(Predicate<TopicImage> selection, int patienceMs) {
        try {
            return take(selection, patienceMs);
        } catch (ProblemException incomplete) {
            AtomicInteger holdMs = new AtomicInteger(MAX_HOLD_MS);
            return cluster.withRetries(BackupContext.TIMEOUT_MS, () -> attempt(selection, holdMs, new Omissions(true)));
        }
    }

    private Cut attempt(Predicate<TopicImage> selection, AtomicInteger holdMs, Omissions omitted) {
        long timeMs = cluster.wallMs();
        MetadataImage before = cluster.latestImage();
        // programs without transactions keep their positions in compacted topics, which must not be ahead of the others
        Map<TopicPartition, TopicImage> topics = readablePartitions(
                omitted,
                BackupContext.topics(before).stream()
                        .filter(selection)
                        .sorted(Comparator.comparing(
                                topic -> !cluster.settings(topic).compact())));
        Map<TopicPartition, TopicImage> keys =
                readablePartitions(omitted, before.topic(IdempotencyConfig.TOPIC).filter(selection).stream());
        List<SavedProgress> queues = queues(before, topics.keySet(), omitted);
        Map<String, List<SavedProgress>> groups = new TreeMap<>();
        List<Part> settledKeys = ends(before, keys);
        List<Part> parts;
        Set<String> saved = queues.stream().map(SavedProgress::getName).collect(Collectors.toSet());
        try (HeldSchedules schedules = new HeldSchedules(cluster.queues())) {
            QueueBackups.in(before).stream()
                    .filter(queue -> saved.contains(queue.name()) && QueueSchedules.mayExist(queue.definition()))
                    .forEach(queue -> omitted.read(omitted.queues, queue.name(), () -> schedules.hold(queue)));
            parts = readEndsAndOffsets(
                    before, topics, groups, holdMs.getAndUpdate(ms -> Math.min(MAX_HOLD_MS, 2 * ms)), omitted);
            schedules.release();
            queues = queues.stream().map(schedules::addTo).toList();
        }
        List<Part> begunKeys = ends(before, keys);
        GroupStarts starts = new GroupStarts(cluster, parts);
        List<List<SavedProgress>> positions = omitted.read(
                        omitted.shared,
                        Omissions.Shared.GROUPS,
                        () -> cluster.inParallel(
                                THREADS, groups.entrySet(), group -> starts.addTo(group.getKey(), group.getValue())))
                .orElse(List.of());
        MetadataImage after = cluster.latestImage();
        if (!layout(before, selection).equals(layout(after, selection))) {
            throw new ProblemException(
                    Fault.LEADER_NOT_AVAILABLE, "Topics, queues or leaders keep changing while the cut is read.");
        }
        return new Cut(
                timeMs,
                after,
                Stream.concat(
                                parts.stream(),
                                IntStream.range(0, keys.size())
                                        .mapToObj(i -> begunKeys.get(i).stableAtEndOf(settledKeys.get(i))))
                        .toList(),
                positions.stream().flatMap(List::stream).toList(),
                queues,
                omitted);
    }

    /** @param groups receives the offsets */
    private List<Part> readEndsAndOffsets(
            MetadataImage before,
            Map<TopicPartition, TopicImage> topics,
            Map<String, List<SavedProgress>> groups,
            int holdMs,
            Omissions omitted) {
        Consumer<Supplier<Collection<String>>> readGroups = names -> {
            var _ = omitted.read(omitted.shared, Omissions.Shared.GROUPS, () -> {
                readOffsets(names.get(), topics, groups);
                return groups;
            });
        };
        Set<String> joined = new HashSet<>();
        Runnable readAllGroups = () -> readGroups.accept(() -> {
            List<GroupResponse.Listed> all =
                    new GroupCalls(cluster.groups()).list(new GroupRequest.ListGroups(Set.of(), Set.of()));
            all.stream().filter(group -> !group.protocolType().isEmpty()).forEach(group -> joined.add(group.group()));
            return all.stream().map(GroupResponse.Listed::group).toList();
        });
        List<Part> ends = omitted.read(
                        omitted.shared,
                        Omissions.Shared.TRANSACTIONS,
                        () -> holds.readWhileHeld(before, holdMs, readAllGroups, changed -> {
                            readGroups.accept(() -> changed);
                            return ends(before, topics);
                        }))
                .orElseGet(() -> {
                    readAllGroups.run();
                    return ends(before, topics);
                });
        groups.replaceAll((group, offsets) -> offsets.stream()
                .map(one ->
                        one.toBuilder().setHadMembers(joined.contains(group)).build())
                .toList());
        return ends;
    }

    private Map<TopicPartition, TopicImage> readablePartitions(Omissions omitted, Stream<TopicImage> topics) {
        Map<TopicPartition, TopicImage> all = new LinkedHashMap<>();
        topics.forEach(topic ->
                topic.partitions().forEach(one -> all.put(new TopicPartition(topic.id(), one.partition()), topic)));
        var _ = cluster.inParallel(
                THREADS,
                all.entrySet(),
                one -> omitted.check(
                        one.getValue(), one.getKey(), () -> whyEndIsUnknown(one.getValue(), one.getKey())));
        all.keySet().removeAll(omitted.partitions.keySet());
        return all;
    }

    private static List<Object> layout(ClusterImage image, Predicate<TopicImage> selection) {
        List<Object> layout = new ArrayList<>(QueueBackups.in(image));
        image.topics().stream()
                .filter(topic -> (topic.internal() && !topic.name().equals(IdempotencyConfig.TOPIC))
                        ? topic.name().equals(TransactionMarkers.COORDINATOR_TOPIC)
                        : selection.test(topic))
                .forEach(topic -> layout.add(List.of(
                        topic.id(),
                        TierTables.activation(image, topic.id()),
                        topic.partitions().stream()
                                .map(PartitionImage::leaderEpoch)
                                .toList())));
        return layout;
    }

    /** Empty if the leader knows its high watermark, which a new leader does not at first. */
    private Optional<String> whyEndIsUnknown(TopicImage topic, TopicPartition id) {
        PartitionImage partition = topic.partitions().get(id.partition());
        if (partition.leader() < 0) {
            return Optional.of("It has no leader.");
        }
        return cluster.platform().partitions().offsets().offsets(id, partition.leaderEpoch())
                        instanceof Outcome.Rejected<PartitionOffsets> rejected
                ? Optional.of(rejected.detail())
                : Optional.empty();
    }

    private List<Part> ends(ClusterImage image, Map<TopicPartition, TopicImage> topics) {
        Map<UUID, Boolean> isCompacted = new HashMap<>();
        Map<Boolean, List<TopicPartition>> rounds = new LinkedHashMap<>();
        topics.forEach((id, topic) -> rounds.computeIfAbsent(
                        isCompacted.computeIfAbsent(
                                topic.id(), _ -> cluster.settings(topic).compact()),
                        _ -> new ArrayList<>())
                .add(id));
        List<Part> parts = new ArrayList<>();
        rounds.values().stream()
                .flatMap(round -> round.stream().gather(Gatherers.windowFixed(PARTITIONS_AT_ONCE)))
                .forEach(some -> {
                    var responses = cluster.platform()
                            .partitions()
                            .replicas()
                            .describeLeaders(some)
                            .iterator();
                    for (TopicPartition id : some) {
                        TopicImage topic = Objects.requireNonNull(topics.get(id));
                        var led = responses
                                .next()
                                .filter(one -> one.offlineReason().isEmpty())
                                .orElseThrow(() -> unreadable(topic, id, "Its leader does not answer."));
                        parts.add(new Part(
                                topic,
                                id,
                                led.offsets(),
                                led.sizeBytes(),
                                led.localStartOffset(),
                                TierTables.log(image, id)));
                    }
                });
        return parts;
    }

    static ProblemException unreadable(TopicImage topic, TopicPartition id, String why) {
        return new ProblemException(
                Fault.LEADER_NOT_AVAILABLE,
                "Partition " + topic.name() + "-" + id.partition() + " cannot be read: " + why);
    }

    private void readOffsets(
            Collection<String> groups, Map<TopicPartition, TopicImage> topics, Map<String, List<SavedProgress>> into) {
        GroupCalls calls = new GroupCalls(cluster.groups());
        cluster.inParallel(
                        THREADS,
                        groups,
                        group -> Map.entry(
                                group,
                                calls.ask(
                                        new GroupRequest.FetchOffsets(group, Optional.empty(), -1, Optional.empty()))))
                .forEach(group -> into.put(
                        group.getKey(),
                        group.getValue().positions().stream()
                                .map(GroupResponse.CommittedOffset::offset)
                                .flatMap(one -> Stream.ofNullable(topics.get(one.partition()))
                                        .map(topic -> progress(group.getKey(), topic, one.partition(), one.offset())
                                                .setMetadata(one.metadata())
                                                .build()))
                                .toList()));
    }

    private List<SavedProgress> queues(ClusterImage image, Set<TopicPartition> selected, Omissions omitted) {
        List<Map.Entry<QueueRef, TopicPartition>> all = QueueBackups.in(image).stream()
                .flatMap(queue -> queue.topics().stream()
                        .flatMap(name -> image.topic(name).stream())
                        .flatMap(topic ->
                                topic.partitions().stream().map(one -> new TopicPartition(topic.id(), one.partition())))
                        .filter(selected::contains)
                        .map(id -> Map.entry(queue, id)))
                .toList();
        return cluster
                .inParallel(
                        THREADS,
                        all,
                        one -> omitted.read(
                                omitted.queues, one.getKey().name(), () -> queue(image, one.getKey(), one.getValue())))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private SavedProgress queue(ClusterImage image, QueueRef queue, TopicPartition id) {
        try {
            QueueStates.Progress saved = cluster.queues().save(queue, id);
            return progress(queue.name(), image.topic(id.topicId()).orElseThrow(), id, saved.position())
                    .addAllOpen(saved.open())
                    .build();
        } catch (ProblemException e) {
            // also if it was deleted or changed meanwhile
            throw new ProblemException(
                    Fault.COORDINATOR_NOT_AVAILABLE,
                    "A queue cannot be read: " + e.problem().detail());
        }
    }

    public static SavedProgress.Builder progress(String name, TopicImage topic, TopicPartition id, long offset) {
        return SavedProgress.newBuilder()
                .setName(name)
                .setTopic(topic.name())
                .setPartition(id.partition())
                .setOffset(offset);
    }
}
