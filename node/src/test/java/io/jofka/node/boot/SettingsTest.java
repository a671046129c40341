package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.Units;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SettingsTest {
    private static Settings read(Map<String, String> given) {
        return SettingsReader.read(key -> Optional.ofNullable(given.get(key)), given.keySet());
    }

    private static List<String> faults(Map<String, String> given) {
        try {
            read(given);
            return List.of();
        } catch (Settings.BadSettings e) {
            return e.faults();
        }
    }

    @Test
    void aJournalSizeWithoutItsUnitIsReported() {
        assertThat(
                read(Map.of("jofka.log.journal-size", "256")).warnings(),
                contains(containsString("turns the journal off")));
        assertThat(read(Map.of("jofka.log.journal-size", "0")).warnings(), is(List.of()));
    }

    @Test
    void everyDefaultIsValidAndNothingCountsAsChanged() {
        assertThat(read(Map.of()).changed(), empty());
    }

    @Test
    void unknownKeyIsRefusedAndTheNearestOneNamed() {
        assertThat(
                faults(Map.of("jofka.kafkaa.port", "1")).getFirst(),
                containsString("jofka.kafkaa.port is not a known key (did you mean jofka.kafka.port?)"));
    }

    @ParameterizedTest
    @CsvSource({
        "server.prot,server.port",
        "sever.port,server.port",
        "log.retention.mss,log.retention.ms",
        "num.partition,num.partitions",
        "jofka.kafkaport,jofka.kafka.port"
    })
    void aMisspeltKeyOfAnyKindIsRefused(String key, String meant) {
        assertThat(faults(Map.of(key, "1")), contains(key + " is not a known key (did you mean " + meant + "?)"));
    }

    @Test
    void whatCannotBeSeenInAKeyIsWrittenOut() {
        assertThat(faults(Map.of("server.port\u00a0", "1")).getFirst(), startsWith("server.port<U+00A0> is not"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"server.sockets.0.port", "server.tls.enabled", "java.version", "user.name", "metrics.enabled"})
    void keysOfOthersAreLeftAlone(String key) {
        assertThat(faults(Map.of(key, "1")), empty());
    }

    @Test
    void defaultsOfTopicsCanBeSetAtTheStart() {
        Settings settings = read(Map.of("num.partitions", "7", "log.durability", "replicated"));

        assertThat(settings.brokerConfigs(), is(Map.of("num.partitions", "7", "log.durability", "replicated")));
        assertThat(faults(Map.of("num.partitions", "many")), contains(startsWith("num.partitions must be")));
    }

    @ParameterizedTest
    @CsvSource({
        "JOFKA_KAFKA_PROT,did you mean JOFKA_KAFKA_PORT?",
        "JOFKA_KAFKA_ADVERTIZED_PORT,did you mean JOFKA_KAFKA_ADVERTISED_PORT?",
        "JOFKA_COFFEE_STRENGTH,docs/reference/config.md lists all settings"
    })
    void unknownVariablesAreRefused(String name, String advice) {
        assertThat(SettingKeyCheck.environmentFault(name, "1").orElse(""), containsString(advice));
    }

    @ParameterizedTest
    @CsvSource({
        "JOFKA_KAFKA_PORT,9092",
        "JOFKA_CLUSTER_ID_FILE,/run/secrets/id",
        "JOFKA_SERVICE_HOST,10.0.0.7",
        "JOFKA_SERVICE_PORT,9092",
        "JOFKA_SERVICE_PORT_HTTP,8080",
        "JOFKA_PORT,tcp://10.0.0.7:9092",
        "JOFKA_PORT_9092_TCP_ADDR,10.0.0.7",
        "JOFKA_KAFKA_PORT_9092_TCP,tcp://10.0.0.7:9092",
        "JOFKA_HEAP,1g",
        "JOFKA_TOKEN,abc",
        "JOFKA_OPTS,-Dx=y",
        "JOFKA_CONFIG,jofka.yaml",
        "JOFKA_CLUSTER,x",
        "PATH,/bin"
    })
    void variablesOfSettingsThePlatformAndTheLauncherAreAccepted(String name, String value) {
        assertThat(SettingKeyCheck.environmentFault(name, value), is(Optional.empty()));
    }

    @Test
    void aFileCanHoldTheValueOfAVariable(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("id"), "orders\n");
        assertThat(
                ValueFiles.read(Map.of(
                        "JOFKA_CLUSTER_ID_FILE", file.toString(),
                        "JOFKA_KAFKA_PORT", "tcp://10.0.0.7:9092",
                        "JOFKA_KAFKA_PORT_FILE",
                                Files.writeString(directory.resolve("port"), "9093")
                                        .toString())),
                is(Map.of("jofka.cluster.id", "orders", "jofka.kafka.port", "9093")));
        Map<String, String> wrong = Map.of(
                "JOFKA_CLUSTER_ID_FILE", file.toString(),
                "JOFKA_CLUSTER_ID", "payments",
                "JOFKA_RACK_FILE", directory.resolve("absent").toString());
        assertThat(
                assertThrows(Settings.BadSettings.class, () -> ValueFiles.read(wrong))
                        .faults(),
                containsInAnyOrder(
                        "JOFKA_CLUSTER_ID and JOFKA_CLUSTER_ID_FILE are both set; remove one of them",
                        "JOFKA_RACK_FILE=" + directory.resolve("absent") + " cannot be read"));
    }

    @Test
    void allFaultsAreToldAtOnce() {
        assertThat(
                faults(Map.of("server.port", "70000", "jofka.kafka.idle", "soon", "jofka.kafka.max-frame", "1")),
                containsInAnyOrder(
                        "server.port=70000 must be between 0 and 65535",
                        "jofka.kafka.idle=soon must be a duration such as 250ms, 30s, 10m, 7d or PT30S",
                        "jofka.kafka.max-frame=1 must be between 1024 and 1073741824 bytes"));
    }

    @ParameterizedTest
    @CsvSource({"250ms,250", "30s,30000", "10m,600000", "7d,604800000", "PT1.5S,1500", "12,12"})
    void durationsAreReadInMilliseconds(String text, long expectedMs) {
        assertThat(Units.durationMs(text), is(expectedMs));
    }

    @ParameterizedTest
    @CsvSource({"512,512", "64KiB,65536", "16MiB,16777216", "1g,1073741824", "2 TiB,2199023255552"})
    void sizesAreReadInBytes(String text, long expected) {
        assertThat(Units.sizeBytes(text), is(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "jofka.kafka.idle,''",
        "jofka.kafka.idle,9999999999999999999d",
        "jofka.rest.max-body,1e9",
        "server.port,0x10",
        "jofka.boot.train,yes",
        "jofka.data-dir,''"
    })
    void nonsenseIsRejected(String key, String value) {
        assertThat(faults(Map.of(key, value)).size(), is(1));
    }

    @Test
    void theConfigPageListsEveryKey() throws IOException {
        StringBuilder page = new StringBuilder("""
            # Node configuration

            Set these keys in `jofka.yaml` (in the node's working directory, or the file named by `-Djofka.config=FILE`
            or `JOFKA_CONFIG`), as environment variables (`JOFKA_KAFKA_PORT` for `jofka.kafka.port`) or on the command
            line (`./jofka up jofka.kafka.port=9093`). Later sources override earlier ones, and all override the defaults
            of `--secure`. A variable that ends in `_FILE` names a file with the value: `JOFKA_CLUSTER_ID_FILE=/run/secrets/id`.
            [Kafka's broker settings](#kafkas-broker-settings) such as `num.partitions` and `log.retention.ms` are set the same way.

            This prints every setting with its source, and the warnings, without starting a node:

            ```sh
            ./jofka config check jofka.kafka.port=9093 log.retention.ms=30d
            ```
            ```text
            SETTING ... VALUE ... SOURCE
            ...
            jofka.kafka.port ... 9093 ... argument
            ...
            log.retention.ms ... 2592000000 ... argument
            ```

            - **Every setting takes effect or is reported.** An invalid value or a misspelled key stops the start. Anything else that looks like
              a setting and has no effect causes a warning. A stray key for the data directory, log retention or security stops the start;
              a variable that only resembles one, or an empty value that hides no other, causes a warning.
            - **Units.** Sizes accept KiB, MiB, GiB and TiB (also as `k` or `Ki`), and KB, MB, GB and TB as powers of 1,000. Durations
              accept ms, s, m, h, d, w and ISO 8601. This also holds for Kafka's names, and for configurations that REST or the command
              line set.
            - **Variables.** `${NAME}` and `${NAME:default}` are replaced in all values; `~` and `$NAME` only in paths.
            - **The file** is UTF-8, or UTF-16 with a byte order mark. Sections of one name are merged, and a list can stand for
              values with commas. Other text is taken literally: the rack `010` does not become 8, and `no` does not become false.
            """);
        page.append(SettingsTables.bySubject());
        page.append(kafkasSettings());
        Path file = Path.of("../docs/reference/config.md");
        if ("update".equals(System.getProperty("golden"))) {
            Files.writeString(file, page);
        }
        assertThat(Files.readString(file), is(page.toString()));
    }

    private static String kafkasSettings() {
        StringBuilder page = new StringBuilder("""

            ## Kafka's broker settings
            Each broker setting of Kafka 4.4 either applies, or the node starts with a warning that it has no effect. Give
            them like the keys above; the variable for `delete.topic.enable` is `DELETE_TOPIC_ENABLE`. Variables that
            begin with `KAFKA_` or end in `_FILE` only cause the warning. `kafka-configs.sh --describe --all` shows the
            effective values. The defaults of topics and groups are in [config-topics.md](config-topics.md).

            **Kafka's security settings have no effect**: `listeners`, `ssl.*`, `sasl.*`, `authorizer.class.name` and the
            like. The warning says which protection the node has; [security.md](../operate/security.md) says how to set it up.

            In the next two tables, a positive number outside the range is replaced by the nearest valid one, and any
            other invalid number is ignored, both with a warning. An invalid `log.retention.*` stops the start instead.

            | key | default | valid | meaning |
            |---|---|---|---|
            """);
        StartKeys.table()
                .keys()
                .forEach(key -> page.append("| `%s` | `%s` | %s | %s |\n"
                        .formatted(key.name(), key.defaultValue(), key.check().range(), key.doc())));
        page.append("""

            These set another key, unless that one is set too:

            | key | sets |
            |---|---|
            """);
        Stream.concat(KafkaSettings.COARSE.stream(), KafkaSettings.SYNONYMS.stream())
                .forEach(synonym -> page.append("| `%s` | `%s` |\n".formatted(synonym.name(), synonym.setting())));
        return page + "| `" + KafkaSettings.RACK + "` | `jofka.rack` |\n";
    }
}
