package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.TypedTopic.body;
import static io.jofka.tests.schemas.TypedTopic.order;
import static io.jofka.tests.schemas.TypedTopic.text;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.stringContainsInOrder;

import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Producers and readers of a subject with more than one change. */
class VersionHistoryIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("version-history"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static TypedTopic typed(String name) {
        return TypedTopic.create(node.api(), name, 1, "'schema.value':'full'");
    }

    private static String field(String name, int fallback) {
        return ",{'type':'int','default':" + fallback + ",'name':" + name + "}";
    }

    /** Posts the same row with each version, and returns the different values that the newest version reads. */
    private static List<String> readAfter(String name, String row, String... versions) {
        TypedTopic topic = typed(name);
        for (String fields : versions) {
            topic.register("-value", order(fields));
            topic.post("/records?coerce=true", body("{'value':" + row + "}")).orFail();
        }
        return topic.read("&readerVersion=latest").findValues("value").stream()
                .map(TypedTopic::text)
                .distinct()
                .toList();
    }

    @Test
    void aNameThatIsUsedAgainAfterARenameKeepsItsMeaning() {
        assertThat(
                readAfter(
                        "reused",
                        "{'n':1,'price':5}",
                        field("'price'", 0),
                        field("'net','aliases':['price']", 0),
                        field("'net'", 0) + field("'price'", 0)),
                contains("{'n':1,'net':5,'price':0}"));
    }

    @Test
    void aDefaultIsKeptWhenTheAliasOfItsFieldIsDropped() {
        assertThat(
                readAfter("dropped", "{'n':1}", field("'a'", 1), field("'b','aliases':['a']", 2), field("'b'", 2)),
                contains("{'n':1,'b':1}"));
    }

    @Test
    void aNullCellKeepsItsDefaultWhenTheFieldBecomesNullable() {
        assertThat(
                readAfter(
                        "nullable",
                        "{'n':'1','vat':null}",
                        field("'vat'", 19),
                        field("'vat'", 19).replace("'int'", "['int','null']")),
                contains("{'n':1,'vat':19}"));
    }

    @Test
    void aRollbackWithdrawsADefaultAndRetiringAVersionChangesNothing(@TempDir Path folder) {
        TypedTopic topic = typed("withdrawn");
        topic.register("-value", order(""));
        topic.produce("{'value':{'n':1}}").orFail();
        topic.register("-value", order(field("'vat'", 91)));
        topic.deleteSubject("-value/versions/2");
        topic.register("-value", order(field("'vat'", 19)));
        assertThat(text(topic.read("&readerVersion=latest").at("/0/value")), is("{'n':1,'vat':19}"));
        topic.register("-value", order(field("'vat'", 7)));
        topic.deleteSubject("-value/versions/3");
        topic.deleteSubject("-value/versions/1");
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        cli.run("backup DIR/saved --topic withdrawn").ok();
        cli.run("restore DIR/saved --prefix old-").ok();
        assertThat(
                node.api()
                        .get("/topics/old-withdrawn/records?from=earliest&readerVersion=latest")
                        .text(),
                containsString("\"vat\":19"));
        assertThat(text(topic.read("&readerVersion=latest").at("/0/value")), is("{'n':1,'vat':19}"));
    }

    @Test
    void aColumnThatAnOpenSchemaDropsIsStillConvertedAndChecked() {
        TypedTopic topic = typed("open");
        node.api()
                .put("//config/open-value", "{\"compatibilityPolicy\":\"LENIENT\"}")
                .orFail();
        topic.register("open-value", "JSON", "{'type':'object','properties':{'amount':{'type':'number'}}}");
        topic.register("open-value", "JSON", "{'type':'object','properties':{'note':{'type':'string'}}}");
        assertThat(
                topic.post("/records?coerce=true", body("{'value':{'amount':'12,50'}}"))
                        .status(),
                is(422));
        assertThat(
                topic.post("/records?coerce=true", body("{'value':{'amount':'1.5','note':'x'}}"))
                        .text(),
                containsString("No single version"));
        topic.post("/records?coerce=true", body("{'value':{'amount':'1.5'}}")).orFail();
        assertThat(topic.column("value"), contains("{'amount':1.5}"));
    }

    @Test
    void theRowsOfAFileDoNotGetDifferentDefaults() {
        TypedTopic topic = typed("mixed");
        topic.register("-value", order(",{'name':'cents','type':'int'}" + field("'vat'", 19)));
        topic.register("-value", order(",{'name':'cents','type':'long'}" + field("'vat'", 7)));
        String rows = body("{'value':{'n':'1','cents':'5'}},{'value':{'n':'2','cents':'5000000000'}}");
        assertThat(topic.post("/records?coerce=true", rows).text(), containsString("Name one version"));
        topic.post("/records?coerce=true&valueVersion=2", rows).orFail();
        assertThat(topic.read("").findValuesAsText("vat"), contains("7", "7"));
    }

    @Test
    void oneFieldDoesNotDecideTheDefaultOfAnother() {
        TypedTopic topic = typed("coupled");
        String tax =
                ",{'name':'tax','type':{'type':'record','name':'Tax','fields':[{'name':'vat','type':'int'}]},'default':{'vat':%s}}";
        topic.register("-value", order(",{'name':'sum','type':'float'}" + tax.formatted(19)));
        topic.register("-value", order(",{'name':'sum','type':'double'}" + tax.formatted(7) + field("'coupon'", 0)));
        topic.produce("{'value':{'n':2,'sum':12345678.91}}", "{'value':{'n':3,'sum':1.5}}")
                .orFail();
        assertThat(
                topic.produce("{'value':{'n':4,'sum':1.5,'coupon':1}}").text(),
                containsString("another default for 'tax'"));
        topic.produce("{'value':{'n':4,'sum':1.5,'coupon':1,'tax':{'vat':19}}}").orFail();
        assertThat(topic.read("").findValuesAsText("vat"), contains("19", "19", "19"));
    }

    @Test
    void anAliasOfAnEnumValueDoesNotSplitItsRecords() {
        TypedTopic topic = typed("aliased");
        for (String values : List.of("U = 0; PAID = 1;", "option allow_alias = true; U = 0; SETTLED = 1; PAID = 1;")) {
            topic.register(
                    "aliased-value", "PROTOBUF", "syntax = 'proto3'; message M { E e = 1; enum E { " + values + " } }");
            topic.produce("{'value':{'e':'PAID'}}").orFail();
        }
        assertThat(topic.read("").findValuesAsText("e"), contains("PAID", "PAID"));
        topic.produce("{'value':{'e':'SETTLED'}}").orFail();
        assertThat(
                topic.read("&readerVersion=latest").findValuesAsText("e"), contains("SETTLED", "SETTLED", "SETTLED"));
    }

    @Test
    void routineChangesKeepNeitherPostsNorFilesOnAnOldVersion() {
        TypedTopic topic = typed("routine");
        topic.register(
                "-value",
                order(",{'name':'cents','type':'int'},{'name':'sum','type':'float','default':0}" + field("'fax'", 0)));
        int id = topic.register(
                "-value", order(",{'name':'cents','type':'long'},{'name':'sum','type':'double','default':0.0}"));
        topic.post(
                        "/records?coerce=true",
                        body("{'value':{'n':'1','cents':'5'}},{'value':{'n':'2','cents':'5000000000'}}"))
                .orFail();
        assertThat(topic.column("valueSchemaId"), contains("" + id, "" + id));
    }

    @Test
    void aRecordOfAnUndoneRenameKeepsItsValue() {
        TypedTopic topic = typed("undone");
        topic.register("-value", order(field("'a'", 1)));
        topic.register("-value", order(field("'b','aliases':['a']", 1)));
        topic.produce("{'value':{'n':1,'b':5}}").orFail();
        topic.deleteSubject("-value/versions/2");
        topic.register("-value", order(field("'c','aliases':['a']", 1)));
        assertThat(latest(topic), is("{'n':1,'c':5}"));
    }

    @Test
    void registeringAVersionThatPlainJsonWillNotUseNamesTheSetting(@TempDir Path folder) throws IOException {
        TypedTopic topic = typed("warned");
        String first = "syntax='proto3'; message O { float price=1; }";
        String added = first.replace("}", "int32 n=2; }");
        String replaced = "syntax='proto3'; message O { reserved 1; int32 n=2; double price=3; }";
        for (String harmless : List.of(first, added)) {
            assertThat(topic.register("warned-value", "PROTOBUF", harmless).has("warnings"), is(false));
        }
        Files.writeString(folder.resolve("o.proto"), replaced);

        for (String command : List.of("check", "register")) {
            EmbeddedCli.Outcome outcome =
                    new EmbeddedCli(node.rest(), folder).run("schema " + command + " warned-value DIR/o.proto");
            assertThat(outcome.err(), outcome.exit(), is(0));
            assertThat(
                    outcome.err(),
                    stringContainsInOrder(
                            "will not use version 3", "version 1 accepts", "schema.value.version=latest"));
        }
        assertThat(
                topic.register("warned-value", "PROTOBUF", first)
                        .at("/warnings/0")
                        .asText(),
                containsString("schema.value.version=1"));
        topic.configure("schema.value.version", "2");
        assertThat(
                topic.register("warned-value", "PROTOBUF", replaced)
                        .at("/warnings/0")
                        .asText(),
                containsString("selects version 2"));
        topic.configure("schema.value.version", "latest");
        assertThat(topic.register("warned-value", "PROTOBUF", replaced).has("warnings"), is(false));
    }

    @Test
    void aNewVersionOfKeysGetsAWarningOnlyIfKeysAreTyped() {
        TypedTopic topic = typed("keyed");
        topic.register("-key", order(""));
        String second = order(field("'shop'", 0));
        assertThat(topic.register("keyed-key", "AVRO", second).has("warnings"), is(false));
        topic.configure("schema.key", "full");
        assertThat(
                topic.register("keyed-key", "AVRO", second).at("/warnings/0").asText(),
                containsString("schema.key.version=2"));
    }

    private static String latest(TypedTopic topic) {
        return text(topic.read("&readerVersion=latest").at("/0/value"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        number | int32 n=1; int32 off=2;         | {'off':5} | true  | int32 n=1; int32 qty=2;         | {'n':0,'qty':0}
        symbol | enum E { A=0; OLD=1; } E e=2;   | {'e':1}   | true  | enum E { A=0; NEW=1; } E e=2;   | {'e':'OLD'}
        moved  | int32 n=1; int32 m=2;           | {'m':6}   | false | int32 off=2; int32 m=3;         | {'off':0,'m':6}
        type   | int32 n=1; int32 m=2;           | {'m':6}   | false | bool m=2;                       | {'m':6}
        """)
    void aProtobufValueKeepsItsMeaning(
            String name, String second, String value, boolean rollsBack, String third, String shown) {
        TypedTopic topic = typed(name);
        Consumer<String> register =
                fields -> topic.register(name + "-value", "PROTOBUF", "syntax='proto3'; message O { " + fields + " }");
        List.of("int32 n=1;", second).forEach(register);
        topic.produce("{'value':" + value + "}").orFail();
        if (rollsBack) {
            topic.deleteSubject("-value/versions/2");
        }
        register.accept(third);
        assertThat(latest(topic), is(shown));
    }

    @Test
    void aVersionCanBeWithdrawnAfterItsCorrection(@TempDir Path folder) {
        TypedTopic topic = typed("corrected");
        topic.register("-value", order(",{'name':'at','type':'long'}"));
        topic.produce("{'value':{'n':1,'at':1767225600}}").orFail();
        List.of(91, 19)
                .forEach(vat -> topic.register(
                        "-value",
                        order(",{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}}"
                                + field("'vat'", vat))));
        topic.deleteSubject("-value/versions/2");
        new EmbeddedCli(node.rest(), folder)
                .run("schema withdraw corrected-value 2")
                .ok();
        assertThat(latest(topic), is("{'n':1,'at':1767225600,'vat':19}"));
    }

    @ParameterizedTest
    @CsvSource({"float, 150000.01, as 150000.02", "double, 1.23457E+11, may have rounded"})
    void aCellThatWouldBecomeAnotherAmountIsRejected(String type, String cell, String error) {
        List<TypedTopic> topics = List.of(typed("avro-" + type), typed("proto-" + type));
        topics.getFirst().register("-value", order(",{'name':'x','type':'" + type + "'}"));
        topics.getLast()
                .register(
                        "proto-" + type + "-value",
                        "PROTOBUF",
                        "syntax='proto3'; message O { int32 n=1; " + type + " x=2; }");
        topics.forEach(topic -> assertThat(
                topic.post("/records?coerce=true", body("{'value':{'n':'1','x':'" + cell + "'}}"))
                        .text(),
                containsString(error)));
    }
}
