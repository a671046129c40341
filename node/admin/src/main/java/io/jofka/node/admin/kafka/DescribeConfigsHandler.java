package io.jofka.node.admin.kafka;

import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaConfig;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.metadata.EffectiveConfig;
import io.jofka.node.metadata.NamedConfigs;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/**
 * DescribeConfigs: configurations of topics, of this node including its startup settings, of all nodes (empty name), of
 * groups, of client metrics subscriptions, and of the loggers of this node.
 */
record DescribeConfigsHandler(KafkaConfigs configs, MetadataImages images, KafkaConfig node, BrokerLoggers loggers) {
    private static final Described UNKNOWN_TYPE =
            Described.failed(Errors.INVALID_REQUEST, "the request has a resource of an unknown type");

    private record Described(Errors error, String message, List<DescribeConfigsResourceResult> configs) {
        static Described failed(Errors error, String message) {
            return new Described(error, message, List.of());
        }

        static Described of(
                List<EffectiveConfig> configs, Function<EffectiveConfig, DescribeConfigsResourceResult> entry) {
            return new Described(Errors.NONE, "", configs.stream().map(entry).toList());
        }
    }

    HandlerReply handle(DescribeConfigsRequestData request, RequestContext call) {
        DescribeConfigsResponseData response = new DescribeConfigsResponseData();
        boolean valid = request.resources().stream()
                .noneMatch(
                        resource -> ConfigResource.Type.forId(resource.resourceType()) == ConfigResource.Type.UNKNOWN);
        for (DescribeConfigsResource resource : request.resources()) {
            Described described = ConfigAccess.rejection(call, resource.resourceType(), resource.resourceName())
                    .map(error -> Described.failed(error, error.message()))
                    .orElseGet(() -> valid ? describe(resource) : UNKNOWN_TYPE);
            DescribeConfigsResult result = new DescribeConfigsResult()
                    .setResourceType(resource.resourceType())
                    .setResourceName(resource.resourceName())
                    .setErrorCode(described.error().code())
                    .setErrorMessage(described.message());
            Optional<Set<String>> wanted = Optional.ofNullable(resource.configurationKeys())
                    .filter(keys -> !keys.isEmpty())
                    .map(HashSet::new);
            for (DescribeConfigsResourceResult config : described.configs()) {
                if (wanted.isEmpty() || wanted.get().contains(config.name())) {
                    result.configs().add(stripUnrequested(config, request));
                }
            }
            response.results().add(result);
        }
        return new HandlerReply.Now(response);
    }

    private static DescribeConfigsResourceResult stripUnrequested(
            DescribeConfigsResourceResult config, DescribeConfigsRequestData request) {
        if (!request.includeSynonyms()) {
            config.setSynonyms(List.of());
        }
        return request.includeDocumentation() ? config : config.setDocumentation(null);
    }

    private Described describe(DescribeConfigsResource resource) {
        String name = resource.resourceName();
        return switch (ConfigResource.Type.forId(resource.resourceType())) {
            case TOPIC -> topic(name);
            case BROKER -> node(name);
            case BROKER_LOGGER -> loggers(name);
            case CLIENT_METRICS -> named(NamedConfigs.CLIENT_METRICS, name);
            case GROUP -> named(NamedConfigs.GROUP, name);
            case UNKNOWN -> UNKNOWN_TYPE;
        };
    }

    private Described topic(String name) {
        if (!Topic.isValid(name)) {
            return Described.failed(Errors.INVALID_TOPIC_EXCEPTION, "invalid topic name");
        }
        return images.current()
                .topic(name)
                .map(topic -> Described.of(configs.ofTopic(topic), ConfigEntries::ofTopic))
                .orElseGet(() -> Described.failed(Errors.UNKNOWN_TOPIC_OR_PARTITION, "the topic does not exist"));
    }

    private Described named(NamedConfigs kind, String name) {
        return name.isEmpty()
                ? Described.failed(Errors.INVALID_REQUEST, "the name must not be empty")
                : Described.of(
                        configs.of(kind, name),
                        kind == NamedConfigs.GROUP ? ConfigEntries::of : ConfigEntries::ofClientMetrics);
    }

    private Described node(String name) {
        if (name.isEmpty()) {
            return new Described(Errors.NONE, "", described().ofAllNodes());
        }
        if (!isLocalNode(name)) {
            return wrongNodeError(name);
        }
        return new Described(Errors.NONE, "", described().ofThisNode());
    }

    private DescribedConfigs described() {
        return new DescribedConfigs(configs.effective(), images, node);
    }

    private Described loggers(String name) {
        return isLocalNode(name)
                ? new Described(
                        Errors.NONE,
                        "",
                        loggers.levels().entrySet().stream()
                                .map(logger -> new DescribeConfigsResourceResult()
                                        .setName(logger.getKey())
                                        .setValue(logger.getValue())
                                        .setConfigSource(ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG.id()))
                                .toList())
                : wrongNodeError(name);
    }

    private boolean isLocalNode(String name) {
        return name.matches("\\+?0*" + node.nodeId());
    }

    private Described wrongNodeError(String name) {
        return Described.failed(
                Errors.INVALID_REQUEST,
                name.isEmpty()
                        ? "the node id is missing"
                        : "this is node " + node.nodeId() + "; send the request to node " + name);
    }
}
