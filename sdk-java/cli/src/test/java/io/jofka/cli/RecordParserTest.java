package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.ProducerRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordParserTest {
    private final List<String> remarks = new ArrayList<>();

    private RecordParser parser(@Nullable String separator) {
        return new RecordParser("t", separator, remarks::add);
    }

    private static byte[] latin(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static ProducerRecord<byte[], byte[]> record(RecordParser parser, byte[] line) {
        return Objects.requireNonNull(parser.record(line, () -> "line 7 of f"));
    }

    @Test
    void textThatIsNotUtf8IsRefusedWithItsPlace() {
        IllegalArgumentException json =
                assertThrows(IllegalArgumentException.class, () -> record(parser(":"), latin("M\u00fcller:1")));
        assertThat(json.getMessage(), containsString("byte 2 (0xfc) is not UTF-8"));
        assertThrows(IllegalArgumentException.class, () -> record(parser(";"), latin("gr\u00f6\u00dfe;1")));
    }

    @Test
    void valuesKeepTheirBytesWithOneRemark() {
        RecordParser parser = parser(null);
        byte[] value = latin("M\u00fcller");
        assertThat(record(parser, value).value(), is(value));
        assertThat(record(parser, value).value(), is(value));
        assertThat(remarks, contains(containsString("line 7 of f is not UTF-8; values are stored unchanged")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  ", "\t", "\uFEFF"})
    void blankLinesHaveNoRecordWhereOneNeedsAKeyOrJson(String line) {

        assertThat(parser(";").record(utf8(line), () -> ""), nullValue());
        assertThat(record(parser(null), utf8(line)).value(), is(utf8(line)));
    }

    @Test
    void aTabMayBeWrittenAsInFormats() {
        ProducerRecord<byte[], byte[]> read = record(parser("\\t"), utf8("k\tv\tw"));
        assertThat(read.key(), is(utf8("k")));
        assertThat(read.value(), is(utf8("v\tw")));
    }

    @Test
    void aMarkInFrontOfAKeyIsNoPartOfIt() {
        assertThat(record(parser(":"), utf8("\uFEFFo-17:paid")).key(), is(utf8("o-17")));
    }

    @Test
    void quotedCellsGetOneNote() {
        List<String> notes = new ArrayList<>();
        RecordParser parser = new RecordParser("t", ";", notes::add);
        for (String line : List.of("a;{\"b\":1}", "\"a\";\"b\"", "c;\"d\"")) {
            parser.record(line.getBytes(StandardCharsets.UTF_8), () -> line);
        }
        assertThat(notes, contains(allOf(startsWith("\"a\";\"b\" has quotes"), containsString("-f csv"))));
    }
}
