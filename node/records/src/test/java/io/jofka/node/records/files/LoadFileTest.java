package io.jofka.node.records.files;

import static io.jofka.node.records.files.FileTopic.utf8;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.startsWith;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.node.records.DataServer;
import io.jofka.node.rest.data.exchange.StrictGzip;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files for topics without schemas. */
class LoadFileTest {
    private static final String ROW = "{\"id\":\"007\",\"total\":\"1,5 ö\"}";
    private static final DataServer SERVER = new DataServer();

    private final List<String> notes = new ArrayList<>();

    @AfterAll
    static void stop() {
        SERVER.close();
    }

    private List<String> read(byte[] content, String query) {
        FileTopic topic = new FileTopic(SERVER);
        JsonNode result = topic.load(content, query);
        for (int i = 0; i < result.get("notes").size(); i++) {
            notes.add(result.get("notes").get(i).asText()
                    + result.get("noteSuggestions").required(i));
        }
        return topic.records();
    }

    private static String rejection(byte[] content, String query) {
        return new FileTopic(SERVER).rejection(content, query);
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write(content);
        }
        return packed.toByteArray();
    }

    @ParameterizedTest
    @CsvSource({
        "'a\nb\n', a|b",
        "'a\r\n\r\nb\r\n', a||b",
        "'\uFEFFa\nb', a|b",
        "'a\rb\n', 'a\rb'",
        "'{\"a\":1}\n[2]', '{\"a\":1}|[2]'"
    })
    void linesHaveNeitherEndsNorTheMarkOfTheirFile(String text, String expected) {
        assertThat(read(utf8(text), ""), is(List.of(expected.split("\\|", -1))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\0", "a\0b", "a\0", "\0a"})
    void zerosAreKept(String text) {
        assertThat(read(utf8(text + "\n"), ""), contains(text));
    }

    @Test
    void keysMustBeUtf8WhileValuesKeepTheirBytesWithOneNote() {
        assertThat(
                rejection("a:1\nMüller:1".getBytes(ISO_8859_1), "keySeparator=:"),
                containsString("Line 2: Byte 2 (0xfc) is not UTF-8"));
        assertThat(read("ü\nü".getBytes(ISO_8859_1), ""), contains("/A==", "/A=="));
        assertThat(notes, contains(containsString("Line 1 is not UTF-8; values are stored unchanged")));
    }

    @Test
    void linesWithKeysHaveNeitherBlankLinesNorMarks() {
        assertThat(read(utf8("k\tv\tw\n\n \n\uFEFF\n\uFEFFo\tp"), "keySeparator=%5Ct"), contains("k=v\tw", "o=p"));
        assertThat(read(utf8("a;{\"b\":1}\n\"a\";\"b\"\nc;\"d\""), "keySeparator=%3B"), hasSize(3));
        assertThat(notes, contains(allOf(startsWith("Line 2 has quotes"), containsString("[\"format=csv\"]"))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id,total\n007,\"1,5 ö\"\n",
                "id,total\n007,\"1,5 ö\"\r\n",
                "\uFEFFid;total\r\n007;1,5 ö\r\n;\r\n\r\n",
                "id\ttotal\t\r007\t1,5 ö\t\r",
                "# exported; by ann\nid;total\n007;1,5 ö",
                "```csv\r\nid;total\r\n007;1,5 ö\r\n```\r\n",
                "sep=|\nid|total\n007|1,5 ö",
                "Orders of May;\n;\nid;total\n007;1,5 ö\n\uFEFFid;total\n",
                "id, total\n007, \"1,5 ö\"\n",
                "\"id\",\"total\"\n\"007\",\"1,5 ö\"",
                "id;total\n=\"007\";1,5 ö"
            })
    void aTableIsReadAsSpreadsheetsSaveIt(String text) {
        assertThat(read(utf8(text), "format=csv&keyField=id"), contains("007=" + ROW));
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
    void aTableThatIsAmbiguousIsRejected(String text, String cause) {
        assertThat(rejection(utf8(text), "format=csv"), containsString(cause));
    }

    @Test
    void columnsAreRenamedDroppedAndEmptied() {
        assertThat(
                read(utf8("a,b,c,d\n1,,NULL,4"), "rename=a%3Dx&drop=d&null=&null=NULL"),
                contains("{\"x\":\"1\",\"b\":null,\"c\":null}"));
        assertThat(rejection(utf8("a,b\n1,2"), "rename=a%3Db"), containsString("Two columns would be named 'b'"));
    }

    @Test
    void encodingsAndGzipAreRead() throws IOException {
        String text = "id\ttotal\r\n007\t1,5 ö\r\n";
        byte[] packed = gzip(text.getBytes(Charset.forName("x-UTF-16LE-BOM")));

        assertThat(read(packed, "format=tsv"), contains(ROW));
        assertThat(read(text.getBytes(ISO_8859_1), "format=csv&encoding=windows-1252"), contains(ROW));
        assertThat(rejection(text.getBytes(ISO_8859_1), "format=csv"), containsString("[\"encoding=windows-1252\"]"));
        assertThat(rejection(text.getBytes(StandardCharsets.UTF_16LE), ""), containsString("UTF-16LE"));
        assertThat(rejection(Arrays.copyOf(packed, packed.length - 9), ""), containsString("cut off"));
    }

    @Test
    void aGzipFileIsReadWholeOrRejectedWhereverItIsCutOrDamaged() throws IOException {
        byte[] member = gzip(utf8("a\n"));
        byte[] both =
                ByteBuffer.allocate(2 * member.length).put(member).put(member).array();

        assertThat(read(both, ""), contains("a", "a"));
        for (int length = member.length + 1; length < both.length; length++) {
            assertThat(rejection(Arrays.copyOf(both, length), ""), containsString("compressed data"));
        }
        both[member.length] = 'x';
        assertThat(rejection(both, ""), containsString("not gzip"));
    }

    @Test
    void gzipMembersMayEndAnywhereInTheBuffer() throws IOException {
        byte[] member = gzip(utf8("a"));
        byte[] packed = ByteBuffer.allocate(3 * member.length)
                .put(member)
                .put(member)
                .put(member)
                .array();
        for (int buffer = 1; buffer <= packed.length; buffer++) {
            try (InputStream in = new StrictGzip(new ByteArrayInputStream(packed), buffer)) {
                assertThat(in.readAllBytes(), is(utf8("aaa")));
            }
        }
    }

    @Test
    void aKeyThatUtf8CannotStoreIsRejected() {
        assertThat(rejection(utf8("{\"id\":\"\\ud800\"}"), "format=values&keyField=id"), containsString("surrogate"));
    }

    @Test
    void quotesCanBeTextAndKcatsBytesStayBytes() {
        assertThat(
                read(utf8("id\tname\n1\t\"open\n2\tb"), "quotes=false"),
                contains(containsString("open"), containsString("b")));
        assertThat(
                read("{\"offset\":0,\"payload\":\"\u00ff\\u0000\"}".getBytes(ISO_8859_1), "format=json"),
                contains("/wA="));
    }

    @Test
    void binaryFilesAreRejectedUnlessTheyAreOneRecord() {
        byte[] noise = new byte[4_000];
        new Random(1).nextBytes(noise);

        assertThat(rejection(noise, ""), containsString("\"format=whole\""));
        assertThat(rejection(utf8("PK\3\4sheet"), "format=csv"), containsString("save a spreadsheet as CSV"));
        assertThat(read(noise, "format=whole"), contains(Base64.getEncoder().encodeToString(noise)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[\n {\n  \"id\": 1.50\n },\n \"a ]\",\n 2\n]\n", "{\r\n\"id\": 1.50}\"a ]\" 2"})
    void jsonThatSpansLinesIsNotCutToPieces(String text) {
        assertThat(read(utf8(text), ""), contains("{\"id\":1.50}", "\"a ]\"", "2"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "// exported\n{\"a\":[\"//,]\",],}\n// ü\n2// last",
                "```json\n[\n {\n  \"a\": [\"//,]\"], // a \" or }\n },\n 2,\n]\n```"
            })
    void commentsFencesAndTrailingCommasAreNoData(String text) {
        assertThat(read(utf8(text), "format=auto"), contains("{\"a\":[\"//,]\"]}", "2"));
        assertThat(read(utf8(text), "format=lines"), is(text.lines().toList()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s\n", "[%s,]", "\uFEFF%s\n\uFEFF\n\u001a", "/* a\n*/ %s // b"})
    void aValueKeepsItsSpellingWhereverTheBuffersEnd(String file) {
        String value = "{ \"\\u00e9`\" : [1.50E+3, -0, 12345678901234567890123, \"\uFEFF1//\\/ö\\ud800\"] }";
        String values = (value + (file.startsWith("[") ? "," : " ")).repeat(1_999) + value;
        FileTopic topic = new FileTopic(SERVER);
        topic.load(utf8(file.formatted(values)), "format=values");

        assertThat(topic.records(), is(Collections.nCopies(2_000, value)));
    }

    @Test
    void anErrorInJsonNamesTheLineOfItsValue() {
        String start = "[\n" + "{\"a\":\n1},\n".repeat(5_000);

        assertThat(rejection(utf8(start + "{\"a\":\nNaN}]"), ""), startsWith("Line 10002: Invalid JSON at byte 7"));
        assertThat(rejection(utf8(start + "1\n2]"), ""), startsWith("Line 10003: Invalid JSON"));
        assertThat(rejection(utf8(start + "[".repeat(2_000)), ""), startsWith("Line 10002: Invalid JSON"));
        assertThat(rejection(utf8(start + "\"" + "x".repeat(9_000_000)), ""), containsString("is longer than"));
        assertThat(rejection((start + "\"ö\"]").getBytes(ISO_8859_1), ""), startsWith("Line 10002: Byte 2 (0xf6)"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1/2",
                "`{}`",
                "[1,2",
                "[1 2]",
                "[1,,]",
                "[1,",
                "{,}",
                "{\"a\":[,]}",
                "{\"a\":1,,}",
                "{\"a\":1\n{\"a\":2}",
                "{\"a\":\"x\n\"}",
                "[1][2]",
                "{a:1}",
                "}"
            })
    void brokenJsonIsRejected(String text) {
        assertThat(rejection(utf8(text), "format=values"), matchesPattern(".*(closed|comma|follows|Invalid JSON).*"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"topic\":\"a\",\"partition\":0,\"offset\":4,\"tstype\":\"create\",\"ts\":5,\"broker\":1,\"headers\":[\"h\",\"1\"],\"key\":\"k\",\"payload\":\"12.50\"}",
                " { \"key\":\"k\",\"value\" : \"12.50\" ,\"headers\":[{\"key\":\"h\",\"value\":\"1\"}]}\n{\"cursor\":\"c\",\"atEnd\":true}",
                "{\"records\":[{\"key\":\"k\",\"value\":\"12.50\",\"timestamp\":\"2026-01-01T00:00:00Z\",\"headers\":{\"h\":\"1\"}}],\"cursor\":\"c\",\"atEnd\":true}"
            })
    void dumpsGiveTheirRecords(String text) {
        assertThat(read(utf8(text), "format=json"), contains("k=[h=1]12.50"));
    }

    @Test
    void theLinesOfAReadKeepTheirTypes() {
        assertThat(
                read(utf8("{\"key\":\"[7]\",\"value\" : 12.50 }"), "format=json"),
                contains("[7]=[jofka-key-type=string][jofka-value-type=json]12.50"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"partition\":\"1\"}",
                "{\"partition\":1.5}",
                "{\"partition\":9999999999}",
                "{\"timestampMs\":\"2026-01-31T08:00:00Z\"}",
                "{\"valueBase64\":\"a b\"}",
                "{\"headers\":7}",
                "{\"vlaue\":1}"
            })
    void aMemberOfAnotherKindIsNamed(String line) {
        assertThat(rejection(utf8(line), "format=json"), containsString(line.substring(2, line.indexOf(':') - 1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[1]", "{\"headers\":[1]}", "{\"value\":", "{\"partition\":1}"})
    void whatIsNoRecordOfTheTopicIsRejected(String line) {
        assertThat(rejection(utf8(line), "format=json"), startsWith("Line 1: "));
    }

    @Test
    void aFaultAtTheEndOfALargeFileStoresNothing() {
        String rows = "a,b\n" + "1,2\n".repeat(50_000);

        assertThat(rejection(utf8(rows + "1,2,3"), "format=csv"), startsWith("Line 50002: The row has 3 cells"));
        assertThat(rejection(utf8(rows + "x".repeat(1_100_000)), "format=lines"), containsString("max.message.bytes"));
        assertThat(
                rejection(utf8(rows + "\"" + "x".repeat(9_000_000)), "format=csv"),
                containsString("A quote may not be closed"));
    }

    @Test
    void aCompressedRecordMayBeLargerThanABatch() {
        assertThat(read(utf8("x".repeat(1_100_000)), "compression=gzip"), hasSize(1));
    }

    @Test
    void aRepeatedRequestStoresNoRecordTwiceAndAnotherFileNeedsAnotherKey() {
        FileTopic topic = new FileTopic(SERVER);
        List<String> lines =
                IntStream.range(0, 12_000).mapToObj(Integer::toString).toList();
        String text = String.join("\n", lines);

        for (int i = 0; i < 2; i++) {
            assertThat(topic.post(utf8(text), "", "Idempotency-Key", "k").statusCode(), is(200));
        }
        assertThat(topic.post(utf8(text + "\nmore"), "", "Idempotency-Key", "k").body(), containsString("KEY_REUSED"));
        assertThat(topic.records(), is(lines));
    }

    /** The cuts fall into keys, characters, line ends, strings and nested values. */
    @ParameterizedTest
    @CsvSource({
        "'\uFEFFa:ö\r\n\nb:2\nc:3', keySeparator=:",
        "'{\"a\":\"}\\\"\"}\n{\n \"b\": [1,\n2]\n} 12\n345', format=values",
        "'// a {\n{\"a\":1,// }\n}\n2 // b\n', format=values",
        "'{\"a\":1}\n[\n2,\n3\n]\n', format=values",
        "'// a\n[1,\n2]\n', format=values",
        "'[1,2]\n\n[3]\n', format=values",
        "'a,b\n1,\"x\ny\"\n2,z\n', format=auto",
        "'a,b\n1,\"x\ny\"\n2,z\n', format=csv"
    })
    void aStreamGivesTheRecordsOfItsFileWhereverItIsCut(String text, String query) {
        byte[] bytes = utf8(text);
        for (int step : List.of(1, 7)) {
            FileTopic topic = new FileTopic(SERVER);
            int from = 0;
            long line = 1;
            for (int to = step; to < bytes.length; to += step) {
                JsonNode taken =
                        topic.load(Arrays.copyOfRange(bytes, from, to), query + "&part=more&firstLine=" + line);
                from += taken.required("bytes").asInt();
                line += taken.required("lines").asInt();
            }
            topic.load(Arrays.copyOfRange(bytes, from, bytes.length), query + "&part=last&firstLine=" + line);

            assertThat(topic.records(), is(read(bytes, query)));
        }
    }

    @Test
    void aStreamStoresEachWholeLineAtOnceAndWhatComesBeforeAFault() {
        FileTopic topic = new FileTopic(SERVER);
        topic.load(utf8("a:1\nb"), "keySeparator=:&part=more");
        assertThat(topic.records(), contains("a=1"));

        HttpResponse<String> response = topic.post(utf8("b:2\nc\nd:4\n"), "keySeparator=:&part=more&firstLine=2");

        assertThat(response.statusCode(), is(422));
        assertThat(response.body(), containsString("\"stored\":1"));
        assertThat(response.body(), containsString("Line 3: "));
        assertThat(topic.records(), contains("a=1", "b=2"));
    }
}
