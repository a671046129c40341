package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class InputOptionsTest {
    private static final String ROW = "{\"id\":\"007\",\"total\":\"1,5 ö\"}";

    private final List<String> notes = new ArrayList<>();

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private RecordInput open(InputStream content, String... options) throws IOException {
        InputOptions input = CommandLine.populateCommand(new InputOptions(), options);
        input.check();
        return input.open("t", false, new InputFile("f", content), notes::add);
    }

    /** Each record as its value, after its key and its headers if it has some. */
    private List<String> read(byte[] content, String... options) throws IOException {
        RecordInput records = open(new ByteArrayInputStream(content), options);
        List<String> read = new ArrayList<>();
        for (RecordInput.InputRecord next = records.next(); next != null; next = records.next()) {
            byte[] key = next.record().key();
            byte[] value = next.record().value();
            read.add((key == null ? "" : JsonLine.text(key) + "=")
                    + (next.record().headers().isEmpty() ? "" : next.record().headers())
                    + (value == null ? "null" : JsonLine.text(value)));
        }
        return read;
    }

    private String rejection(byte[] content, String... options) {
        return String.valueOf(
                assertThrows(Exception.class, () -> read(content, options)).getMessage());
    }

    @ParameterizedTest
    @CsvSource({
        "'a\nb\n', a|b",
        "'a\r\n\r\nb\r\n', a||b",
        "'\uFEFFa\nb', a|b",
        "'a\rb\n', 'a\rb'",
        "'{\"a\":1}\n[2]', '{\"a\":1}|[2]'"
    })
    void linesHaveNeitherEndsNorTheMarkOfTheirFile(String text, String expected) throws IOException {
        assertThat(read(utf8(text)), is(List.of(expected.split("\\|", -1))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\0", "a\0b", "a\0", "\0a"})
    void zerosAreKept(String text) throws IOException {
        assertThat(read(utf8(text + "\n")), contains(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id,total\n007,\"1,5 ö\"\n",
                "\uFEFFid;total\r\n007;1,5 ö\r\n;\r\n\r\n",
                "id\ttotal\t\r007\t1,5 ö\t\r",
                "# exported; by ann\nid;total\n007;1,5 ö",
                "sep=|\nid|total\n007|1,5 ö",
                "Orders of May;\n;\nid;total\n007;1,5 ö\n\uFEFFid;total\n",
                "id, total\n007, \"1,5 ö\"\n",
                "\"id\",\"total\"\n\"007\",\"1,5 ö\""
            })
    void aTableIsReadAsSpreadsheetsSaveIt(String text) throws IOException {
        assertThat(read(utf8(text), "-f", "csv", "--key-field", "id"), contains("007=" + ROW));
    }

    @ParameterizedTest
    @CsvSource({
        "'id,a\n1,\"x\n2,y\n', not closed",
        "'1,a\n2,b\n', looks like data",
        "'id,id\n1,2', two columns",
        "'name,city\nann,Rome,IT\nbob,Oslo,NO', fewer cells",
        "'name\nSmith, J\nLee, K', fewer cells",
        "'Orders,May\nid,name\n1,a\n2,b', may be the header",
        "'id,a\n1,x\n2,y\n3,x,z', 3 cells",
        "'id,a\n1,\"x\"y\"\n', quote"
    })
    void aTableThatIsAmbiguousIsRefused(String text, String cause) {
        assertThat(rejection(utf8(text), "-f", "csv"), containsString(cause));
    }

    @Test
    void encodingsAndGzipAreRead() throws IOException {
        String text = "id\ttotal\r\n007\t1,5 ö\r\n";
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write(text.getBytes(Charset.forName("x-UTF-16LE-BOM")));
        }
        assertThat(read(packed.toByteArray(), "-f", "tsv"), contains(ROW));
        assertThat(
                read(text.getBytes(StandardCharsets.ISO_8859_1), "-f", "csv", "--encoding", "windows-1252"),
                contains(ROW));
        assertThat(rejection(text.getBytes(StandardCharsets.ISO_8859_1), "-f", "csv"), containsString("--encoding"));
        assertThat(rejection(text.getBytes(StandardCharsets.UTF_16LE)), containsString("UTF-16LE"));
        assertThrows(EOFException.class, () -> read(Arrays.copyOf(packed.toByteArray(), packed.size() - 9)));
    }

    @Test
    void aGzipFileIsReadWholeOrRefusedWhereverItIsCutOrDamaged() throws IOException {
        ByteArrayOutputStream member = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(member)) {
            gzip.write(utf8("a\n"));
        }
        int size = member.size();
        member.write(member.toByteArray());
        byte[] both = member.toByteArray();
        assertThat(read(both), contains("a", "a"));
        for (int length = size + 1; length < both.length; length++) {
            byte[] cut = Arrays.copyOf(both, length);
            assertThrows(IOException.class, () -> read(cut));
        }
        both[size] = 'x';
        assertThat(rejection(both), containsString("not gzip"));
    }

    @Test
    void gzipMembersMayEndAnywhereInTheBuffer() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        for (int i = 0; i < 3; i++) {
            try (OutputStream gzip = new GZIPOutputStream(packed)) {
                gzip.write('a');
            }
        }
        for (int buffer = 1; buffer <= packed.size(); buffer++) {
            try (InputStream in = new StrictGzip(new ByteArrayInputStream(packed.toByteArray()), buffer)) {
                assertThat(in.readAllBytes(), is(utf8("aaa")));
            }
        }
    }

    @Test
    void aKeyThatUtf8CannotStoreIsRefused() {
        assertThat(
                rejection(utf8("{\"id\":\"\\ud800\"}"), "-f", "values", "--key-field", "id"),
                containsString("surrogate"));
    }

    @Test
    void quotesCanBeTextAndKcatsBytesStayBytes() throws IOException {
        assertThat(
                read(utf8("id\tname\n1\t\"open\n2\tb"), "--no-quotes"),
                contains(containsString("open"), containsString("b")));
        byte[] dump = "{\"offset\":0,\"payload\":\"\u00ff\\u0000\"}".getBytes(StandardCharsets.ISO_8859_1);
        assertThat(
                Objects.requireNonNull(open(new ByteArrayInputStream(dump), "-f", "json")
                                .next())
                        .record()
                        .value(),
                is(new byte[] {-1, 0}));
    }

    @Test
    void binaryFilesAreRefused() {
        byte[] noise = new byte[4_000];
        new Random(1).nextBytes(noise);
        assertThat(rejection(noise), containsString("--format whole"));
        assertThat(rejection(utf8("PK\3\4sheet"), "-f", "csv"), containsString("save a spreadsheet as CSV"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[\n  {\n    \"id\": 1.50\n  },\n  \"a ]\",\n  2\n]\n", "{\r\n\"id\": 1.50}\"a ]\" 2"})
    void jsonThatSpansLinesIsNotCutToPieces(String text) throws IOException {
        assertThat(read(utf8(text)), contains("{\"id\":1.50}", "\"a ]\"", "2"));
        assertThat(notes, contains(containsString("read as JSON")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"[1,2", "[1 2]", "[1,]", "{\"a\":1\n{\"a\":2}", "{\"a\":\"x\n\"}", "[1]\n[2]", "{a:1}", "}"})
    void brokenJsonIsRefused(String text) {
        assertThat(rejection(utf8(text), "-f", "values"), matchesPattern(".*(closed|comma|follows|Invalid JSON).*"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"topic\":\"a\",\"partition\":0,\"offset\":4,\"tstype\":\"create\",\"ts\":5,\"broker\":1,\"headers\":[\"h\",\"1\"],\"key\":\"k\",\"payload\":\"v\"}",
                "{\"key\":\"k\",\"value\":\"v\",\"headers\":[{\"key\":\"h\",\"value\":\"1\"}]}\n{\"cursor\":\"c\",\"atEnd\":true}",
                "{\"records\":[{\"key\":\"k\",\"value\":\"v\",\"timestamp\":\"2026-01-01T00:00:00Z\",\"headers\":{\"h\":\"1\"}}],\"cursor\":\"c\",\"atEnd\":true}"
            })
    void dumpsGiveTheirRecords(String text) throws IOException {
        assertThat(read(utf8(text), "-f", "json"), contains("k=[h=1]v"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "'=1", "@x", " -a", "\t1", "-5", "a\"b\r\nc", ""})
    void savedTextIsNoFormulaAndComesBack(String value) throws IOException {
        CsvDump dump = new CsvDump();
        String row = JsonLine.text(
                dump.bytes(new ConsumerRecord<>("t", 0, 1, 5, utf8("+k"), utf8(value), List.of(Header.of("h", "1")))));
        assertThat(row, not(matchesPattern("(?s).*,\"\\s*[-=+@\t].*")));
        assertThat(read(utf8(JsonLine.text(dump.heading()) + row), "-f", "csv"), contains("+k=[h=1]" + value));
    }

    @Test
    void whatWasTypedIsGivenBeforeTheNextLineComes() throws IOException {
        InputStream typed = new ByteArrayInputStream(utf8("a\n")) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                assertThat("nobody has typed more yet", available(), greaterThan(0));
                return super.read(bytes, offset, length);
            }
        };
        assertThat(Objects.requireNonNull(open(typed).next()).record().value(), is(utf8("a")));
    }
}
