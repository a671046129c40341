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
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys of the platform together with those of all features. */
final class ConfigKeysTest {
    private static final String NO_EFFECT = "No effect: ";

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
        Set<String> defaults =
                TopicConfigKeys.table().keys().stream().map(ConfigKey::nodeKey).collect(Collectors.toSet());
        List<ConfigKey> nodeKeys = NodeConfigKeys.table().keys().stream()
                .filter(key -> !defaults.contains(key.name()))
                .toList();
        return """
            # Topic configuration

            Names, defaults and ranges are those of Apache Kafka 4.4; `durability`, `schema.*` and `queue.*` are \
            Jofka's own. A topic that does not set a key uses the key in the column *default from*: as set for the \
            node, or else for the cluster, or else at the node's start. This page is generated from the code.

            %s
            ## Nodes and cluster-wide defaults

            Set on one node, or with an empty node name for all nodes. Every key of the column *default from* above, \
            and:

            %s
            ## Groups

            Set on one group, which need not exist yet, at the Kafka port (`kafka-configs.sh --entity-type groups`).

            %s""".formatted(
                        section(TopicConfigKeys.table().keys()),
                        section(nodeKeys),
                        section(configs.table(NamedConfigs.GROUP).keys()));
    }

    /** A table of the keys that take effect, and one of the others. */
    private static String section(Collection<ConfigKey> keys) {
        boolean inherit = keys.stream().anyMatch(key -> !key.nodeKey().isEmpty());
        StringBuilder text = new StringBuilder(
                inherit
                        ? "| key | default | valid | default from | meaning |\n|---|---|---|---|---|\n"
                        : "| key | default | valid | meaning |\n|---|---|---|---|\n");
        keys.stream().filter(key -> !key.doc().startsWith(NO_EFFECT)).forEach(key -> text.append(row(key, inherit)));
        text.append("\nThese keys are accepted because tools set them, but have no effect:\n\n");
        text.append("| key | reason |\n|---|---|\n");
        for (ConfigKey key : keys) {
            if (key.doc().startsWith(NO_EFFECT)) {
                text.append("| " + code(key.name()) + " | " + key.doc().substring(NO_EFFECT.length()) + " |\n");
            }
        }
        return text.toString();
    }

    private static String row(ConfigKey key, boolean inherit) {
        String valid = StartKeys.limitsOf(key)
                .map(limits -> "between " + code(limits.min().name()) + " and "
                        + code(limits.max().name()))
                .orElse(key.check().range());
        return "| %s | %s | %s | %s%s |\n"
                .formatted(
                        code(key.name()),
                        code(key.defaultValue()),
                        valid,
                        inherit ? code(key.nodeKey()) + " | " : "",
                        key.doc());
    }

    private static String code(String text) {
        return text.isEmpty() ? "" : "`" + text + "`";
    }
}
