package io.jofka.sdk.http;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAddressTest {
    @ParameterizedTest
    @CsvSource({
        "my_node:8080, http://my_node:8080",
        "HTTPS://a/jofka/api/v1/topics, https://a/jofka",
        "http://[::1]:1/console/, http://[::1]:1"
    })
    void addressesAsPeopleCopyThemAreAccepted(String given, String expected) {
        assertThat(NodeAddress.withScheme(NodeAddress.parse(given), false).toString(), is(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "http://ann:secret@a:8080, password",
        "PLAINTEXT://a:9092, REST port",
        "::1:8080, brackets",
        "a:99999, too large",
        "a?x=1, ?"
    })
    void othersAreExplainedWithoutTheirPasswords(String given, String reason) {
        assertThat(
                assertThrows(IllegalArgumentException.class, () -> NodeAddress.parse(given))
                        .getMessage(),
                allOf(containsString(reason), not(containsString("secret"))));
    }
}
