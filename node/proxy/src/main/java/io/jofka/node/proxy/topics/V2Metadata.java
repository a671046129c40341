package io.jofka.node.proxy.topics;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfig;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.proxy.exchange.ProxyCall;
import io.jofka.node.proxy.exchange.ProxyError;
import io.jofka.node.proxy.exchange.ProxyRoutes;
import io.jofka.node.records.read.Lookups;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.server.Platform;
import java.util.List;

/** The operations of v2 that describe brokers, topics and partitions. Thread-safe. */
public record V2Metadata(Platform platform) {
    public void addTo(ProxyRoutes routes) {
        routes.add("listProxyBrokers", this::brokers);
        routes.add("listProxyTopics", this::topics);
        routes.add("getProxyTopic", this::topic);
        routes.add("listProxyPartitions", call -> {
            call.array(find(call).partitions(), partition -> write(call, partition));
            call.send();
        });
        routes.add("getProxyPartition", call -> {
            write(call, ProxyError.requirePartition(find(call), call.address().partition()));
            call.send();
        });
        routes.add("getProxyOffsets", this::offsets);
    }

    private TopicImage find(ProxyCall call) {
        return TopicLookup.find(platform.images(), call.address().topic());
    }

    /** The topics that the caller may describe. */
    public static List<TopicImage> visibleTopics(ClusterImage image) {
        CallerAccess access = CallerAccess.current();
        access.requireLoginForList(AclOperation.DESCRIBE, ResourceType.TOPIC);
        return image.topics().stream()
                .filter(topic -> access.isVisible(AclOperation.DESCRIBE, ResourceType.TOPIC, topic.name()))
                .toList();
    }

    private void brokers(ProxyCall call) {
        List<NodeImage> online = platform.images().current().nodes().stream()
                .filter(node -> node.broker() && !node.fenced())
                .toList();
        call.out().ascii("{\"brokers\":");
        call.array(online, node -> call.out().number(node.id())).raw('}');
        call.send();
    }

    private void topics(ProxyCall call) {
        call.array(
                visibleTopics(platform.images().current()), topic -> call.out().string(topic.name()));
        call.send();
    }

    private void topic(ProxyCall call) {
        TopicImage topic = find(call);
        JsonOut out = call.out().ascii("{\"name\":").string(topic.name()).ascii(",\"configs\":{");
        String comma = "";
        for (EffectiveConfig config :
                platform.metadata().configs().topic(platform.images().current(), topic)) {
            out.ascii(comma).string(config.key().name()).raw(':').string(config.value());
            comma = ",";
        }
        out.ascii("},\"partitions\":");
        call.array(topic.partitions(), partition -> write(call, partition)).raw('}');
        call.send();
    }

    private static void write(ProxyCall call, PartitionImage partition) {
        JsonOut out = call.out().ascii("{\"partition\":").number(partition.partition());
        out.ascii(",\"leader\":").number(partition.leader()).ascii(",\"replicas\":");
        call.array(partition.replicas(), broker -> {
            out.ascii("{\"broker\":").number(broker);
            out.ascii(",\"leader\":" + (broker == partition.leader()));
            out.ascii(",\"in_sync\":" + partition.isr().contains(broker) + "}");
        });
        out.raw('}');
    }

    private void offsets(ProxyCall call) {
        PartitionOffsets offsets = currentOffsets(call);
        call.out().ascii("{\"beginning_offset\":").number(offsets.logStartOffset());
        call.out().ascii(",\"end_offset\":").number(offsets.highWatermark()).raw('}');
        call.send();
    }

    /** Of the partition in the address. */
    public PartitionOffsets currentOffsets(ProxyCall call) {
        TopicImage topic = find(call);
        TopicPartition partition = new TopicPartition(
                topic.id(),
                ProxyError.requirePartition(topic, call.address().partition()).partition());
        OffsetService service = platform.partitions().offsets();
        service.awaitAcknowledged(List.of(partition));
        return Lookups.getOrThrow(service.offsets(partition, -1));
    }
}
