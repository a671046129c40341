package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostNamesTest {
    private final Map<String, String> given = new HashMap<>(Map.of("server.address", "0.0.0.0"));

    private boolean isAllowed(String host) {
        var settings = SettingsReader.read(key -> Optional.ofNullable(given.get(key)), given.keySet());
        return NodeConfigFactory.rest(settings, "jofka-0.jofka-nodes.shop.svc")
                .allowedHosts()
                .contains(host);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node",
                "10.0.0.7",
                "[fd00::7]",
                "host.docker.internal",
                "jofka.shop",
                "jofka.shop.svc",
                "jofka.shop.svc.cluster.local",
                "jofka-0.jofka-nodes",
                "jofka-0.jofka-nodes.shop"
            })
    void containersAndPodsAreReachedByTheirUsualNamesAlsoBesideAListedOne(String host) {
        assertThat(isAllowed(host), is(true));
        given.put("jofka.rest.allowed-hosts", "kafka.example.com");
        assertThat(isAllowed(host), is(true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pages.example", "other.shop", "jofka.shop.svc.pages.example", "10.0.0.7.pages.example"})
    void withoutLoginsAPublicNameMustBeListed(String host) {
        assertThat(isAllowed(host), is(false));
        given.put("jofka.rest.allowed-hosts", host + ":443");
        assertThat(isAllowed(host), is(true));
    }

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0,   enforce, false, true",
        "0.0.0.0,   enforce, true,  false",
        "0.0.0.0,   observe, false, false",
        "127.0.0.1, enforce, false, false"
    })
    void allNamesAreAcceptedOnlyWhereEverybodyLogsIn(String address, String mode, String anonymous, boolean expected) {
        given.putAll(Map.of(
                "server.address", address, AccessSettings.MODE, mode, AccessSettings.ALLOW_ANONYMOUS, anonymous));
        assertThat(isAllowed("pages.example"), is(expected));
    }
}
