package io.jofka.node.admin.kafka;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NamedConfigs;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * ListConfigResources: lists the resources that DescribeConfigs supports (KIP-1142). Version 0 lists only client
 * metrics subscriptions.
 */
record ListConfigResourcesHandler(MetadataImages images) {
    private static final List<ConfigResource.Type> ALL = List.of(
            ConfigResource.Type.TOPIC,
            ConfigResource.Type.BROKER,
            ConfigResource.Type.BROKER_LOGGER,
            ConfigResource.Type.CLIENT_METRICS,
            ConfigResource.Type.GROUP);

    HandlerReply handle(ListConfigResourcesRequestData request, RequestContext call) {
        ListConfigResourcesResponseData response = new ListConfigResourcesResponseData();
        List<ConfigResource.Type> types = request.resourceTypes().isEmpty()
                ? call.version() == 0 ? List.of(ConfigResource.Type.CLIENT_METRICS) : ALL
                : request.resourceTypes().stream()
                        .distinct()
                        .map(ConfigResource.Type::forId)
                        .toList();
        if (types.contains(ConfigResource.Type.UNKNOWN)) {
            return new HandlerReply.Now(response.setErrorCode(Errors.UNSUPPORTED_VERSION.code()));
        }
        ClusterImage image = images.current();
        return new HandlerReply.Now(response.setConfigResources(types.stream()
                .flatMap(type -> names(image, type)
                        .map(name -> new ListConfigResourcesResponseData.ConfigResource()
                                .setResourceType(type.id())
                                .setResourceName(name)))
                .toList()));
    }

    private static Stream<String> names(ClusterImage image, ConfigResource.Type type) {
        return switch (type) {
            case TOPIC -> image.topics().stream().map(topic -> topic.name());
            case BROKER, BROKER_LOGGER -> image.nodes().stream().map(node -> Integer.toString(node.id()));
            case CLIENT_METRICS -> NamedConfigs.CLIENT_METRICS.names(image).stream();
            case GROUP -> NamedConfigs.GROUP.names(image).stream();
            case UNKNOWN -> Stream.empty();
        };
    }
}
