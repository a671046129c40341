package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.settings.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class StartChecksTest {
    private final Map<String, String> given = new HashMap<>(Map.of(
            "server.address",
            "10.0.0.5",
            "jofka.tls.dir",
            "tls",
            "jofka.security.mode",
            "enforce",
            "jofka.cluster.id",
            "c"));

    private List<String> warnings() {
        Settings settings = SettingsReader.read(key -> Optional.ofNullable(given.get(key)), given.keySet());
        return StartChecks.run(settings, NodeAddresses.of(settings, ThisMachine.real()));
    }

    @Test
    void internalPortsWithoutTlsNeedAConfirmation() {
        assertThat(
                assertThrows(StartFailure.class, this::warnings).getMessage(), containsString("jofka.peer.tls=true"));
        given.put("jofka.peer.tls", "false");
        assertThat(warnings(), contains(containsString("internal ports")));
        given.put("jofka.peer.tls", "true");
        assertThat(warnings(), empty());
    }

    @Test
    void settingsThatNeedAnotherOneAreNamed() {
        given.putAll(Map.of("server.address", "127.0.0.1", "jofka.oauth.jwks", "keys.json"));
        assertThat(warnings(), contains("jofka.oauth.jwks has no effect without jofka.oauth.issuer"));
    }

    @Test
    void unitsAndCommasAreUnderstood() {
        given.putAll(
                Map.of("log.retention.ms", "30d", AccessSettings.SUPER_USERS, "User:CN=a,O=b, User:ops Group:admins"));
        Settings settings = SettingsReader.read(key -> Optional.ofNullable(given.get(key)), given.keySet());
        assertThat(settings.brokerConfigs(), hasEntry("log.retention.ms", "2592000000"));
        assertThat(
                AccessSettings.policy(settings).superUsers(), is(Set.of("User:CN=a,O=b", "User:ops", "Group:admins")));
    }
}
