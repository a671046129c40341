package io.jofka.node.live.metrics;

import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.broker.ReplicaDescriptions.LeaderDescription;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.live.proto.TopicStats;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Measures the size and growth of the partitions that this node leads. Called by one thread. */
public final class TopicMeter {
    /** Maximum number of topics to report; no node has statistics for the others. */
    static final int MAX_TOPICS = 10_000;

    private final int self;
    private final ReplicaDescriptions replicas;
    private final Clock clock;
    private Map<TopicPartition, Long> ends = Map.of();
    private long lastNanos;

    public TopicMeter(int self, ReplicaDescriptions replicas, Clock clock) {
        this.self = self;
        this.replicas = replicas;
        this.clock = clock;
        this.lastNanos = clock.nanos();
    }

    public List<TopicStats> measure(ClusterImage image) {
        long now = clock.nanos();
        double seconds = Math.max(1, now - lastNanos) / (double) TimeUnit.SECONDS.toNanos(1);
        lastNanos = now;
        Map<TopicPartition, Long> newest = new HashMap<>();
        List<TopicStats> parts = new ArrayList<>();
        for (TopicImage topic : image.topics()) {
            List<TopicPartition> here = topic.partitions().stream()
                    .filter(partition -> partition.leader() == self)
                    .map(PartitionImage::partition)
                    .map(number -> new TopicPartition(topic.id(), number))
                    .toList();
            if (!here.isEmpty() && parts.size() < MAX_TOPICS) {
                parts.add(measureTopic(image, topic, here, seconds, newest));
            }
        }
        ends = newest;
        return parts;
    }

    private TopicStats measureTopic(
            ClusterImage image,
            TopicImage topic,
            List<TopicPartition> here,
            double seconds,
            Map<TopicPartition, Long> newest) {
        List<Optional<LeaderDescription>> led = replicas.describeLeaders(here);
        int measured = 0;
        long size = 0;
        long records = 0;
        long written = 0;
        boolean rated = true;
        for (int i = 0; i < led.size(); i++) {
            Optional<LeaderDescription> found =
                    led.get(i).filter(one -> one.offlineReason().isEmpty());
            if (found.isPresent()) {
                TopicPartition partition = here.get(i);
                long end = found.get().offsets().highWatermark();
                Long before = ends.get(partition);
                newest.put(partition, end);
                measured++;
                size += found.get().sizeBytes();
                records +=
                        OffsetGaps.used(image, partition, found.get().offsets().logStartOffset(), end);
                written += before == null ? 0 : Math.max(0, end - before);
                rated &= before != null;
            }
        }
        TopicStats.Builder part = TopicStats.newBuilder()
                .setTopicHigh(topic.id().getMostSignificantBits())
                .setTopicLow(topic.id().getLeastSignificantBits())
                .setPartitions(measured)
                .setSizeBytes(size)
                .setRecords(records);
        return rated ? part.setRate(written / seconds).build() : part.build();
    }
}
