package io.jofka.node.metadata.config;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names, defaults and ranges are Kafka's, held against the table in Kafka's own jar. */
class TopicConfigKeysTest {
    private static final Set<String> NOT_KAFKAS = Set.of(
            "durability",
            "schema.key",
            "schema.key.version",
            "schema.value.version",
            "schema.subjects",
            "schema.value",
            "message.downconversion.enable");

    @Test
    void everyKeyHasKafkasTypeDefaultAndSynonym() {
        for (ConfigKey key : TopicConfigKeys.table().keys()) {
            if (NOT_KAFKAS.contains(key.name())) {
                continue;
            }
            ConfigDef.ConfigKey theirs =
                    Objects.requireNonNull(LogConfig.configKeys().get(key.name()), key.name());
            assertThat(key.name(), key.type().name(), is(theirs.type.name()));
            String value = ConfigDef.convertToString(theirs.defaultValue, theirs.type);
            assertThat(key.name(), key.defaultValue(), is(value));
            String synonym = ServerTopicConfigSynonyms.TOPIC_CONFIG_SYNONYMS.getOrDefault(key.name(), "");
            assertThat(key.name(), key.nodeKey(), is(synonym));
        }
    }

    @Test
    void everyKeyOfKafkaIsKnown() {
        for (String name : LogConfig.nonInternalConfigNames()) {
            assertThat(name, TopicConfigKeys.table().key(name).isPresent(), is(true));
        }
    }

    @Test
    void whatKafkaRefusesIsRefusedAndWhatItTakesIsTaken() {
        String[] values = {
            "",
            "-2",
            "-1",
            "0",
            "1",
            "4",
            "5.5",
            "0.5",
            "9",
            "10",
            "18",
            "22",
            "23",
            "-131073",
            "1048575",
            "1048576",
            "2147483647",
            "2147483648",
            "9223372036854775807",
            "9223372036854775808",
            "true",
            "TRUE",
            "no",
            "gzip",
            "none",
            "compact",
            "compact,delete",
            "compact, delete",
            "compact,compact",
            "CreateTime",
            "x,y",
            "*",
            "1:2",
            "1:2,3:4",
            "1:",
            "1e3",
            " 7 ",
            "0x10",
            "٣"
        };
        for (ConfigKey key : TopicConfigKeys.table().keys()) {
            if (NOT_KAFKAS.contains(key.name())) {
                continue;
            }
            ConfigDef def = LogConfig.configDefCopy();
            for (String value : values) {
                boolean theirs = kafkaTakes(def, key.name(), value);
                assertThat(key.name() + "=" + value, key.problem(value).isEmpty(), is(theirs));
            }
        }
    }

    private static boolean kafkaTakes(ConfigDef def, String name, String value) {
        try {
            ConfigDef.ConfigKey key = Objects.requireNonNull(def.configKeys().get(name), name);
            Object parsed = ConfigDef.parseType(name, value, key.type);
            if (key.validator != null) {
                // Kafka drops the duplicates of a list first
                key.validator.ensureValid(
                        name,
                        parsed instanceof List<?> list
                                ? list.stream().distinct().toList()
                                : parsed);
            }
            return true;
        } catch (ConfigException e) {
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "durability,forced,true",
        "durability,replicated,true",
        "durability,Forced,false",
        "retention.bytes,-2,true"
    })
    void ourOwnKeysAreChecked(String name, String value, boolean valid) {
        assertThat(TopicConfigKeys.table().problem(name, value).isEmpty(), is(valid));
    }

    @Test
    void unknownKeysAreRefusedWithoutEchoingControlCharacters() {
        Optional<String> problem = TopicConfigKeys.table().problem("bad\nkey", "1");
        assertThat(problem, equalTo(Optional.of("Unknown configuration 'bad?key'")));
    }

    @Test
    void settingsThatContradictEachOtherAreRefused() {
        Map<String, String> configs = Map.of("min.compaction.lag.ms", "10", "max.compaction.lag.ms", "9");
        assertThat(TopicConfigKeys.conflict(configs), is(not(Optional.empty())));
    }
}
