package io.jofka.node.admin.kafka;

import io.jofka.node.kafka.StartConfig;
import io.jofka.node.metadata.EffectiveConfig;
import io.jofka.node.metadata.EffectiveConfig.Setting;
import io.jofka.node.metadata.EffectiveConfig.Source;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.OtherBrokerKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;

/** Builds the entries of a DescribeConfigs response, with values spelled and synonyms listed as Kafka does. */
final class ConfigEntries {
    /** Broker settings that Kafka derives from others if they are not set. */
    private static final Set<String> WITHOUT_DEFAULT =
            Set.of("log.flush.interval.ms", "log.retention.ms", "log.roll.jitter.ms", "log.roll.ms");

    private ConfigEntries() {}

    static DescribeConfigsResourceResult ofTopic(EffectiveConfig config) {
        return of(
                config,
                setting -> setting.source() != Source.DEFAULT
                        || !config.key().nodeKey().isEmpty());
    }

    static DescribeConfigsResourceResult ofCluster(EffectiveConfig config) {
        return of(config, setting -> setting.source() == Source.CLUSTER);
    }

    static DescribeConfigsResourceResult ofClientMetrics(EffectiveConfig config) {
        return of(config, setting -> setting.source() != Source.DEFAULT);
    }

    static DescribeConfigsResourceResult of(EffectiveConfig config) {
        return of(config, _ -> true);
    }

    static DescribeConfigsResourceResult of(StartConfig config) {
        Source source = config.given() ? Source.STATIC : Source.DEFAULT;
        List<DescribeConfigsSynonym> synonyms = new ArrayList<>();
        if (config.given()) {
            synonyms.add(synonym(config.name(), config.value(), source));
        }
        config.defaultValue().ifPresent(value -> synonyms.add(synonym(config.name(), value, Source.DEFAULT)));
        return new DescribeConfigsResourceResult()
                .setName(config.name())
                .setValue(config.value())
                .setReadOnly(OtherBrokerKeys.key(config.name()).isEmpty())
                .setConfigSource(KafkaConfigs.source(source).id())
                .setConfigType(KafkaConfigs.type(config.type()).id())
                .setSynonyms(synonyms)
                .setDocumentation(config.doc());
    }

    private static DescribeConfigsResourceResult of(EffectiveConfig config, Predicate<Setting> listed) {
        ConfigKey key = config.key();
        DescribeConfigsResourceResult entry = new DescribeConfigsResourceResult()
                .setName(key.name())
                .setValue(key.normalize(config.value()))
                .setConfigSource(KafkaConfigs.source(config.source()).id())
                .setConfigType(KafkaConfigs.type(key.type()).id())
                .setDocumentation(key.doc());
        config.overridden().stream()
                .filter(listed)
                .filter(setting -> setting.source() != Source.DEFAULT || !WITHOUT_DEFAULT.contains(setting.name()))
                .forEach(setting -> entry.synonyms()
                        .add(synonym(setting.name(), key.normalize(setting.value()), setting.source())));
        if (OtherBrokerKeys.isUnknown(key)) {
            entry.setValue(null).setIsSensitive(true).setReadOnly(true).setConfigType(ConfigType.UNKNOWN.id());
            entry.synonyms().forEach(synonym -> synonym.setValue(null));
        }
        return entry;
    }

    private static DescribeConfigsSynonym synonym(String name, String value, Source source) {
        return new DescribeConfigsSynonym()
                .setName(name)
                .setValue(value)
                .setSource(KafkaConfigs.source(source).id());
    }
}
