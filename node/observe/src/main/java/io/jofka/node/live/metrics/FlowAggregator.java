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

/** Aggregates counts of partitions into the edges of the flow diagram: between clients and nodes, by topic. */
public final class FlowAggregator {
    /** Maximum number of edges that a node reports per quarter of a second. */
    static final int MAX_EDGES = 200;

    /** Type of the entry that counts the records left out. */
    static final String LEFT_OUT = "";

    private FlowAggregator() {}

    private record Edge(String kind, int peer, String topic, String client, String group) {}

    private static final class Sum {
        private long records;
        private long bytes;
    }

    public static List<RecordFlow> of(int self, ClusterImage image, List<RouteCount> counts, long leftOut) {
        Map<Edge, Sum> sums = new HashMap<>();
        for (RouteCount one : counts) {
            Optional<TopicImage> topic =
                    image.topic(one.route().partition().topicId()).filter(known -> !known.internal());
            if (topic.isPresent()) {
                Sum sum = sums.computeIfAbsent(edgeOf(self, topic.get(), one.route()), _ -> new Sum());
                sum.records += one.records();
                sum.bytes += one.bytes();
            }
        }
        List<Map.Entry<Edge, Sum>> largest = new ArrayList<>(sums.entrySet());
        largest.sort(Comparator.comparingLong(entry -> -entry.getValue().records));
        List<RecordFlow> flows = new ArrayList<>();
        long omittedRecords = leftOut;
        for (Map.Entry<Edge, Sum> entry : largest) {
            if (flows.size() < MAX_EDGES) {
                flows.add(flow(self, entry.getKey(), entry.getValue()));
            } else {
                omittedRecords += entry.getValue().records;
            }
        }
        if (omittedRecords > 0) {
            flows.add(RecordFlow.newBuilder()
                    .setKind(LEFT_OUT)
                    .setRecords(omittedRecords)
                    .build());
        }
        return flows;
    }

    /** For clients, the peer is the leader, unless they are connected to it. */
    private static Edge edgeOf(int self, TopicImage topic, Route route) {
        int peer = route.peer();
        Optional<PartitionImage> partition = topic.partition(route.partition().partition());
        if (!route.kind().equals(TrafficMeter.REPLICATE) && partition.isPresent()) {
            int leader = partition.get().leader();
            peer = leader == self ? -1 : leader;
        }
        return new Edge(route.kind(), peer, topic.name(), route.client(), route.group());
    }

    private static RecordFlow flow(int self, Edge edge, Sum sum) {
        return RecordFlow.newBuilder()
                .setKind(edge.kind())
                .setNode(self)
                .setPeer(edge.peer())
                .setTopic(edge.topic())
                .setClient(edge.client())
                .setGroup(edge.group())
                .setRecords(sum.records)
                .setBytes(sum.bytes)
                .build();
    }
}
