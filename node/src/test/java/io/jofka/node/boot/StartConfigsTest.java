package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.is;

import io.jofka.node.kafka.BindAddress;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.StartConfig;
import io.jofka.node.settings.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class StartConfigsTest {
    private static Map<String, String> values(Map<String, String> given) {
        Settings settings = SettingsReader.read(key -> Optional.ofNullable(given.get(key)), List.of());
        Map<String, String> values = new TreeMap<>();
        for (StartConfig config : StartConfigs.of(
                settings,
                List.of(new BindAddress("kafka", "127.0.0.1", 1234), new BindAddress("kafka-outside", "0.0.0.0", 9094)),
                KafkaLimits.defaults())) {
            boolean known = io.jofka.node.metadata.config.NodeConfigKeys.table()
                    .key(config.name())
                    .isPresent();
            assertThat(
                    config.name() + " is told once",
                    known || values.put(config.name(), config.value()) != null,
                    is(false));
        }
        return values;
    }

    @Test
    void settingsAreToldInTheNamesAndUnitsOfKafka() {
        Map<String, String> values = values(Map.of(
                "server.node-id", "3",
                "server.roles", "both",
                "server.cluster.peers", "5@c:9,3@a:7,4@b:8",
                "jofka.cluster.id", "x",
                "jofka.groups.offset-retention", "2h",
                "log.retention.ms", "7200000"));
        assertThat(values, hasEntry("node.id", "3"));
        assertThat(values, hasEntry("process.roles", "broker,controller"));
        assertThat(values, hasEntry("controller.quorum.voters", "3@a:7,4@b:8,5@c:9"));
        assertThat(values, hasEntry("listeners", "PLAINTEXT://127.0.0.1:1234,KAFKA-OUTSIDE://0.0.0.0:9094"));
        assertThat(values, hasEntry("offsets.retention.minutes", "120"));
        assertThat(values, hasEntry("log.retention.hours", "2"));
    }

    @Test
    void withoutSettingsTheDefaultsAreTold() {
        Map<String, String> values = values(Map.of());
        assertThat(values, hasEntry("log.retention.hours", "168"));
        assertThat(values, hasEntry("offsets.retention.minutes", "10080"));
        assertThat(values, hasEntry("delete.topic.enable", "true"));
    }
}
