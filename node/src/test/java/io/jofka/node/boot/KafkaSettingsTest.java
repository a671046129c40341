package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.node.groups.Groups;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.config.GroupConfigs;
import io.jofka.node.metadata.config.KafkaBrokerKeys;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.settings.Settings;
import io.jofka.node.transactions.Transactions;
import io.jofka.node.transactions.machine.TransactionSettings;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code -Drecord=all}, first records the names of Kafka's settings from the jars of the comparison. */
final class KafkaSettingsTest {
    private static final Path RECORDED = Path.of("src/test/resources/kafka-broker-settings.txt");

    @BeforeAll
    static void record() throws IOException, ReflectiveOperationException {
        if (!"all".equals(System.getProperty("record"))) {
            return;
        }
        List<URL> jars = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("../tests/target/kafka/node"), "*.jar")) {
            for (Path jar : files) {
                jars.add(jar.toUri().toURL());
            }
        }
        try (URLClassLoader kafka =
                new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Object definition = kafka.loadClass("kafka.server.KafkaConfig")
                    .getMethod("configDef")
                    .invoke(null);
            Set<?> names = (Set<?>) definition.getClass().getMethod("names").invoke(definition);
            Files.write(RECORDED, names.stream().map(String::valueOf).sorted().toList());
        }
    }

    /** Looks keys up as MicroProfile Config does in the environment. */
    private static Settings read(Map<String, String> given) {
        return SettingsReader.read(
                key -> Optional.ofNullable(given.getOrDefault(key, given.get(SettingKeyCheck.environmentName(key)))),
                given.keySet());
    }

    private static Map<String, String> described(Settings settings) {
        Map<String, String> values = new HashMap<>();
        StartConfigs.of(settings, List.of(), KafkaLimits.defaults())
                .forEach(config -> values.put(config.name(), config.value()));
        NodeConfigFactory.configs(settings)
                .node(MetadataImage.empty(), "1")
                .forEach(config -> values.put(config.key().name(), config.value()));
        return values;
    }

    @Test
    void ourListIsKafkasAndThatOfItsAuthorizer() throws IOException {
        Set<String> names = new TreeSet<>(Files.readAllLines(RECORDED));
        names.addAll(List.of("super.users", "allow.everyone.if.no.acl.found"));
        assertThat(new TreeSet<>(KafkaBrokerKeys.names()), is(names));
    }

    @Test
    void eachSettingOfKafkaIsEitherInEffectOrNamedInAWarning() throws IOException {
        for (String name : Files.readAllLines(RECORDED)) {
            String value = NodeConfigKeys.table()
                    .key(name)
                    .map(key -> key.problem("7000").isEmpty() ? "7000" : key.defaultValue())
                    .orElse(name.endsWith(".enable") ? "false" : "700");
            for (String given : List.of(name, SettingKeyCheck.environmentName(name))) {
                Settings settings = read(Map.of(given, value));
                if (settings.warnings().stream().noneMatch(text -> text.contains(given) || text.contains(name))) {
                    assertThat(described(settings), hasEntry(name, value));
                    assertThat(name, settings.changed(), not(empty()));
                }
            }
        }
    }

    @Test
    void limitsAndRetentionReachTheCoordinators() {
        Settings settings = read(Map.of(
                "group.min.session.timeout.ms", "1000",
                "GROUP_MAX_SESSION_TIMEOUT_MS", "9000",
                "group.initial.rebalance.delay.ms", "0",
                "group.max.size", "12",
                "offsets.retention.minutes", "43200",
                "offset.metadata.max.bytes", "10",
                "transaction.max.timeout.ms", "3600000",
                "transactional.id.expiration.ms", "5000"));
        GroupSettings groups =
                Groups.config(settings, NodeConfigFactory.configs(settings)).groups();
        TransactionSettings transactions = Transactions.settings(settings, NodeConfigFactory.configs(settings));

        assertThat(settings.warnings(), empty());
        assertThat(
                List.of(groups.minSessionTimeoutMs(), groups.maxSessionTimeoutMs(), groups.initialDelayMs()),
                contains(1_000, 9_000, 0));
        assertThat(List.of(groups.maxMembers(), groups.maxOffsetMetadata()), contains(12, 10));
        assertThat(groups.offsetRetentionMs(), is(43_200 * 60_000L));
        assertThat(transactions.maxTimeoutMs(), is(3_600_000));
        assertThat(transactions.expiryMs(), is(5_000L));
    }

    @Test
    void withoutSettingsTheDefaultsOfTheComponentsApply() {
        Settings settings = read(Map.of());
        assertThat(settings.warnings(), empty());
        assertThat(Groups.config(settings, NodeConfigFactory.configs(settings)).groups(), is(GroupSettings.DEFAULTS));
        assertThat(
                Transactions.settings(settings, NodeConfigFactory.configs(settings)), is(TransactionSettings.DEFAULTS));
    }

    @ParameterizedTest
    @CsvSource({
        "group.consumer.min.session.timeout.ms=1000 group.consumer.session.timeout.ms=2000,2000,0",
        "group.consumer.max.session.timeout.ms=30000,30000,0",
        "group.consumer.min.session.timeout.ms=50000,50000,0",
        "group.consumer.session.timeout.ms=2000,6000,1",
        "group.consumer.max.session.timeout.ms=3000,3000,1"
    })
    void theSessionTimeoutOfGroupsStaysWithinItsLimits(String given, String effective, int warnings) {
        Settings settings = read(pairs(given));
        EffectiveConfigs configs = NodeConfigFactory.configs(settings);

        assertThat(
                configs.groupValue(MetadataImage.empty(), "g", GroupConfigs.SESSION_TIMEOUT),
                is(Optional.of(effective)));
        assertThat(described(settings), hasEntry("group.consumer.session.timeout.ms", effective));
        assertThat(settings.warnings().toString(), settings.warnings().size(), is(warnings));
    }

    @ParameterizedTest
    @CsvSource({
        "log.retention.hours=2,log.retention.ms,7200000,",
        "log.retention.hours=-1,log.retention.ms,-1,",
        "log.roll.hours=1,log.roll.ms,3600000,",
        "broker.rack=a,broker.rack,a,",
        "delete.topic.enable=FALSE,delete.topic.enable,false,",
        "offsets.retention.minutes=60 jofka.groups.offset-retention=1h,offsets.retention.minutes,60,",
        "log.retention.hours=2 log.retention.minutes=1,log.retention.ms,60000,log.retention.minutes is also set",
        "log.retention.hours=2 log.retention.ms=5,log.retention.ms,5,log.retention.ms is also set",
        "offsets.retention.minutes=1 jofka.groups.offset-retention=7d,offsets.retention.minutes,10080,is also set",
        "offsets.retention.minutes=2147483647,offsets.retention.minutes,5256000,5256000 applies",
        "offsets.retention.minutes=long,offsets.retention.minutes,10080,has no effect",
        "connections.max.idle.ms=-1,connections.max.idle.ms,600000,has no effect",
        "delete.topic.enable=no,delete.topic.enable,false,false applies",
        "delete.topics.enable=false,delete.topic.enable,true,did you mean delete.topic.enable",
        "delete-topic-enable=false,delete.topic.enable,true,set delete.topic.enable",
        "KAFKA_DELETE_TOPIC_ENABLE=false,delete.topic.enable,true,variable DELETE_TOPIC_ENABLE",
        "NUM_PARTITIONS_FILE=/a,num.partitions,1,variable NUM_PARTITIONS",
        "node.id=5,node.id,1,use server.node-id",
        "log.dirs.0=/a,node.id,1,use jofka.data-dir",
        "log.flush.interval.ms=1,node.id,1,has no effect: durability determines"
    })
    void aSettingAppliesOrAWarningSaysWhatDoes(String given, String name, String effective, @Nullable String warning) {
        Settings settings = read(pairs(given));
        assertThat(described(settings), hasEntry(name, effective));
        if (warning == null) {
            assertThat(settings.warnings(), empty());
        } else {
            assertThat(settings.warnings(), contains(containsString(warning)));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "authorizer.class.name",
                "super.users",
                "listeners",
                "ssl.keystore.password",
                "SSL_CLIENT_AUTH",
                "KAFKA_CFG_SASL_ENABLED_MECHANISMS",
                "listener.name.outside.plain.sasl.jaas.config"
            })
    void aSecuritySettingIsNamedAsNoProtectionAndItsValueIsNotShown(String name) {
        Settings settings = read(Map.of(name, "s3cret"));
        assertThat(
                settings.warnings(),
                contains(
                        startsWith(name + " has no effect: use "),
                        allOf(containsString("NOT protected by " + name), containsString("anyone may do everything"))));
        assertThat(settings.warnings(), everyItem(not(containsString("s3cret"))));
        assertThat(settings.changed(), empty());
    }

    @Test
    void theSecurityModeOfTheClusterIsNoSettingOfTheStart() {
        Settings settings = read(Map.of("security.mode", "enforce"));
        assertThat(settings.warnings(), hasItem(containsString("NOT protected by security.mode")));
        assertThat(described(settings), hasEntry("security.mode", "off"));
    }

    private static Map<String, String> pairs(String text) {
        return Stream.of(text.split(" ", -1))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }
}
