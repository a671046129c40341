package io.jofka.node.admin.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ChangeAuthor;
import io.jofka.node.controller.ClientChange;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.controller.TopicAdmin.AlteredResource;
import io.jofka.node.controller.TopicAdmin.ConfigChange;
import io.jofka.node.controller.TopicAdmin.Resource;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaConfig;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.KafkaErrors;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicNames;
import io.jofka.node.metadata.config.ClientMetricsConfigs;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.GroupConfigs;
import io.jofka.node.metadata.config.OtherBrokerKeys;
import io.jofka.node.security.ModeChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * IncrementalAlterConfigs: set, delete, append and subtract (KIP-339). Log levels apply to this node only and change
 * immediately.
 */
record IncrementalAlterConfigsHandler(
        MetadataServices metadata,
        KafkaConfig node,
        BrokerLoggers loggers,
        Consumer<ClientChange> audit,
        Function<String, List<String>> topicsOfGroup) {
    private static final System.Logger LOGGER = System.getLogger(IncrementalAlterConfigsHandler.class.getName());
    private static final Pattern NODE = Pattern.compile("[0-9]{0,10}");

    HandlerReply handle(IncrementalAlterConfigsRequestData request, RequestContext call) {
        return new HandlerReply.Later(alter(request, call).thenApply(HandlerReply.Now::new));
    }

    CompletableFuture<IncrementalAlterConfigsResponseData> alter(
            IncrementalAlterConfigsRequestData request, RequestContext call) {
        IncrementalAlterConfigsResponseData response = new IncrementalAlterConfigsResponseData();
        List<AlterConfigsResource> resources = new ArrayList<>();
        List<ConfigChange> changes = new ArrayList<>();
        for (AlterConfigsResource resource : request.resources()) {
            Optional<Errors> rejection = ConfigAccess.rejection(call, resource.resourceType(), resource.resourceName());
            Optional<ItemRejection> problem = problem(resource);
            if (rejection.isPresent()) {
                add(response, resource, rejection.get(), rejection.get().message());
            } else if (!ModeChange.isAllowed(call.client().access().isSuperUser(), keys(resource))) {
                add(response, resource, Errors.CLUSTER_AUTHORIZATION_FAILED, ModeChange.REJECTION + ".");
            } else if (!mayMoveRecords(resource, call)) {
                add(
                        response,
                        resource,
                        Errors.TOPIC_AUTHORIZATION_FAILED,
                        "Configuring a queue needs the right to read its topics, and to write to its dead-letter topic.");
            } else if (problem.isPresent()) {
                add(response, resource, problem.get().error(), problem.get().message());
            } else if (type(resource) == ConfigResource.Type.BROKER_LOGGER) {
                alterLoggers(response, resource, request.validateOnly());
            } else {
                resources.add(resource);
                changes.add(change(resource));
            }
        }
        int timeoutMs = Math.min(30_000, node.limits().adminTimeoutMs());
        return metadata.topics()
                .alterConfigs(changes, request.validateOnly(), timeoutMs)
                .thenApply(altered -> response(response, resources, altered.outcomes(), request.validateOnly()));
    }

    private boolean mayMoveRecords(AlterConfigsResource resource, RequestContext call) {
        if (type(resource) != ConfigResource.Type.GROUP) {
            return true;
        }
        Stream<String> written = resource.configs().stream()
                .filter(config -> config.name().equals(GroupConfigs.DEAD_LETTER_TOPIC))
                .flatMap(config -> Stream.ofNullable(config.value()).map(String::strip))
                .filter(topic -> !topic.isEmpty());
        return ConfigAccess.permitsAll(call, AclOperation.WRITE, written)
                && ConfigAccess.permitsAll(
                        call, AclOperation.READ, topicsOfGroup.apply(resource.resourceName()).stream());
    }

    private static List<String> keys(AlterConfigsResource resource) {
        return resource.configs().stream().map(AlterableConfig::name).toList();
    }

    private static ConfigResource.Type type(AlterConfigsResource resource) {
        return ConfigResource.Type.forId(resource.resourceType());
    }

    /** Changes either all levels or none. */
    private void alterLoggers(
            IncrementalAlterConfigsResponseData response, AlterConfigsResource resource, boolean validateOnly) {
        if (!resource.resourceName().equals(Integer.toString(node.nodeId()))) {
            add(
                    response,
                    resource,
                    Errors.INVALID_REQUEST,
                    "this is node " + node.nodeId() + ", which can change only its own loggers");
            return;
        }
        for (AlterableConfig config : resource.configs()) {
            boolean deletes = config.configOperation() == OpType.DELETE.id();
            if (isListOperation(config) || (deletes && config.name().equals(BrokerLoggers.ROOT))) {
                add(
                        response,
                        resource,
                        Errors.INVALID_REQUEST,
                        "a level can be set or, except for the root logger, deleted");
                return;
            }
            Optional<String> problem = loggers.problem(config.name(), level(config));
            if (problem.isPresent()) {
                add(response, resource, Errors.INVALID_CONFIG, config.name() + ": " + problem.get());
                return;
            }
        }
        if (!validateOnly) {
            for (AlterableConfig config : resource.configs()) {
                ChangeAuthor.current()
                        .ifPresent(author -> audit.accept(new ClientChange(
                                author,
                                "setLogLevel",
                                "logger " + config.name(),
                                level(config).orElse("default"),
                                ClientChange.OK)));
                loggers.set(config.name(), level(config));
            }
        }
        add(response, resource, Errors.NONE, null);
    }

    private static Optional<String> level(AlterableConfig config) {
        return config.configOperation() == OpType.DELETE.id() ? Optional.empty() : Optional.ofNullable(config.value());
    }

    private static boolean isListOperation(AlterableConfig config) {
        return config.configOperation() == OpType.APPEND.id() || config.configOperation() == OpType.SUBTRACT.id();
    }

    /** What Kafka checks in another order than the controller, or answers with another code. */
    private Optional<ItemRejection> problem(AlterConfigsResource resource) {
        String malformed = malformed(resource);
        if (!malformed.isEmpty()) {
            return ItemRejection.of(Errors.INVALID_REQUEST, malformed);
        }
        Stream<AlterableConfig> set =
                resource.configs().stream().filter(config -> config.configOperation() == OpType.SET.id());
        return switch (type(resource)) {
            case TOPIC -> topicProblem(resource.resourceName(), set);
            case CLIENT_METRICS ->
                set.flatMap(config -> ClientMetricsConfigs.requestProblem(config.name(), config.value()).stream())
                        .findFirst()
                        .map(problem -> new ItemRejection(Errors.INVALID_REQUEST, problem));
            case BROKER, BROKER_LOGGER, GROUP, UNKNOWN -> Optional.empty();
        };
    }

    private Optional<ItemRejection> topicProblem(String name, Stream<AlterableConfig> set) {
        Map<String, String> current =
                metadata.images().current().topic(name).map(TopicImage::configs).orElse(Map.of());
        return TopicNames.problem(name)
                .map(problem -> new ItemRejection(
                        name.isEmpty() ? Errors.INVALID_REQUEST : Errors.INVALID_TOPIC_EXCEPTION, problem))
                .or(() -> set.flatMap(
                                config -> KafkaConfigs.topicProblem(
                                        metadata.images().current(), config.name(), config.value(), current)
                                        .stream())
                        .findFirst()
                        .map(problem -> new ItemRejection(Errors.INVALID_CONFIG, problem)));
    }

    private static String malformed(AlterConfigsResource resource) {
        ConfigResource.Type type = type(resource);
        if (type == ConfigResource.Type.UNKNOWN) {
            return "this resource type has no configuration";
        }
        if (type == ConfigResource.Type.BROKER
                && !NODE.matcher(resource.resourceName()).matches()) {
            return "the broker name must be a node id, or empty for the cluster-wide default";
        }
        Set<String> keys = new HashSet<>();
        for (AlterableConfig config : resource.configs()) {
            if (!keys.add(config.name())) {
                return "configuration " + config.name() + " is named more than once";
            }
            Optional<ConfigOp.Kind> kind = kind(config.configOperation());
            if (kind.isEmpty()) {
                return "unknown operation: " + config.configOperation();
            }
            if (config.value() == null && kind.get() != ConfigOp.Kind.DELETE) {
                return "configuration " + config.name() + " has no value";
            }
        }
        return "";
    }

    private static Optional<ConfigOp.Kind> kind(byte operation) {
        for (OpType type : OpType.values()) {
            if (type.id() == operation) {
                return Optional.of(
                        switch (type) {
                            case SET -> ConfigOp.Kind.SET;
                            case DELETE -> ConfigOp.Kind.DELETE;
                            case APPEND -> ConfigOp.Kind.APPEND;
                            case SUBTRACT -> ConfigOp.Kind.SUBTRACT;
                        });
            }
        }
        return Optional.empty();
    }

    private static ConfigChange change(AlterConfigsResource resource) {
        Resource kind = switch (type(resource)) {
            case TOPIC -> Resource.TOPIC;
            case GROUP -> Resource.GROUP;
            case CLIENT_METRICS -> Resource.CLIENT_METRICS;
            case BROKER, BROKER_LOGGER, UNKNOWN -> Resource.NODE;
        };
        List<ConfigOp> ops = new ArrayList<>();
        for (AlterableConfig config : resource.configs()) {
            String value = config.value();
            ops.add(new ConfigOp(
                    kind(config.configOperation()).orElseThrow(), config.name(), value == null ? "" : value));
        }
        return new ConfigChange(kind, resource.resourceName(), ops, Optional.empty());
    }

    private static IncrementalAlterConfigsResponseData response(
            IncrementalAlterConfigsResponseData response,
            List<AlterConfigsResource> resources,
            List<Outcome<AlteredResource>> outcomes,
            boolean validateOnly) {
        for (int i = 0; i < resources.size(); i++) {
            AlterConfigsResource resource = resources.get(i);
            switch (outcomes.get(i)) {
                case Outcome.Ok<AlteredResource> _ -> {
                    add(response, resource, Errors.NONE, null);
                    if (!validateOnly && type(resource) == ConfigResource.Type.BROKER) {
                        warnOfNoEffect(resource);
                    }
                }
                case Outcome.Rejected<AlteredResource> no ->
                    add(response, resource, error(resource, no.fault()), no.detail());
            }
        }
        return response;
    }

    /** Kafka calls a wrong setting of a broker an invalid request, unless the fault is in an operation on a list. */
    private static Errors error(AlterConfigsResource resource, Fault fault) {
        boolean ofBroker = fault == Fault.INVALID_CONFIG
                && type(resource) == ConfigResource.Type.BROKER
                && resource.configs().stream().noneMatch(IncrementalAlterConfigsHandler::isListOperation);
        return ofBroker || fault == Fault.UNKNOWN_NODE ? Errors.INVALID_REQUEST : KafkaErrors.forAdmin(fault);
    }

    /** Logs settings that are accepted but ignored, because the response cannot carry a warning. */
    private static void warnOfNoEffect(AlterConfigsResource resource) {
        List<String> keys = resource.configs().stream()
                .filter(config -> config.configOperation() != OpType.DELETE.id())
                .flatMap(config -> OtherBrokerKeys.key(config.name()).stream())
                .filter(key -> key.effect() == ConfigKey.Effect.ACCEPTED)
                .map(ConfigKey::name)
                .toList();
        if (!keys.isEmpty()) {
            LOGGER.log(System.Logger.Level.WARNING, "A Kafka client has changed settings that have no effect: " + keys);
        }
    }

    private static void add(
            IncrementalAlterConfigsResponseData response,
            AlterConfigsResource resource,
            Errors error,
            @Nullable String message) {
        response.responses()
                .add(new AlterConfigsResourceResponse()
                        .setResourceType(resource.resourceType())
                        .setResourceName(resource.resourceName())
                        .setErrorCode(error.code())
                        .setErrorMessage(message));
    }
}
