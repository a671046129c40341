package io.jofka.node.live.metrics;

import io.jofka.node.live.metrics.TrafficMeter.Route;
import io.jofka.node.live.metrics.TrafficMeter.RouteCount;
import io.jofka.node.live.proto.RecordFlow;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Aggregates counts of partitions into the arrows of the flow picture: between clients and nodes, by topic. */
public final class FlowAggregator {
    /** Maximum number of arrows that a node reports per quarter of a second. */
    static final int MAX_ARROWS = 200;

    /** Type of the entry that counts the records left out. */
    static final String LEFT_OUT = "";

    private FlowAggregator() {}

    private record Arrow(String kind, int peer, String topic, String client, String group) {}

    private static final class Sum {
        private long records;
        private long bytes;
    }

    public static List<RecordFlow> of(int self, ClusterImage image, List<RouteCount> counts, long leftOut) {
        Map<Arrow, Sum> sums = new HashMap<>();
        for (RouteCount one : counts) {
            Optional<TopicImage> topic =
                    image.topic(one.route().partition().topicId()).filter(known -> !known.internal());
            if (topic.isPresent()) {
                Sum sum = sums.computeIfAbsent(arrow(self, topic.get(), one.route()), _ -> new Sum());
                sum.records += one.records();
                sum.bytes += one.bytes();
            }
        }
        List<Map.Entry<Arrow, Sum>> largest = new ArrayList<>(sums.entrySet());
        largest.sort(Comparator.comparingLong(entry -> -entry.getValue().records));
        List<RecordFlow> flows = new ArrayList<>();
        long without = leftOut;
        for (Map.Entry<Arrow, Sum> entry : largest) {
            if (flows.size() < MAX_ARROWS) {
                flows.add(flow(self, entry.getKey(), entry.getValue()));
            } else {
                without += entry.getValue().records;
            }
        }
        if (without > 0) {
            flows.add(RecordFlow.newBuilder()
                    .setKind(LEFT_OUT)
                    .setRecords(without)
                    .build());
        }
        return flows;
    }

    /** For clients, the peer is the leader, unless they are connected to it. */
    private static Arrow arrow(int self, TopicImage topic, Route route) {
        int peer = route.peer();
        Optional<PartitionImage> partition = topic.partition(route.partition().partition());
        if (!route.kind().equals(TrafficMeter.REPLICATE) && partition.isPresent()) {
            int leader = partition.get().leader();
            peer = leader == self ? -1 : leader;
        }
        return new Arrow(route.kind(), peer, topic.name(), route.client(), route.group());
    }

    private static RecordFlow flow(int self, Arrow arrow, Sum sum) {
        return RecordFlow.newBuilder()
                .setKind(arrow.kind())
                .setNode(self)
                .setPeer(arrow.peer())
                .setTopic(arrow.topic())
                .setClient(arrow.client())
                .setGroup(arrow.group())
                .setRecords(sum.records)
                .setBytes(sum.bytes)
                .build();
    }
}
