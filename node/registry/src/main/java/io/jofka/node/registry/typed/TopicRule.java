package io.jofka.node.registry.typed;

import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.TopicConfigKeys;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.VersionPin;
import java.util.Map;

/**
 * What the settings of a topic require of its keys or values.
 *
 * @param validation {@code off}, {@code id} or {@code full}
 * @param strategy {@code topic}, {@code record} or {@code topic-record}
 */
record TopicRule(String topic, RecordPart part, String validation, String strategy, VersionPin version) {
    static TopicRule of(String topic, Map<String, String> configs, RecordPart part) {
        return new TopicRule(
                topic,
                part,
                validation(configs, part),
                configs.getOrDefault(TopicConfigKeys.SCHEMA_SUBJECTS.name(), "topic")
                        .strip(),
                VersionPin.of(configs.getOrDefault(
                        part == RecordPart.KEY
                                ? TopicConfigKeys.SCHEMA_KEY_VERSION.name()
                                : TopicConfigKeys.SCHEMA_VALUE_VERSION.name(),
                        "auto")));
    }

    private static String validation(Map<String, String> configs, RecordPart part) {
        return configs.getOrDefault(
                        part == RecordPart.KEY
                                ? TopicConfigKeys.SCHEMA_KEY.name()
                                : TopicConfigKeys.SCHEMA_VALUE.name(),
                        "off")
                .strip();
    }

    static boolean hasTypedPart(TopicImage topic) {
        return !topic.internal()
                && !(validation(topic.configs(), RecordPart.KEY).equals("off")
                        && validation(topic.configs(), RecordPart.VALUE).equals("off"));
    }

    boolean isTyped() {
        return !validation.equals("off");
    }

    boolean isFullValidation() {
        return validation.equals("full");
    }

    boolean hasOneSubject() {
        return strategy.equals("topic");
    }

    /** The only subject, or what precedes the record name in each. */
    String subject() {
        return hasOneSubject() ? topic + "-" + part.text() : strategy.equals("record") ? "" : topic + "-";
    }

    String subject(String recordName) {
        return hasOneSubject() ? subject() : subject() + recordName;
    }
}
