package io.jofka.node.live.metrics;

import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.broker.ReplicaDescriptions.LeaderDescription;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.groups.message.GroupPartitions;
import io.jofka.node.groups.message.GroupRequest.DescribeGroup;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.CommittedOffset;
import io.jofka.node.groups.message.GroupResponse.Listed;
import io.jofka.node.groups.message.GroupResponse.Listing;
import io.jofka.node.groups.message.GroupResponse.Offsets;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.LastTopics;
import io.jofka.node.live.proto.GroupLag;
import io.jofka.node.live.proto.NodeStats;
import io.jofka.node.live.proto.TopicGroups;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.records.read.RecordTimes;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;

/**
 * Measures the lag of the groups that this node coordinates. Called by one thread, which waits for the coordinators on
 * this node and, once for all groups together, for the leaders of the partitions that they read.
 */
public final class LagMeter {
    /** Maximum number of groups to measure; groups without members are left out first. */
    static final int MAX_GROUPS = 2_000;

    private static final int TIMEOUT_MS = 2_000;
    /** Partitions per request to the leaders. */
    private static final int PARTITIONS_PER_REQUEST = 5_000;

    /** Lags that are kept for each scrape. */
    private static final int MAX_LARGEST = 1_000;

    /** Limits the reads of one measurement, and the results that are kept. */
    private static final int MAX_NEW_MARKER_CHECKS = 200;

    private static final int MAX_MARKER_CHECKS = 10_000;
    private static final long UNKNOWN = -1;

    private final int self;
    private final ReplicaDescriptions replicas;
    private final ConsumerGroups groups;
    private final Predicate<Unread> hasOnlyMarkers;
    /** What the last measurement has found out about short lags. */
    private Map<Unread, Boolean> markerChecks = Map.of();

    private volatile List<TopicLag> largest = List.of();

    /** The offsets of a partition that a group has not committed. */
    public record Unread(TopicPartition partition, long first, long end) {
        public boolean hasOnlyMarkers(FetchService log) {
            return new RecordTimes(log).hasOnlyMarkers(partition, first, end);
        }
    }

    /** @param hasOnlyMarkers may read the log */
    public LagMeter(int self, ReplicaDescriptions replicas, ConsumerGroups groups, Predicate<Unread> hasOnlyMarkers) {
        this.hasOnlyMarkers = hasOnlyMarkers;
        this.self = self;
        this.replicas = replicas;
        this.groups = groups;
    }

    /** The largest lags of the last measurement, largest first. May be called by any thread. */
    public List<TopicLag> largest() {
        return largest;
    }

    public void measure(ClusterImage image, NodeStats.Builder stats) throws InterruptedException {
        int shards = countLedShards(image);
        Optional<Listing> listing = shards == 0
                ? Optional.empty()
                : response(groups.listHere(new ListGroups(Set.of(), Set.of()), TIMEOUT_MS));
        if (listing.isEmpty()) {
            largest = List.of();
            return;
        }
        List<String> names = listing.get().groups().stream()
                .sorted(Comparator.comparing((Listed group) -> group.state() == GroupState.EMPTY))
                .limit(MAX_GROUPS)
                .map(Listed::group)
                .toList();
        Map<String, Map<TopicPartition, Long>> committed = committed(image, names);
        boolean complete = committed.size() == listing.get().groups().size();
        Map<TopicPartition, PartitionOffsets> ends = fetchEndOffsets(committed);
        skipMarkers(committed.values(), ends);
        Map<UUID, TopicGroups.Builder> readers = new HashMap<>();
        List<TopicLag> all = new ArrayList<>();
        committed.forEach((group, offsets) -> {
            Map<UUID, Long> lags = lags(image, offsets, ends);
            lags.forEach((topic, lag) -> image.topic(topic)
                    .filter(_ -> lag != UNKNOWN)
                    .ifPresent(of -> all.add(new TopicLag(group, of.name(), lag))));
            lags.forEach((topic, lag) -> add(readers.computeIfAbsent(topic, LagMeter::newTopicGroups), group, lag));
            if (!lags.isEmpty() && !lags.containsValue(UNKNOWN)) {
                long sum = lags.values().stream().mapToLong(Long::longValue).sum();
                stats.addGroups(GroupLag.newBuilder().setGroup(group).setLag(sum));
            }
        });
        largest = all.stream()
                .sorted(Comparator.comparingLong(TopicLag::lag).reversed())
                .limit(MAX_LARGEST)
                .toList();
        readers.values().forEach(stats::addTopicGroups);
        stats.setShards(complete ? shards : 0);
    }

    /** Moves the offsets to the end where only transaction markers follow, since many clients never commit past these. */
    private void skipMarkers(
            Collection<Map<TopicPartition, Long>> committed, Map<TopicPartition, PartitionOffsets> ends) {
        Map<Unread, Boolean> checks = new HashMap<>();
        int readsLeft = MAX_NEW_MARKER_CHECKS;
        for (Map<TopicPartition, Long> offsets : committed) {
            for (Map.Entry<TopicPartition, Long> offset : offsets.entrySet()) {
                Unread unread = new Unread(
                        offset.getKey(),
                        offset.getValue(),
                        ends.getOrDefault(offset.getKey(), PartitionOffsets.UNKNOWN)
                                .highWatermark());
                boolean isShort = unread.first >= 0
                        && unread.first < unread.end
                        && unread.end - unread.first <= RecordTimes.MAX_MARKERS;
                Boolean known = markerChecks.get(unread);
                if (isShort
                        && checks.size() < MAX_MARKER_CHECKS
                        && (known != null || readsLeft-- > 0)
                        && checks.computeIfAbsent(unread, _ -> known != null ? known : hasOnlyMarkers.test(unread))) {
                    offset.setValue(unread.end);
                }
            }
        }
        markerChecks = checks;
    }

    private int countLedShards(ClusterImage image) {
        return image.topic(CoordinatorConfig.TOPIC)
                .map(topic -> (int) topic.partitions().stream()
                        .filter(partition -> partition.leader() == self)
                        .count())
                .orElse(0);
    }

    private static <A extends GroupResponse> Optional<A> response(CompletableFuture<Outcome<A>> request)
            throws InterruptedException {
        try {
            return request.get() instanceof Outcome.Ok<A>(A response) ? Optional.of(response) : Optional.empty();
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a coordinator must answer with an outcome", bug.getCause());
        }
    }

    /** The committed offset, or {@link #UNKNOWN}, of each partition of their topics, for all groups whose coordinator answers. */
    private Map<String, Map<TopicPartition, Long>> committed(ClusterImage image, List<String> names)
            throws InterruptedException {
        Map<String, CompletableFuture<Outcome<Offsets>>> requests = new LinkedHashMap<>();
        names.forEach(name -> requests.put(
                name, groups.ask(new FetchOffsets(name, Optional.empty(), -1, Optional.empty()), TIMEOUT_MS)));
        Map<String, CompletableFuture<Outcome<GroupResponse.Description>>> descriptions = new HashMap<>();
        names.forEach(name -> descriptions.put(name, groups.ask(new DescribeGroup(name), TIMEOUT_MS)));
        Map<String, Map<TopicPartition, Long>> committed = new HashMap<>();
        for (Map.Entry<String, CompletableFuture<Outcome<Offsets>>> one : requests.entrySet()) {
            Optional<Offsets> response = response(one.getValue());
            Optional<GroupResponse.Description> group =
                    response(Objects.requireNonNull(descriptions.get(one.getKey())));
            if (response.isPresent() && group.isPresent()) {
                Map<TopicPartition, Long> offsets = new HashMap<>();
                for (CommittedOffset offset : response.get().positions()) {
                    TopicPartition partition = offset.offset().partition();
                    if (image.topic(partition.topicId()).isPresent()) {
                        offsets.put(partition, offset.offset().offset());
                    }
                }
                List<String> lastTopics = group.get().members().isEmpty()
                        ? response(groups.ask(LastTopics.request(one.getKey()), TIMEOUT_MS))
                                .map(LastTopics::of)
                                .orElse(List.of())
                        : List.of();
                GroupPartitions.of(image, group.get().members(), lastTopics, offsets.keySet())
                        .forEach(partition -> offsets.putIfAbsent(partition, UNKNOWN));
                committed.put(one.getKey(), offsets);
            }
        }
        return committed;
    }

    private Map<TopicPartition, PartitionOffsets> fetchEndOffsets(Map<String, Map<TopicPartition, Long>> committed) {
        List<TopicPartition> partitions = PartitionSet.of(committed.values().stream()
                        .flatMap(offsets -> offsets.keySet().stream())
                        .distinct()
                        .toList())
                .toList();
        Map<TopicPartition, PartitionOffsets> ends = new HashMap<>();
        for (int from = 0; from < partitions.size(); from += PARTITIONS_PER_REQUEST) {
            List<TopicPartition> some =
                    partitions.subList(from, Math.min(partitions.size(), from + PARTITIONS_PER_REQUEST));
            List<Optional<LeaderDescription>> led = replicas.describeLeaders(some);
            for (int i = 0; i < led.size(); i++) {
                TopicPartition partition = some.get(i);
                led.get(i).ifPresent(found -> ends.put(partition, found.offsets()));
            }
        }
        return ends;
    }

    /** Lag by topic; unknown if the end of one of its partitions is unknown. */
    private static Map<UUID, Long> lags(
            ClusterImage image, Map<TopicPartition, Long> committed, Map<TopicPartition, PartitionOffsets> ends) {
        Map<UUID, Long> lags = new HashMap<>();
        committed.forEach((partition, offset) -> {
            PartitionOffsets log = ends.getOrDefault(partition, PartitionOffsets.UNKNOWN);
            long end = log.highWatermark();
            long lag = end < 0
                    ? UNKNOWN
                    : OffsetGaps.used(image, partition, offset == UNKNOWN ? log.logStartOffset() : offset, end);
            lags.merge(partition.topicId(), lag, (one, other) -> one < 0 || other < 0 ? UNKNOWN : one + other);
        });
        return lags;
    }

    private static TopicGroups.Builder newTopicGroups(UUID topic) {
        return TopicGroups.newBuilder()
                .setTopicHigh(topic.getMostSignificantBits())
                .setTopicLow(topic.getLeastSignificantBits());
    }

    private static void add(TopicGroups.Builder readers, String group, long lag) {
        boolean first = readers.getGroups() == 0;
        readers.setGroups(readers.getGroups() + 1);
        if (lag < 0) {
            readers.clearLag();
        } else if (first || (readers.hasLag() && lag > readers.getLag())) {
            readers.setLag(lag).setGroup(group);
        }
    }
}
