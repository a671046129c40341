package io.jofka.node.records.files;

import static io.jofka.node.records.files.FileTopic.utf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;

import io.jofka.node.records.DataServer;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is saved loads again, and a spreadsheet takes its text for text. */
class SaveFileTest {
    private static final DataServer SERVER = new DataServer();

    private static final List<String> SAVES =
            List.of("", "spreadsheet=true", "raw=true", "raw=true&spreadsheet=true", "type=json", "type=json&raw=true");

    private final FileTopic topic = new FileTopic(SERVER);

    @AfterAll
    static void stop() {
        SERVER.close();
    }

    private List<String> copied(String save) {
        FileTopic copy = new FileTopic(SERVER);
        copy.load(utf8(topic.save(save).body()), "");
        return copy.records();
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
                "{\n \"a\": 1\r\n}\n",
                "{\"a\":+1}",
                "[\"a\tb\"]",
                "[01]",
                "{\"a\":1,\"a\":2}",
                "\uFEFF{}",
                "\"text\"",
                "null",
                "=1+1",
                "'=1",
                "@x",
                " -a",
                "\t1",
                "-5",
                "a\"b\r\nc",
                "007",
                "=\"007\"",
                "base64:AA==",
                "4.01234E+12",
                "{\"_key\":1,\"_value\":2}",
                "\0\1"
            })
    void aDumpIsReadBackByteForByteAndHasNoFormula(String value) {
        topic.load(utf8(value), "format=whole&key=%2Bk&header=h%3D1");

        assertThat(topic.save("type=json&raw=true").body().lines().count(), is(1L));
        assertThat(topic.save("raw=true").body(), not(matchesPattern("(?s).*,\"\\s*[-=+@\t].*")));
        SAVES.forEach(save -> assertThat(save, copied(save), contains("+k=[h=1]" + value)));
    }

    @Test
    void bytesAndTombstonesStayWhatTheyAre() {
        topic.load(new byte[] {-1, 0, 1}, "format=whole");
        topic.load(utf8("k:"), "keySeparator=:&tombstones=true");

        SAVES.forEach(save -> assertThat(save, copied(save), contains("/wAB", "k=null")));
        assertThat(topic.save("columns=_key,_value").body(), is("_key,_value\r\n,\"base64:/wAB\"\r\nk,\r\n"));
    }

    @Test
    void tombstonesAndEmptyValuesSurviveASpreadsheet() {
        topic.load(utf8("gone:"), "keySeparator=:&tombstones=true");
        topic.load(utf8("empty:"), "keySeparator=:");

        for (String save : List.of("", "raw=true", "columns=_key,_value,_tombstone")) {
            FileTopic copy = new FileTopic(SERVER);
            copy.load(utf8(topic.save(save).body().replace("\"", "").replace("true", "WAHR")), "");
            assertThat(save, copy.records(), contains("gone=null", "empty="));
        }
    }

    @Test
    void anEmptyCellDeletesOnlyOnRequest() {
        byte[] file = utf8("_key,_value\na,\nb,\"\"\n");
        FileTopic accepting = new FileTopic(SERVER);

        assertThat(topic.rejection(file, ""), containsString("[\"tombstones=true\",\"acceptDoubtful=true\"]"));
        assertThat(topic.rejection(utf8("id,n\na,1\n"), "format=csv&tombstones=true"), containsString("_value"));
        topic.load(file, "tombstones=true");
        accepting.load(file, "acceptDoubtful=true");
        assertThat(topic.records(), contains("a=null", "b="));
        assertThat(accepting.records(), contains("a=", "b="));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "_key,_value,_tombstone\nk,v,true\n",
                "_key,n,_tombstone\nk,1,true\n",
                "_key,_value,_tombstone\nk,,maybe\n",
                "topic,partition,offset,timestamp,key,value,headers,tombstone,keyBase64,valueBase64\nt,0,0,,k,v,,true,,\n"
            })
    void anUnclearTombstoneIsRejected(String file) {
        assertThat(topic.rejection(utf8(file), ""), containsString("tombstone"));
    }

    /** Every combination of cells that a load could take for a gap, a mark or the header. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "größe", "a,b", "größe,a-b"})
    void noRowOfMembersIsLost(String columns) {
        List<String> values = List.of("");
        for (String name : columns.split(",", -1)) {
            values = values.stream()
                    .flatMap(start -> Stream.of("null", "\"\"", "\" \"", "\"\\\\N\"", '"' + name + '"')
                            .map(member -> start + (start.isEmpty() ? "{\"" : ",\"") + name + "\":" + member))
                    .toList();
        }
        values = values.stream().map(value -> value + "}").toList();
        topic.load(utf8(String.join("\n", values)), "");
        FileTopic copy = new FileTopic(SERVER);

        copy.load(
                utf8(topic.save("columns=" + URLEncoder.encode(columns, UTF_8)).body()), "format=csv");
        assertThat(copy.records(), is(values));
    }

    @Test
    void columnsKeepNullsEmptyTextsAndTextThatALoadWouldDoubt() {
        List<String> values =
                List.of("{\"a\":\"Total\",\"b\":null}", "{\"a\":\"\",\"b\":\"\"}", "{\"a\":null,\"b\":\"x\"}");
        topic.load(utf8(String.join("\n", values)), "key=");

        assertThat(topic.save("columns=a,b").body(), is("a,b\r\n\"Total\",\r\n\"\",\"\"\r\n,x\r\n"));
        assertThat(
                copied("columns=_key,a,b"),
                is(values.stream().map(value -> "=" + value).toList()));
    }

    @Test
    void anEditOfAColumnBesideTheWholeValueIsNotLost() {
        topic.load(utf8("{\"n\":{\"m\":1},\"s\":\"old\"}"), "key=k");
        String edited = topic.save("columns=_key,s,_value").body().replace(",old,", ",new,");
        FileTopic copy = new FileTopic(SERVER);

        assertThat(copied("columns=_key,n.m,s,_value"), is(topic.records()));
        assertThat(copy.rejection(utf8(edited), ""), containsString("[\"drop=_value\",\"drop=s\"]"));
        copy.load(utf8(edited), "drop=_value");
        assertThat(copy.records(), contains("k={\"s\":\"new\"}"));
    }

    @Test
    void anEmptyTopicLoadsAgain() {
        SAVES.forEach(save -> assertThat(save, copied(save), is(List.of())));
    }

    /** As release 0.1.0 saves a record with a header, and a tombstone. */
    @ParameterizedTest
    @ValueSource(strings = {"""
            {"topic":"t","partition":0,"offset":0,"timestampMs":1,"headers":[{"name":"h","value":"1"}],"value":{"n":1}}
            {"topic":"t","partition":0,"offset":1,"timestampMs":1,"key":"k"}
            """, """
            topic,partition,offset,timestamp,key,value,headers,tombstone,keyBase64,valueBase64
            t,0,0,"2026-01-31T08:00:00Z",,"{""n"":1}","[{""name"":""h"",""value"":""1""}]",,,
            t,0,1,"2026-01-31T08:00:00Z",k,,,true,,
            """, """
            _timestamp,_partition,_offset,_key,_value,_headers
            "2026-01-31T08:00:00Z",0,0,,"{""n"":1}","[{""name"":""h"",""value"":""1""}]"
            "2026-01-31T08:00:00Z",0,1,k,,
            """})
    void filesOfEarlierReleasesLoad(String file) {
        // only its dumps tell a tombstone from an empty value
        topic.load(utf8(file), file.startsWith("_") ? "tombstones=true" : "");

        assertThat(topic.records(), contains("[h=1]{\"n\":1}", "k=null"));
    }

    private static List<String> partitionsOfKeys(int partitions, String file, String query) {
        FileTopic copy = new FileTopic(SERVER, partitions);
        copy.load(utf8(file), query);
        return copy.save("columns=_key,_partition").body().lines().sorted().toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "raw=true", "type=json"})
    void recordsKeepTheirPartitionsOnlyIfTheirNumberIsTheSame(String save) {
        String keys = IntStream.range(0, 9).mapToObj(n -> "k" + n + ":v\n").collect(Collectors.joining());
        FileTopic source = new FileTopic(SERVER, 3);
        source.load(utf8(keys), "keySeparator=:&partition=2");
        // the topic of another cluster is unknown here
        String file = source.save(save).body().replace(source.name, "elsewhere");
        List<String> kept = partitionsOfKeys(3, keys, "keySeparator=:&partition=2");

        assertThat(partitionsOfKeys(3, file, ""), is(kept));
        assertThat(partitionsOfKeys(6, file, "repartition=false"), is(kept));
        assertThat(partitionsOfKeys(3, file, "repartition=true"), is(partitionsOfKeys(3, keys, "keySeparator=:")));
        for (int count : List.of(2, 6)) {
            assertThat(partitionsOfKeys(count, file, ""), is(partitionsOfKeys(count, keys, "keySeparator=:")));
        }
    }

    @Test
    void jsonIsIncludedOnlyIfItIsJsonForOthersToo() {
        topic.load(utf8("{\"a\":+1}\n{\"a\":1e5}"), "format=lines");

        assertThat(
                topic.save("type=json").body().lines().toList(),
                contains(containsString("\"value\":\"{"), containsString("\"value\":{")));
    }

    @Test
    void aSpreadsheetGetsAsTextWhatItWouldChange() {
        topic.load(
                utf8("{\"a\":\"007\",\"b\":\"1/2\",\"c\":1234567890123456789,\"d\":19.90,\"e\":\"=A1\",\"f\":\"17\"}"),
                "");

        assertThat(
                topic.save("columns=a,b,c,d,e,f&spreadsheet=true").body(),
                is(
                        "\uFEFFa,b,c,d,e,f\r\n\"=\"\"007\"\"\",\"=\"\"1/2\"\"\",\"=\"\"1234567890123456789\"\"\",19.90,\"'=A1\",17\r\n"));
        assertThat(topic.save("columns=a,c&heading=false").body(), is("007,1234567890123456789\r\n"));
    }

    @Test
    void aSearchOrASelectionIsSavedWholeOrNotAtAll() {
        topic.load(utf8("{\"n\":{\"m\":0}}\n{\"n\":{\"m\":1}}\ntext\n{\"n\":{\"m\":3}}"), "format=lines");
        String search = "columns=_offset,n.m&where=value.n.m%3E0";

        assertThat(topic.save(search + "&skipFailed=true").body(), is("_offset,\"n.m\"\r\n1,1\r\n3,3\r\n"));
        assertThat(topic.save("columns=_offset&heading=false&records=0:3,0:0-1").body(), is("3\r\n0\r\n1\r\n"));
        assertThat(
                topic.save("columns=n,x&records=0:0").headers().firstValue("Jofka-Missing-Columns"),
                is(Optional.of("1")));
        assertThat(topic.save(search).statusCode(), is(400));
        assertThat(topic.save("columns=n").body(), containsString("offset 2 of " + topic.name + "-0 is not JSON"));
        assertThat(topic.save("records=0:1,0:9").statusCode(), is(404));
    }
}
