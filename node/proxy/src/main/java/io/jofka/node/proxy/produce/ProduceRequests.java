package io.jofka.node.proxy.produce;

import io.jofka.api.fault.Fault;
import io.jofka.node.controller.TopicAdmin.TopicSpec;
import io.jofka.node.kafka.handler.AutoCreation;
import io.jofka.node.proxy.exchange.EmbeddedFormat;
import io.jofka.node.proxy.exchange.ProxyCall;
import io.jofka.node.proxy.exchange.ProxyError;
import io.jofka.node.proxy.exchange.ProxyRoutes;
import io.jofka.node.proxy.exchange.TopicChanges;
import io.jofka.node.records.produce.CompatibleProduce;
import io.jofka.node.records.produce.ProduceCall;
import io.jofka.node.records.produce.TopicTarget;
import io.jofka.node.registry.rest.CallerSchemas;
import io.jofka.node.rest.ProblemException;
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
        TopicTarget target = target(call);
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
        // programs may have any fixed id, since a REST Proxy does not check it here
        String cluster = call.address().get("cluster");
        TopicTarget target = target(call);
        produce.stream(
                produce.call(call.request(), call.response(), target, -1),
                new V3Stream(
                        cluster,
                        () -> produce.current(target),
                        resolver(target),
                        platform.data().limits()));
    }

    /** Creates a missing topic as for a Kafka producer. */
    private TopicTarget target(ProxyCall call) {
        String topic = call.address().topic();
        try {
            return produce.target(topic);
        } catch (ProblemException missing) {
            create(AutoCreation.spec(platform.metadata(), topic)
                    .filter(_ -> missing.problem().fault() == Fault.UNKNOWN_TOPIC_OR_PARTITION)
                    .orElseThrow(() -> missing));
            return produce.target(topic);
        }
    }

    private void create(TopicSpec spec) {
        try {
            var _ = new TopicChanges(platform).create(spec, false);
        } catch (ProblemException rejection) {
            // another request may have been faster
            if (rejection.problem().fault() != Fault.TOPIC_ALREADY_EXISTS) {
                throw rejection;
            }
        }
    }

    private SchemaResolver resolver(TopicTarget target) {
        return new SchemaResolver(schemas, target.topic().name(), platform.images());
    }
}
