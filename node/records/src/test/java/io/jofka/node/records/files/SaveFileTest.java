package io.jofka.node.records.files;

import static io.jofka.node.records.files.FileTopic.utf8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;

import io.jofka.node.records.DataServer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is saved loads again, and a spreadsheet takes its text for text. */
class SaveFileTest {
    private static final DataServer SERVER = new DataServer();

    private final FileTopic topic = new FileTopic(SERVER);

    @AfterAll
    static void stop() {
        SERVER.close();
    }

    private List<String> copied(String save, String format) {
        FileTopic copy = new FileTopic(SERVER);
        copy.load(utf8(topic.save(save).body()), "format=" + format);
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
                "\0\1"
            })
    void aDumpIsReadBackByteForByteAndHasNoFormula(String value) {
        topic.load(utf8(value), "format=whole&key=%2Bk&header=h%3D1");

        assertThat(topic.save("type=json&raw=true").body().lines().count(), is(1L));
        assertThat(topic.save("raw=true").body(), not(matchesPattern("(?s).*,\"\\s*[-=+@\t].*")));
        assertThat(copied("type=json&raw=true", "json"), contains("+k=[h=1]" + value));
        assertThat(copied("raw=true", "csv"), contains("+k=[h=1]" + value));
        assertThat(copied("raw=true&spreadsheet=true", "csv"), contains("+k=[h=1]" + value));
    }

    @Test
    void bytesAndTombstonesStayWhatTheyAre() {
        topic.load(new byte[] {-1, 0, 1}, "format=whole");
        topic.load(utf8("k:"), "keySeparator=:&tombstones=true");

        assertThat(copied("type=json&raw=true", "json"), contains("/wAB", "k=null"));
        assertThat(copied("raw=true", "csv"), contains("/wAB", "k=null"));
        assertThat(topic.save("columns=_key,_value").body(), is("_key,_value\r\n,\"base64:/wAB\"\r\nk,\r\n"));
    }

    @Test
    void jsonIsIncludedOnlyIfItIsJsonForOthersToo() {
        topic.load(utf8("{\"a\":+1}\n{\"a\":1e5}"), "");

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
        topic.load(utf8("{\"n\":{\"m\":0}}\n{\"n\":{\"m\":1}}\ntext\n{\"n\":{\"m\":3}}"), "");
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
