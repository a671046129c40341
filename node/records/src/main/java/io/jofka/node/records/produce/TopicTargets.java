package io.jofka.node.records.produce;

import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.TopicConfigKeys;
import io.jofka.node.rest.NumberParser;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Finds the topic of a produce request with its effective settings: those of the topic, the node, the cluster or the
 * defaults, in this order. The values for topics without their own settings are cached per metadata image. Thread-safe.
 */
public final class TopicTargets {
    private static final ConfigKey MAX_BYTES =
            TopicConfigKeys.table().key("max.message.bytes").orElseThrow();
    private static final ConfigKey RETENTION =
            TopicConfigKeys.table().key("retention.ms").orElseThrow();
    private static final ConfigKey CLEANUP =
            TopicConfigKeys.table().key("cleanup.policy").orElseThrow();
    private static final ConfigKey COMPRESSION =
            TopicConfigKeys.table().key("compression.type").orElseThrow();

    private final MetadataImages images;
    private final EffectiveConfigs configs;
    private final Predicate<String> isHeld;
    private volatile Defaults defaults;

    /** @param rules by the configuration of a topic */
    private record Defaults(
            long index,
            int maxBytes,
            Compression codec,
            long retentionMs,
            Map<Map<String, String>, TopicRules> rules) {}

    public TopicTargets(MetadataImages images, EffectiveConfigs configs, Predicate<String> isHeld) {
        this.isHeld = isHeld;
        this.images = images;
        this.configs = configs;
        this.defaults = resolve(images.current());
    }

    /** Responds with 404 if the topic does not exist. */
    public TopicTarget find(String name) {
        TopicImage topic = TopicLookup.find(images, name);
        if (topic.internal()) {
            throw new ProblemException(
                    Fault.INVALID_TOPIC, "Topic '" + name + "' is internal; only nodes can write to it.");
        }
        return of(topic);
    }

    /** The target as it is now. That of a deleted topic stays the same, and its appends fail. */
    public TopicTarget refresh(TopicTarget target) {
        return images.current().topic(target.topic().id()).map(this::of).orElse(target);
    }

    /** Changes whenever a target may have changed. */
    long metadataIndex() {
        return images.current().index();
    }

    TopicSettings settings(TopicTarget target) {
        return configs.settings(images.current(), target.topic().configs());
    }

    private TopicTarget of(TopicImage topic) {
        ClusterImage image = images.current();
        Defaults otherwise = defaults;
        if (otherwise.index() != image.index()) {
            otherwise = resolve(image);
            defaults = otherwise;
        }
        String maxBytes = topic.configs().get(MAX_BYTES.name());
        String compression = topic.configs().get(COMPRESSION.name());
        return new TopicTarget(
                topic,
                topic.partitions().size(),
                maxBytes == null ? otherwise.maxBytes() : bytes(maxBytes),
                compression == null ? otherwise.codec() : codec(compression),
                topic.configs().isEmpty() ? otherwise.retentionMs() : retentionMs(configs, image, topic.configs()),
                isHeld,
                otherwise.rules().computeIfAbsent(topic.configs(), own -> TopicRules.of(configs.settings(image, own))));
    }

    private Defaults resolve(ClusterImage image) {
        return new Defaults(
                image.index(),
                bytes(configs.topicValue(image, Map.of(), MAX_BYTES)),
                codec(configs.topicValue(image, Map.of(), COMPRESSION)),
                retentionMs(configs, image, Map.of()),
                new ConcurrentHashMap<>());
    }

    /** The age at which records are deleted; {@link Long#MAX_VALUE} if there is none. */
    public static long retentionMs(EffectiveConfigs configs, ClusterImage image, Map<String, String> topicConfigs) {
        long ms = Long.parseLong(
                configs.topicValue(image, topicConfigs, RETENTION).strip());
        return ms >= 0 && configs.topicValue(image, topicConfigs, CLEANUP).contains("delete") ? ms : Long.MAX_VALUE;
    }

    /** The controller validated the value before storing it. */
    private static int bytes(String value) {
        return (int) Math.min(
                Integer.MAX_VALUE, NumberParser.parseLong(value.strip()).orElseThrow());
    }

    /** For Kafka's {@code producer} and {@code uncompressed}, batches built by this node are not compressed. */
    private static Compression codec(String value) {
        return Compression.byConfigName(value.strip()).orElse(Compression.NONE);
    }
}
