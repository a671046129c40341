package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordFormatTest {
    private static String shown(String format) {
        ConsumerRecord<byte[], byte[]> record = new ConsumerRecord<>(
                "orders", 2, 41, 1000, null, "v".getBytes(StandardCharsets.UTF_8), List.of(Header.of("a", "b")));
        return new String(RecordFormat.of(format).bytes(record), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "%t-%p@%o:%T, orders-2@41:1000",
        "%k=%s, =v",
        "😀%s, 😀v",
        "%K %S %h, -1 1 a=b",
        "100 %%\\t|, '100 %\t|'",
        "value, 'v\n'",
    })
    void templatesAreFilled(String format, String expected) {
        assertThat(shown(format), is(expected));
    }

    @ParameterizedTest
    @ValueSource(strings = {"%x", "%", "%s\\", "valeu"})
    void whatIsNoFormatIsRefused(String format) {
        assertThrows(IllegalArgumentException.class, () -> RecordFormat.of(format));
    }

    @Test
    void theRefusalNamesWhatThereIs() {
        assertThat(
                assertThrows(IllegalArgumentException.class, () -> RecordFormat.of("%x"))
                        .getMessage(),
                containsString("%t %p %o"));
    }
}
