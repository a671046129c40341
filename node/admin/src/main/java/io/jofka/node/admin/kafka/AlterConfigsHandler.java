package io.jofka.node.admin.kafka;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.NodeConfigKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.Errors;

/** AlterConfigs, the older API: sets the given keys and deletes all others. */
record AlterConfigsHandler(IncrementalAlterConfigsHandler incremental, MetadataImages images) {
    HandlerReply handle(AlterConfigsRequestData request, RequestContext call) {
        ClusterImage image = images.current();
        IncrementalAlterConfigsRequestData changes =
                new IncrementalAlterConfigsRequestData().setValidateOnly(request.validateOnly());
        List<AlterConfigsResourceResponse> rejected = new ArrayList<>();
        for (var resource : request.resources()) {
            if (resource.resourceType() == ConfigResource.Type.BROKER_LOGGER.id()) {
                rejected.add(new AlterConfigsResourceResponse()
                        .setResourceType(resource.resourceType())
                        .setResourceName(resource.resourceName())
                        .setErrorCode(Errors.INVALID_REQUEST.code())
                        .setErrorMessage("use IncrementalAlterConfigs to change logger levels"));
                continue;
            }
            AlterConfigsResource change = new AlterConfigsResource()
                    .setResourceType(resource.resourceType())
                    .setResourceName(resource.resourceName());
            Set<String> rest = new HashSet<>(currentConfigs(image, resource.resourceType(), resource.resourceName())
                    .keySet());
            for (var config : resource.configs()) {
                rest.remove(config.name());
                change.configs().add(operation(OpType.SET, config.name()).setValue(config.value()));
            }
            // the nodes have set it, so a client that lists all its settings does not know it
            rest.remove(NodeConfigKeys.SECURITY_REQUIRED);
            rest.forEach(name -> change.configs().add(operation(OpType.DELETE, name)));
            changes.resources().add(change);
        }
        return new HandlerReply.Later(
                incremental.alter(changes, call).thenApply(done -> new HandlerReply.Now(response(done, rejected))));
    }

    private static AlterableConfig operation(OpType type, String name) {
        return new AlterableConfig().setName(name).setConfigOperation(type.id()).setValue(null);
    }

    /** The current settings. */
    private static Map<String, String> currentConfigs(ClusterImage image, byte type, String name) {
        return switch (ConfigResource.Type.forId(type)) {
            case TOPIC -> image.topic(name).map(TopicImage::configs).orElse(Map.of());
            case BROKER -> image.nodeConfigs(name);
            case GROUP -> image.nodeConfigs(NamedConfigs.GROUP.key(name));
            case CLIENT_METRICS -> image.nodeConfigs(NamedConfigs.CLIENT_METRICS.key(name));
            case BROKER_LOGGER, UNKNOWN -> Map.of();
        };
    }

    private static AlterConfigsResponseData response(
            IncrementalAlterConfigsResponseData done, List<AlterConfigsResourceResponse> rejected) {
        AlterConfigsResponseData response = new AlterConfigsResponseData();
        response.responses().addAll(rejected);
        done.responses()
                .forEach(one -> response.responses()
                        .add(new AlterConfigsResourceResponse()
                                .setResourceType(one.resourceType())
                                .setResourceName(one.resourceName())
                                .setErrorCode(one.errorCode())
                                .setErrorMessage(one.errorMessage())));
        return response;
    }
}
