package io.jofka.node.metadata;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.EffectiveConfig.Source;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.ConfigOp.Kind;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.metadata.config.GroupConfigs;
import io.jofka.node.metadata.decide.MachineFixture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NamedConfigsTest {
    private static final String HEARTBEAT = "consumer.heartbeat.interval.ms";

    private final MachineFixture cluster = new MachineFixture().nodes(1);

    private Optional<Fault> alter(String resource, ConfigOp op) {
        Outcome<String> verdict = cluster.run(
                        new AlterConfigs(List.of(new ConfigChange(false, resource, List.of(op), Optional.empty()))))
                .getFirst();
        return verdict instanceof Outcome.Rejected<String> no ? Optional.of(no.fault()) : Optional.empty();
    }

    private static ConfigOp set(String key, String value) {
        return new ConfigOp(Kind.SET, key, value);
    }

    @Test
    void aGroupHasSettingsBeforeItExistsAndIsForgottenWithTheLast() {
        assertThat(alter(NamedConfigs.GROUP.key("g"), set(HEARTBEAT, "3000")), is(Optional.empty()));
        assertThat(alter(NamedConfigs.CLIENT_METRICS.key("m"), set("metrics", "a.,b.")), is(Optional.empty()));
        assertThat(NamedConfigs.GROUP.names(cluster.image), contains("g"));
        assertThat(NamedConfigs.CLIENT_METRICS.names(cluster.image), contains("m"));
        MetadataImage again = ImageRecords.image(
                ImageRecords.of(cluster.image).stream()
                        .map(RecordCodec::bytes)
                        .map(RecordCodec::record)
                        .toList(),
                cluster.image.index(),
                cluster.image.term());
        assertThat(again.allNodeConfigs(), is(cluster.image.allNodeConfigs()));
        alter(NamedConfigs.GROUP.key("g"), new ConfigOp(Kind.DELETE, HEARTBEAT, ""));
        assertThat(NamedConfigs.GROUP.names(cluster.image), is(empty()));
    }

    @ParameterizedTest
    @CsvSource({
        "group:g, consumer.heartbeat.interval.ms, 99",
        "group:g, consumer.session.timeout.ms, 5999",
        "group:g, retention.ms, 1000",
        "client-metrics:m, interval.ms, 99",
        "client-metrics:m, match, client_id",
        "client-metrics:m, match, client_id=[",
        "client-metrics:m, match, color=red"
    })
    void badSettingsAreRefused(String resource, String key, String value) {
        assertThat(alter(resource, set(key, value)), is(Optional.of(Fault.INVALID_CONFIG)));
        assertThat(cluster.image.allNodeConfigs().keySet(), is(Set.of(BalanceState.NAME)));
    }

    @Test
    void aResourceHasAName() {
        assertThat(alter(NamedConfigs.GROUP.key(""), set(HEARTBEAT, "3000")), is(Optional.of(Fault.INVALID_PARAMETER)));
        String longName = "g".repeat(NamedConfigs.MAX_NAME_LENGTH + 1);
        assertThat(
                alter(NamedConfigs.GROUP.key(longName), set(HEARTBEAT, "3000")),
                is(Optional.of(Fault.INVALID_PARAMETER)));
    }

    @Test
    void whatIsSetForTheGroupWinsOverWhatIsSetForAll() {
        EffectiveConfigs configs = new EffectiveConfigs(1, Map.of("group." + HEARTBEAT, "1000"));
        assertThat(heartbeat(configs), is("1000 STATIC"));
        alter("", set("group." + HEARTBEAT, "2000"));
        assertThat(heartbeat(configs), is("2000 CLUSTER"));
        alter(NamedConfigs.GROUP.key("g"), set(HEARTBEAT, "3000"));
        assertThat(heartbeat(configs), is("3000 GROUP"));
    }

    private String heartbeat(EffectiveConfigs configs) {
        EffectiveConfig config = configs.named(cluster.image, NamedConfigs.GROUP, "g").stream()
                .filter(one -> one.key().equals(GroupConfigs.HEARTBEAT_INTERVAL))
                .findFirst()
                .orElseThrow();
        assertThat(
                configs.groupValue(cluster.image, "g", GroupConfigs.HEARTBEAT_INTERVAL),
                is(Optional.of(config.value())));
        assertThat(config.overridden().getLast().source(), is(Source.DEFAULT));
        return config.value() + " " + config.source();
    }
}
