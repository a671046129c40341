package io.jofka.node.live.metrics;

import io.jofka.api.model.GroupFigures;
import io.jofka.api.model.LagSample;
import io.jofka.api.model.TopicFigures;
import io.jofka.node.common.Clock;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.live.proto.GroupLag;
import io.jofka.node.live.proto.NodeStats;
import io.jofka.node.live.proto.TopicGroups;
import io.jofka.node.live.proto.TopicStats;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.ClusterMetrics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Combines the latest statistics of all nodes for the readers of this one. Those of a node count until it is fenced or
 * removed, or has sent nothing new for a while. Thread-safe.
 */
public final class ClusterStats implements ClusterMetrics {
    /** Samples per minute. */
    private static final int MINUTE = 12;

    /** Statistics are measured every 5 s and reported up to 5 s later; a report may get lost. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(25);

    private final Clock clock;
    private final Map<Integer, Report> reports = new ConcurrentHashMap<>();
    private final LagHistories lagHistories = new LagHistories();

    public ClusterStats(Clock clock) {
        this.clock = clock;
    }

    private record Report(
            long atNanos,
            Map<UUID, TopicStats> topics,
            int shards,
            Map<UUID, TopicGroups> topicGroups,
            List<GroupLag> groups) {
        static Report of(long atNanos, NodeStats stats) {
            Map<UUID, TopicStats> topics = new HashMap<>();
            stats.getTopicsList().forEach(part -> topics.put(new UUID(part.getTopicHigh(), part.getTopicLow()), part));
            Map<UUID, TopicGroups> topicGroups = new HashMap<>();
            stats.getTopicGroupsList()
                    .forEach(groups -> topicGroups.put(new UUID(groups.getTopicHigh(), groups.getTopicLow()), groups));
            return new Report(atNanos, topics, stats.getShards(), topicGroups, stats.getGroupsList());
        }
    }

    public void update(int node, NodeStats stats) {
        reports.put(node, Report.of(clock.nanos(), stats));
    }

    private List<Report> valid(ClusterImage image) {
        long now = clock.nanos();
        List<Report> valid = new ArrayList<>();
        reports.forEach((id, stats) -> {
            boolean serves = image.node(id).filter(node -> !node.fenced()).isPresent();
            if (serves && now - stats.atNanos() < VALID_NANOS) {
                valid.add(stats);
            }
        });
        return valid;
    }

    /** Stores the current lag of all groups. */
    public void recordLags(ClusterImage image) {
        Map<String, Long> lags = new HashMap<>();
        valid(image).forEach(node -> node.groups().forEach(group -> lags.put(group.getGroup(), group.getLag())));
        lagHistories.add(clock.wallMs(), lags);
    }

    @Override
    public TopicFigures topic(ClusterImage image, TopicImage topic) {
        int partitions = 0;
        long size = 0;
        double rate = 0;
        boolean rated = true;
        long records = 0;
        boolean counted = true;
        int shards = 0;
        GreatestLag greatest = new GreatestLag(0, null, null, true);
        for (Report node : valid(image)) {
            TopicStats part = node.topics().get(topic.id());
            if (part != null) {
                partitions += part.getPartitions();
                size += part.getSizeBytes();
                rate += part.getRate();
                rated &= part.hasRate();
                records += part.getRecords();
                counted &= part.hasRecords();
            }
            shards += node.shards();
            TopicGroups topicGroups = node.topicGroups().get(topic.id());
            greatest = topicGroups == null ? greatest : greatest.and(topicGroups);
        }
        // during a leader change, a partition may be reported twice or not at all
        boolean allPartitions = partitions == topic.partitions().size();
        boolean allGroups = shards
                == image.topic(CoordinatorConfig.TOPIC)
                        .map(offsets -> offsets.partitions().size())
                        .orElse(0);
        return new TopicFigures(
                allPartitions ? size : null,
                allPartitions && rated ? Math.round(rate * 10) / 10.0 : null,
                allGroups ? greatest.groups() : null,
                allGroups && greatest.known() ? greatest.lag() : null,
                allGroups && greatest.known() ? greatest.group() : null,
                allPartitions && counted ? records : null);
    }

    /** The group with the greatest lag, and the number of groups; unknown if the lag of any group is unknown. */
    private record GreatestLag(
            int groups, @Nullable Long lag, @Nullable String group, boolean known) {
        GreatestLag and(TopicGroups topicGroups) {
            int all = groups + topicGroups.getGroups();
            return lag != null && lag >= topicGroups.getLag()
                    ? new GreatestLag(all, lag, group, known && topicGroups.hasLag())
                    : new GreatestLag(all, topicGroups.getLag(), topicGroups.getGroup(), known && topicGroups.hasLag());
        }
    }

    @Override
    public GroupFigures group(String name) {
        OptionalLong now = lagHistories.before(name, 0);
        OptionalLong before = lagHistories.before(name, MINUTE);
        return new GroupFigures(
                now.isPresent() ? now.getAsLong() : null,
                now.isPresent() && before.isPresent() ? now.getAsLong() - before.getAsLong() : null,
                null);
    }

    @Override
    public List<LagSample> lags(String group) {
        return lagHistories.of(group);
    }
}
