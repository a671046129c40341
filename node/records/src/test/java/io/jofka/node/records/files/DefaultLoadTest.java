package io.jofka.node.records.files;

import static io.jofka.node.records.files.FileTopic.utf8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.node.records.DataServer;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without options, a file gives the records that it means, or is rejected. The tables have ~ for a line feed. */
class DefaultLoadTest {
    private static final DataServer SERVER = new DataServer();
    private static final String RECORD = "{\"partition\":0,\"offset\":0,\"value\":\"v\"}";

    private final FileTopic topic = new FileTopic(SERVER);

    @AfterAll
    static void stop() {
        SERVER.close();
    }

    private static byte[] file(String text) {
        return utf8(text.replace('~', '\n'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            {"a":1}~~ ~// b~[2]~                       | ''           | {"a":1} & [2]
            {"a":1}{"a":2}                             | ''           | {"a":1} & {"a":2}
            [1,"a",{"b":2}]                            | ''           | 1 & "a" & {"b":2}
            [1,2]~~[3]~                                | ''           | [1,2] & [3]
            1~~"a"~                                    | name=a.jsonl | 1 & "a"
            [INFO] a~[1] b                             | ''           | [INFO] a & [1] b
            [1] b~{x}                                  | ''           | [1] b & {x}
            Hello, world~Hello, 2                      | ''           | Hello, world & Hello, 2
            id;n~a;1                                   | ''           | {"id":"a","n":"1"}
            id~a                                       | name=a.csv   | {"id":"a"}
            id~a                                       | keyField=id  | a={"id":"a"}
            a,b,c~,"",total recall                     | name=a.csv   | {"a":null,"b":"","c":"total recall"}
            {"partition":0,"offset":5,"lag":1}         | ''           | {"partition":0,"offset":5,"lag":1}
            {"partition":0,"offset":5}                 | ''           | {"partition":0,"offset":5}
            [{~"partition": 0,"offset":5,"value":"v"}] | ''           | v
            {"key":"k","tombstone":true}               | format=json  | k=null
            """)
    void theContentDecidesTheFormat(String text, String query, String records) {
        topic.load(file(text), query);

        assertThat(topic.records(), is(List.of(records.split(" & ", -1))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            name,city~Ann,Oslo~ | ''               | ["format=csv","format=lines"]
            {"a":1}~text~       | ''               | ["format=lines"]
            [1,2                | ''               | cut off
            {"key":"k"}         | format=json      | has no
            {"a":1}~            | repartition=true | only for dumps
            """)
    void whatCanBeMeantInTwoWaysIsRejected(String text, String query, String cause) {
        assertThat(topic.rejection(file(text), query), containsString(cause));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            id,n,unit~a,1000,kg~b,20            | ''             | Line 3: The row has only 2 of 3 cells | 2
            id,n~a,1~b,2~Total,3~               | ''             | Line 4: The row begins with a word    | 3
            "id","n"~"a",1~"Subtotal (EUR)",1~  | ''             | Line 3: The row begins with a word    | 2
            id,n~4.01234E+12,1~                 | keyField=id    | Line 2: A spreadsheet seems           | 1
            id,n~"4,01234E+12",1~               | keyField=id    | Line 2: A spreadsheet seems           | 1
            _key,_value~4E+12,v~                | ''             | Line 2: A spreadsheet seems           | 1
            {"id":"4.01234E+12"}                | keyField=id    | Line 1: A spreadsheet seems           | 1
            4.01234E+12:v                       | keySeparator=: | Line 1: A spreadsheet seems           | 1
            Ann,Oslo~                           | format=csv     | no row                                | 0
            name,cityAnn,Oslo                   | format=csv     | --data-binary                         | 0
            """)
    void doubtfulContentIsLoadedOnlyOnRequest(String text, String query, String cause, int records) {
        assertThat(
                topic.rejection(file(text), query),
                allOf(containsString(cause), containsString("acceptDoubtful=true")));
        topic.load(file(text), "acceptDoubtful=true" + (query.isEmpty() ? "" : "&" + query));
        assertThat(topic.records(), hasSize(records));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            one~two~              | ''
            a:1~b:2~              | keySeparator=:
            1~2~                  | format=values
            id,n~a,1~             | format=csv
            a~b~                  | columns=id
            {"a":1}~// b~{"a":2}~ | ''
            """)
    void aFileWhoseLinesCurlHasJoinedIsRejected(String text, String query) {
        assertThat(topic.curl(text.replace("~", ""), query).body(), containsString("--data-binary"));
        assertThat(topic.records(), is(empty()));
        assertThat(topic.curl(text.replace('~', '\n'), query).statusCode(), is(200));
    }

    @Test
    void aDumpMustReachTheEndOfItsTopic() {
        String first = "{\"records\":[" + RECORD + "],\"cursor\":\"c\",\"atEnd\":false}\n";

        assertThat(topic.rejection(utf8(first), ""), containsString("ends before the end of its topic"));
        assertThat(
                topic.rejection(utf8(RECORD + "\n{\"cursor\":\"c\",\"problem\":{}}"), ""),
                containsString("ends before"));
        assertThat(topic.load(utf8(first), "part=more").required("bytes").asInt(), is(0));
        topic.load(utf8(first + first.replace("false", "true")), "");
        assertThat(topic.records(), contains("v", "v"));
    }
}
