package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.metadata.config.TopicConfigKeys;
import io.jofka.node.metadata.decide.MachineFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys of the platform together with those of all features. */
final class ConfigKeysTest {
    private final EffectiveConfigs configs = new EffectiveConfigs(1, Map.of()).with(Features.RULES);

    @ParameterizedTest
    @CsvSource({"by_duration:PT1H, true", "by_duration:P, false"})
    void theControllerChecksTheKeysOfAFeature(String value, boolean isValid) {
        MachineFixture cluster = new MachineFixture(Features.RULES.toArray(FeatureRules[]::new)).nodes(1);
        var set = new ConfigOp(ConfigOp.Kind.SET, "share.auto.offset.reset", value);
        String group = NamedConfigs.GROUP.key("g");
        cluster.run(new AlterConfigs(List.of(new ConfigChange(false, group, List.of(set), Optional.empty()))));
        assertThat(cluster.image.nodeConfigs(group), is(isValid ? Map.of(set.key(), value) : Map.<String, String>of()));
    }

    @Test
    void theReferencePageIsWhatTheTableSays() throws IOException {
        Path page = Path.of("..", "docs/reference/config-topics.md");
        String expected = page();
        if (System.getProperty("golden", "").equals("update")) {
            Files.writeString(page, expected);
        }
        assertThat("run with -Dgolden=update", Files.readString(page), is(expected));
    }

    private String page() {
        StringBuilder text = new StringBuilder("""
            # Topic configuration

            Generated from the table in the code (`TopicConfigKeys`); a test holds this page against it. Names, \
            defaults and ranges are those of Apache Kafka 4.4; `durability` is ours. A topic's own setting wins over \
            the node's, then the cluster's dynamic setting under the name in the column *default from*, then the \
            node's start configuration, then the default below. Keys without effect are accepted because tools set \
            them.

            | key | type | default | valid | default from | meaning |
            |---|---|---|---|---|---|
            """);
        TopicConfigKeys.table().keys().forEach(key -> row(text, key));
        text.append("""

            ## Nodes and cluster-wide defaults

            Set on one node, or with an empty node name for all nodes. Every key of the column *default from* above, \
            and:

            | key | type | default | valid | default from | meaning |
            |---|---|---|---|---|---|
            """);
        Set<String> defaults =
                TopicConfigKeys.table().keys().stream().map(ConfigKey::nodeKey).collect(Collectors.toSet());
        NodeConfigKeys.table().keys().stream()
                .filter(key -> !defaults.contains(key.name()))
                .forEach(key -> row(text, key));
        text.append("""

            ## Groups

            Set on one group, which need not exist yet, at the Kafka port (`kafka-configs.sh --entity-type groups`).

            | key | type | default | valid | default from | meaning |
            |---|---|---|---|---|---|
            """);
        configs.table(NamedConfigs.GROUP).keys().forEach(key -> row(text, key));
        return text.toString();
    }

    private static void row(StringBuilder text, ConfigKey key) {
        text.append("| `%s` | %s | `%s` | %s | %s | %s |\n"
                .formatted(
                        key.name(),
                        key.type().name().toLowerCase(Locale.ROOT),
                        key.defaultValue(),
                        StartKeys.limitsOf(key)
                                .map(limits -> "between `" + limits.min().name() + "` and `"
                                        + limits.max().name() + "`")
                                .orElse(key.check().range()),
                        key.nodeKey().isEmpty() ? "" : "`" + key.nodeKey() + "`",
                        key.doc()));
    }
}
