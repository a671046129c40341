package io.jofka.node.access;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AddressRangeTest {
    @ParameterizedTest
    @CsvSource({
        "10.9.0.0/16, 10.9.255.1, true",
        "10.9.0.0/16, 10.10.0.1, false",
        "10.9.3.7/23, 10.9.2.0, true",
        "0.0.0.0/0, 8.8.8.8, true",
        "0.0.0.0/0, 0:0:0:0:0:0:0:1, false",
        "2001:db8::/32, 2001:db8:1:0:0:0:0:1%eth0, true",
        "::1, 0:0:0:0:0:0:0:1, true",
        "10.0.0.1, 10.0.0.2, false",
        "10.0.0.0/8, host, false"
    })
    void aRangeContainsTheAddressesWithItsPrefix(String range, String address, boolean expected) {
        assertThat(AddressRange.parse(range).orElseThrow().contains(address), is(expected));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "host/8",
                "10.0.0/8",
                "10.0.0.0/33",
                "10.0.0.0/",
                "1::2::3",
                "1:2:3:4:5:6:7::8",
                "10.0.0.0/-1"
            })
    void otherTextIsNoRange(String text) {
        assertThat(AddressRange.parse(text), is(Optional.empty()));
    }
}
