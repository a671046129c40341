package io.jofka.node.queues.push;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.settings.Settings;
import java.net.InetAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DestinationsTest {
    private final Destinations destinations = Destinations.of(
            "https://hooks.example.com/mail, https://*.example.org, http://worker:*/in/", "10.20.0.0/16");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://hooks.example.com/mail",
                "HTTPS://Hooks.Example.com:443/mail/a?token=1",
                "https://a.b.example.org",
                "http://worker:81/in/é"
            })
    void aUrlBelowAPrefixIsAllowed(String url) {
        assertThat(destinations.problem(url), is(Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "mail",
                "file:///mail",
                "http://hooks.example.com/mail",
                "https://hooks.example.com:8443/mail",
                "https://hooks.example.com/mailbox",
                "https://hooks.example.com/mail/../admin",
                "https://hooks.example.com/mail/%2e%2E/admin",
                "https://hooks.example.com/mail/..;/admin",
                "https://hooks.example.com/mail/%252e%252e/admin",
                "https://hooks.example.com/mail#a",
                "https://hooks.example.com.example.net/mail",
                "https://hooks.example.com@example.net/mail",
                "https://user@hooks.example.com/mail",
                "https://example.org/",
                "https://notexample.org/",
                "https://hooks.example.com/mail\r\nHost: other",
                "http://worker:99999/in/"
            })
    void anyOtherIsRejected(String url) {
        assertThat(destinations.problem(url).isPresent(), is(true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.0.0.0",
                "10.21.0.1",
                "100.64.0.1",
                "127.0.0.1",
                "169.254.0.1",
                "172.31.0.1",
                "192.168.0.1",
                "224.0.0.1",
                "::",
                "::1",
                "::ffff:127.0.0.1",
                "64:ff9b::a00:1",
                "2002:a00:1::",
                "fd00::1",
                "fe80::1"
            })
    void anAddressThatIsNotPublicMustBeListed(String address) {
        assertThat(destinations.permits(InetAddress.ofLiteral(address)), is(false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.20.3.4", "203.0.113.9", "2001:db8::1"})
    void publicAndListedAddressesArePermitted(String address) {
        assertThat(destinations.permits(InetAddress.ofLiteral(address)), is(true));
    }

    @Test
    void nothingIsAllowedByDefaultAndAnInvalidEntryStopsTheStart() {
        assertThat(Destinations.of("", "").problem("https://hooks.example.com/").isPresent(), is(true));
        assertThrows(Settings.BadSettings.class, () -> Destinations.of("hooks.example.com", ""));
        assertThrows(Settings.BadSettings.class, () -> Destinations.of("", "10.0.0.0/33"));
    }
}
