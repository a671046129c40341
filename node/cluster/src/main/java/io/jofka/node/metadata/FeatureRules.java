package io.jofka.node.metadata;

import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.MetadataCommand.ChangeTable;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.config.ConfigKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a feature adds to the controller's decisions. Pure and stateless. A method gets the image before the command, may
 * append to the records of the decision, and returns why the change is rejected, if it is.
 */
public interface FeatureRules {
    FeatureRules NONE = new FeatureRules() {};

    /** The table whose rows switch these rules on, if any. A controller without the rules throws when it meets it. */
    default String table() {
        return "";
    }

    /** The feature's keys in the configuration of groups. */
    default List<ConfigKey> groupKeys() {
        return List.of();
    }

    /** Decides the feature's own commands; empty for others. */
    default Optional<Decision<?>> decide(MetadataImage image, MetadataLimits limits, MetadataCommand<?> command) {
        return Optional.empty();
    }

    /** The records to commit together with a change of {@link #table}. */
    default Outcome<List<MetadataRecord>> changeTable(MetadataImage image, MetadataLimits limits, ChangeTable change) {
        return new Outcome.Ok<>(List.of());
    }

    /** Rejects the settings of a new topic as invalid. */
    default Optional<String> newTopicProblem(MetadataImage image, EffectiveConfigs defaults, NewTopic topic) {
        return Optional.empty();
    }

    default void createTopic(MetadataImage image, NewTopic topic, List<MetadataRecord> records) {}

    /** Forbids a topic to have this many partitions. */
    default Optional<String> growthVeto(MetadataImage image, TopicImage topic, int partitions) {
        return Optional.empty();
    }

    /** Forbids a topic to have these settings, valid or not. */
    default Optional<String> configVeto(MetadataImage image, TopicImage topic, Map<String, String> after) {
        return Optional.empty();
    }

    /** Carries out a change of settings, or rejects them as invalid. */
    default Optional<String> alterTopic(
            MetadataImage image,
            EffectiveConfigs defaults,
            TopicImage topic,
            List<ConfigOp> ops,
            Map<String, String> after,
            List<MetadataRecord> records) {
        return Optional.empty();
    }

    default void deleteTopic(MetadataImage image, TopicImage topic, List<MetadataRecord> records) {}
}
