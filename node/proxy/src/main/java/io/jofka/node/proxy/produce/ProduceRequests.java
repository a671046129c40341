package io.jofka.node.proxy.produce;

import io.jofka.node.proxy.exchange.ClusterIds;
import io.jofka.node.proxy.exchange.EmbeddedFormat;
import io.jofka.node.proxy.exchange.ProxyCall;
import io.jofka.node.proxy.exchange.ProxyError;
import io.jofka.node.proxy.exchange.ProxyRoutes;
import io.jofka.node.records.produce.CompatibleProduce;
import io.jofka.node.records.produce.ProduceCall;
import io.jofka.node.records.produce.TopicTarget;
import io.jofka.node.registry.rest.CallerSchemas;
import io.jofka.node.server.Platform;

/** The operations that produce. Thread-safe. */
public record ProduceRequests(Platform platform, CompatibleProduce produce, CallerSchemas schemas) {
    public void addTo(ProxyRoutes routes) {
        routes.add("produceProxyRecords", this::v2);
        routes.add("produceProxyPartitionRecords", this::v2);
        routes.add("produceV3Records", this::v3);
    }

    private void v2(ProxyCall call) {
        EmbeddedFormat format = format(call.bodyType());
        TopicTarget target = produce.target(call.address().topic());
        int partition = call.address().partition();
        if (partition >= 0) {
            var _ = ProxyError.requirePartition(target.topic(), partition);
        }
        ProduceCall append = produce.call(call.request(), call.response(), target, partition);
        V2Records body =
                new V2Records(append, format, resolver(target), platform.data().limits());
        produce.produce(append, body, (_, records, outcomes) -> body.respond(call, records, outcomes));
    }

    private static EmbeddedFormat format(String mediaType) {
        for (EmbeddedFormat format : EmbeddedFormat.OF_V2) {
            if (format.mediaType().equals(mediaType)) {
                return format;
            }
        }
        return EmbeddedFormat.BINARY;
    }

    private void v3(ProxyCall call) {
        String _ = call.bodyType();
        String cluster = ClusterIds.require(call, platform.images());
        TopicTarget target = produce.target(call.address().topic());
        produce.stream(
                produce.call(call.request(), call.response(), target, -1),
                new V3Stream(
                        cluster,
                        () -> produce.current(target),
                        resolver(target),
                        platform.data().limits()));
    }

    private SchemaResolver resolver(TopicTarget target) {
        return new SchemaResolver(schemas, target.topic().name());
    }
}
