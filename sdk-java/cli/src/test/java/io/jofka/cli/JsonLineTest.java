package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.error.DataException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonLineTest {
    private static String line(byte @Nullable [] value) {
        byte[] line = JsonLine.of(new ConsumerRecord<>(
                "t", 1, 41, 1000, "k".getBytes(StandardCharsets.UTF_8), value, List.of(Header.of("src", "web"))));
        return new String(line, StandardCharsets.UTF_8);
    }

    private static @Nullable String value(ProducerRecord<byte[], byte[]> record) {
        byte[] value = record.value();
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"total\":12.50,\"n\":12345678901234567890}",
                "[1,\"a, ]}\\\"\",{}]",
                "plain \"text\" \\ with\nlines",
                "",
                "12.50",
                "{not JSON}",
                " [1, 2] ",
                "{\n  \"a\": 1\r\n}\n",
                "{\"a\":+1}",
                "[\"a\tb\"]",
                "[01]",
                "{\"a\":1,\"a\":2}",
                "\uFEFF{}",
                "\"text\"",
                "null"
            })
    void whatIsWrittenIsReadBackByteForByte(String value) {
        String line = line(value.getBytes(StandardCharsets.UTF_8));
        assertThat(line, line.chars().filter(c -> c == '\n').count(), is(1L));
        ProducerRecord<byte[], byte[]> read = read("copy", line);
        assertThat(value(read), is(value));
        assertThat(read.topic(), is("copy"));
        assertThat(read.partition(), is(1));
        assertThat(read.headers().getFirst().toString(), is("src=web"));
    }

    @Test
    void bytesThatAreNoTextGoAsBase64AndTombstonesStayOne() {
        byte[] bytes = {(byte) 0xff, 0, 1};
        assertThat(line(bytes), containsString("\"valueBase64\":\"/wAB\""));
        assertThat(read("t", line(bytes)).value(), is(bytes));
        assertThat(read("t", line(null)).value(), is(nullValue()));
    }

    @Test
    void numbersKeepTheirDigits() {
        assertThat(value(read("t", " { \"value\" : 12.50 , \"key\":null } ")), is("12.50"));
    }

    @Test
    void whatIsPrintedIsJsonForOthersToo() {
        assertThat(line("{\"a\":+1}".getBytes(StandardCharsets.UTF_8)), containsString("\"value\":\"{"));
        assertThat(line("{\"a\":1e5}".getBytes(StandardCharsets.UTF_8)), containsString("\"value\":{"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"partition\":\"1\"}",
                "{\"partition\":1.5}",
                "{\"partition\":9999999999}",
                "{\"timestampMs\":\"2026-01-31T08:00:00Z\"}",
                "{\"valueBase64\":\"a b\"}",
                "{\"headers\":7}"
            })
    void aMemberOfAnotherKindIsNamed(String line) {
        IllegalArgumentException rejected = assertThrows(IllegalArgumentException.class, () -> read("t", line));
        assertThat(rejected.getMessage(), containsString(line.substring(2, line.indexOf(':') - 1)));
    }

    @Test
    void whatIsWrongIsSaid() {
        assertThat(
                assertThrows(IllegalArgumentException.class, () -> read("t", "{\"vlaue\":1}"))
                        .getMessage(),
                containsString("'vlaue'"));
        assertThrows(IllegalArgumentException.class, () -> read("t", "[1]"));
        assertThrows(IllegalArgumentException.class, () -> read("t", "{\"headers\":[1]}"));
        assertThrows(DataException.class, () -> read("t", "{\"value\":"));
        assertThrows(DataException.class, () -> read("t", ""));
    }

    private static ProducerRecord<byte[], byte[]> read(String topic, String line) {
        return JsonLine.read(topic, JsonLine.members(line)).record();
    }
}
