package io.jofka.node.links.sync;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.stringContainsInOrder;

import io.jofka.api.model.Finding;
import io.jofka.node.links.kafka.SourceAdmin.BrokerSetting;
import io.jofka.node.links.sync.BrokerComparison.Local;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BrokerComparisonTest {
    private static final BrokerComparison HERE = new BrokerComparison(Map.of(
            "log.retention.ms", new Local("log.retention.ms", "604800000"),
            "log.retention.hours", new Local("log.retention.ms", "168"),
            "offsets.retention.minutes", new Local("jofka.groups.offset-retention", "10080"),
            "log.dirs", new Local("jofka.data-dir", "/data")));

    /** A name without a value is a hidden setting. */
    private static List<String> notes(String... settings) {
        List<BrokerSetting> broker = Stream.of(settings)
                .map(setting -> List.of(setting.split("=", 2)))
                .map(parts -> new BrokerSetting(
                        parts.getFirst(), parts.stream().skip(1).findFirst(), false))
                .toList();
        return HERE.of(broker).stream().map(Finding::text).toList();
    }

    @Test
    void aDifferenceHasTheNameAndTheValuesOfThisCluster() {
        assertThat(
                notes("offsets.retention.minutes=1", "log.retention.hours=-1"),
                contains(
                        stringContainsInOrder(
                                "log.retention.hours=-1", "log.retention.ms=-1", "log.retention.ms=604800000"),
                        stringContainsInOrder("offset-retention=60000", "offset-retention=604800000")));
    }

    @Test
    void onlyTheFinestUnitCounts() {
        assertThat(notes("log.retention.hours=1", "log.retention.ms=604800000"), empty());
        assertThat(notes("log.retention.hours=168", "log.retention.ms=5"), contains(containsString("ms=5.")));
    }

    @Test
    void aSettingWithoutAnEffectHereIsNamedOnlyIfClientsNoticeIt() {
        assertThat(
                notes("log.dirs=/kafka", "num.io.threads=64", "listeners=PLAINTEXT://:9092", "log.retention.hours=168"),
                empty());
        assertThat(notes("super.users"), contains(stringContainsInOrder("hides", "jofka.security.super-users")));
        assertThat(HERE.of(List.of(new BrokerSetting("max.connections.per.ip", Optional.of("7"), true))), empty());
    }
}
