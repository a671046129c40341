package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.boot.launcher.NodeVariables;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.settings.Setting;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StraySettingsTest {
    private final StraySettings strays = new StraySettings();

    @ParameterizedTest
    @CsvSource({
        "data-dir, jofka.data-dir",
        "dataDir, jofka.data-dir",
        "tls.dir, jofka.tls.dir",
        "node.jofka.security.mode, jofka.security.mode",
        "retention.ms, log.retention.ms",
        "server.sockets.0.port, server.address"
    })
    void whatCouldLoseDataOrOpenADoorIsAFault(String key, String meant) {
        strays.key(key, "f");
        assertThat(strays.faults(), contains(containsString(meant)));
    }

    @ParameterizedTest
    @CsvSource({
        "rack, jofka.rack",
        "port, server.port",
        "colour, has no effect",
        "metrics.enabled, has no effect",
        "server.host, server.address",
        "server.max-payload-size, web server"
    })
    void otherKeysAreNamed(String key, String advice) {
        strays.key(key, "f");
        assertThat(strays.faults(), empty());
        assertThat(strays.warnings(), contains(allOf(startsWith(key), containsString(advice))));
    }

    @Test
    void onlyVariablesThatResembleASettingAreNamed() {
        List.of("PATH", "SERVER_PORT", "NUM_PARTITIONS", "DATA_DIR", "SERVER_ADRESS")
                .forEach(name -> strays.variable(name, "1"));
        strays.variable("KAFKA_PORT", "tcp://10.0.0.1:9092");
        assertThat(strays.warnings(), contains(containsString("JOFKA_DATA_DIR"), containsString("SERVER_ADDRESS")));
    }

    @Test
    void pathsAreExpandedAsByAShell() {
        Map<String, String> environment = Map.of("HOME", "/home/ann", "ROOT", "/srv");
        assertThat(ShellText.expand("~/a~", environment), is("/home/ann/a~"));
        assertThat(ShellText.expand("$ROOT/data", environment), is("/srv/data"));
        assertThat(
                assertThrows(IllegalArgumentException.class, () -> ShellText.expand("$NONE/data", environment))
                        .getMessage(),
                is("NONE"));
    }

    @Test
    void theLauncherRemembersTheVariableOfEveryCriticalSetting() throws IOException {
        List<String> variables = Stream.concat(
                        SettingsTable.ALL.stream().map(Setting::key),
                        NodeConfigKeys.table().keys().stream().map(ConfigKey::name))
                // the launcher passes the data directory as an argument
                .filter(key -> SettingKeyCheck.isCritical(key) && !key.equals("jofka.data-dir"))
                .map(SettingKeyCheck::environmentName)
                .toList();
        assertThat(variables, everyItem(matchesPattern(NodeVariables.CRITICAL)));
    }
}
