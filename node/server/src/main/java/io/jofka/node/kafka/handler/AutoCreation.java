package io.jofka.node.kafka.handler;

import io.jofka.node.controller.MetadataServices;
import io.jofka.node.controller.TopicAdmin.TopicSpec;
import io.jofka.node.metadata.TopicNames;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.NodeConfigKeys;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;

/** The rule by which a missing topic is created when a client uses it. The client also needs the right to create it. */
public final class AutoCreation {
    private static final ConfigKey ENABLED =
            NodeConfigKeys.table().key(NodeConfigKeys.AUTO_CREATE_TOPICS).orElseThrow();

    private AutoCreation() {}

    /** Empty if no topic of this name is created. */
    public static Optional<TopicSpec> spec(MetadataServices metadata, String name) {
        boolean isEnabled = Boolean.parseBoolean(metadata.configs()
                .nodeValue(metadata.images().current(), ENABLED)
                .strip());
        boolean isReserved =
                TopicNames.isInternal(name) || Topic.isInternal(name) || name.equals(Topic.CLUSTER_METADATA_TOPIC_NAME);
        return isEnabled && Topic.isValid(name) && !isReserved
                ? Optional.of(new TopicSpec(name, -1, -1, Map.of(), Map.of()))
                : Optional.empty();
    }
}
