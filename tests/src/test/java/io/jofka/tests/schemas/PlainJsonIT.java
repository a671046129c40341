package io.jofka.tests.schemas;

import static io.jofka.tests.schemas.TypedTopic.assertRejected;
import static io.jofka.tests.schemas.TypedTopic.body;
import static io.jofka.tests.schemas.TypedTopic.order;
import static io.jofka.tests.schemas.TypedTopic.text;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where plain JSON meets a second version, a filter or a spreadsheet. */
class PlainJsonIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("plain-json"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static TypedTopic typed(String name) {
        return TypedTopic.create(node.api(), name, 1, "'schema.value':'full'");
    }

    private static List<String> found(TypedTopic topic, String... parameters) {
        JsonNode page = topic.search(parameters);
        assertThat(page.toString(), page.at("/progress/failed").asInt(), is(0));
        return page.findValuesAsText("offset");
    }

    @Test
    void textStaysTextUntilARequestOrTheTopicPinsTheVersionWithBytes() {
        TypedTopic topic = typed("pins");
        String first = "" + topic.register("-value", order(",{'name':'s','type':'string'}"));
        String second = "" + topic.register("-value", order(",{'name':'s','type':'bytes'}"));
        String record = "{'value':{'n':1,'s':'AB12'}}";
        topic.produce(record).orFail();
        topic.post("/records?valueVersion=2", body(record)).orFail();
        topic.configure("schema.value.version", "latest");
        topic.produce(record).orFail();
        topic.post("/records?valueVersion=auto", body(record)).orFail();
        assertThat(topic.column("valueSchemaId"), contains(first, second, second, first));
        assertThat(topic.post("/records?valueVersion=3", body(record)).text(), containsString("has no version 3"));
        assertThat(topic.post("/records?keyVersion=1", body(record)).status(), is(400));
    }

    @Test
    void aKeyKeepsItsVersionAndARetryItsChoices() {
        TypedTopic topic = TypedTopic.create(node.api(), "keys", 1, "'schema.key':'full'");
        String first = "" + topic.register("-key", order(""));
        String second = "" + topic.register("-key", order(",{'name':'s','type':'int','default':1}"));
        String records = body("{'key':{'n':1,'s':2},'value':1}", "{'key':{'n':1},'value':1}");
        String answer = topic.with("Idempotency-Key", "k")
                .post("/records", records)
                .orFail()
                .text();
        assertThat(topic.column("keySchemaId"), contains(second, first));
        assertThat(node.api().get("/topics/keys/records/latest?key=1").text(), containsString("Keys have the form"));
        assertThat(topic.search("keyEquals", "1").at("/progress/failed").asInt(), is(2));
        topic.deleteSubject("-key");
        assertThat(topic.with("Idempotency-Key", "k").post("/records", records).text(), is(answer));
    }

    @Test
    void aKeyIsFoundUnderTheNamesAndDefaultsOfEveryVersion() {
        TypedTopic topic = TypedTopic.create(node.api(), "renamed", 1, "'schema.key':'full'");
        topic.register("-key", order(""));
        topic.register("-key", order(",{'name':'c','type':'int','default':1}").replace("'n'", "'m','aliases':['n']"));
        topic.produce(
                        "{'key':{'n':1},'value':null}",
                        "{'key':{'m':1},'value':null}",
                        "{'key':{'m':1,'c':2},'value':null}")
                .orFail();
        assertThat(found(topic, "keyEquals", "{\"n\":1}"), contains("0", "1"));
        assertThat(found(topic, "keyEquals", "{\"m\":1,\"c\":1}"), contains("0", "1"));
        assertThat(found(topic, "keyEquals", "{\"m\":1,\"c\":2}"), contains("2"));
    }

    @Test
    void equalsComparesAsWhereDoes() {
        TypedTopic topic = TypedTopic.create(node.api(), "equals", 1, "");
        topic.produce("{'value':{'t':'12:30:00','s':'19.90','m':{'a':19.90},'at':'2026-01-31T11:30:00Z','by':'İPEK'}}")
                .orFail();
        Map.of("/t", "12:30:00.000", "/s", "19.9", "/m", "{ \"a\":19.9}")
                .forEach((pointer, value) ->
                        assertThat(found(topic, "jsonPointer", pointer, "equals", value), contains("0")));
        Map.of("19,90", "/m/a", "2026-01-31", "/at", "31.01.2026", "/at")
                .forEach((value, pointer) -> assertThat(
                        topic.search("jsonPointer", pointer, "equals", value)
                                .at("/progress/failed")
                                .asInt(),
                        is(1)));
        assertThat(found(topic, "contains", "ipek"), contains("0"));
    }

    @Test
    void theDefaultMessageKeepsItsName() {
        TypedTopic topic = typed("messages");
        topic.register("messages-value", "PROTOBUF", "syntax='proto3'; message O { string id=1; }");
        topic.register(
                "messages-value",
                "PROTOBUF",
                "syntax='proto3'; message C { string id=2; } message O { string id=1; int32 n=2; }");
        topic.produce("{'value':{'id':'a'}}", "{'value':{'id':'a','n':1}}").orFail();
        assertThat(topic.column("valueMessage"), contains("'O'", "'O'"));
    }

    @Test
    void valueMessageSelectsTheBranchOfAUnion() {
        TypedTopic topic = typed("events");
        topic.register("-value", "[" + order("") + "," + order("").replace("Order", "Refund") + "]");
        topic.produce("{'value':{'n':1},'valueMessage':'shop.Refund'}").orFail();
        assertThat(
                topic.produce("{'value':{'shop.Order':{'n':1}},'valueMessage':'shop.Refund'}")
                        .status(),
                is(422));
        topic.register(
                "-value",
                "[" + order("") + ","
                        + order(",{'name':'m','type':'int','default':2}").replace("Order", "Refund") + "]");
        assertThat(text(topic.read("&readerVersion=2").at("/0/value")), is("{'shop.Refund':{'n':1,'m':2}}"));
        assertThat(found(topic, "where", "value.n == 1"), contains("0"));
        assertThat(found(topic, "jsonPointer", "/n", "equals", "1.0"), contains("0"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            AVRO     | {'type':'record','name':'R','fields':[{'name':'n','type':'int'}%s]} | ,{'name':'m','type':'int','default':0}
            PROTOBUF | syntax='proto3'; message R { int32 n=1; %s }                        | int32 m=2;
            JSON     | {'additionalProperties':false,'properties':{'n':{}%s}}              | ,'m':{'default':0}
            """)
    void aReadersVersionGivesOldRecordsItsDefaults(String type, String schema, String field, @TempDir Path folder) {
        TypedTopic topic = typed(type);
        topic.register(type + "-value", type, schema.formatted(""));
        topic.produce("{'value':{'n':1}}").orFail();
        topic.register(type + "-value", type, schema.formatted(field));
        assertThat(
                topic.search("jsonPointer", "/m", "equals", "0")
                        .at("/progress/failed")
                        .asInt(),
                is(1));
        assertThat(
                new EmbeddedCli(node.rest(), folder)
                        .run("search " + type + " value.m==0 --reader-version latest")
                        .ok(),
                is("{\"n\":1,\"m\":0}\n"));
        topic.register(type + "-value", type, schema.formatted(field.replace("0", "7")));
        topic.produce("{'value':{'n':2}}").orFail();
        assertThat(
                new EmbeddedCli(node.rest(), folder)
                        .run("consume " + type + " --end --columns n,m --reader-version latest")
                        .ok()
                        .lines()
                        .toList(),
                contains("n,m", "1,0", "2,0"));
        assertThat(topic.read("&readerVersion=9").at("/0/valueError").asText(), containsString("readerVersion"));
    }

    @Test
    void aChangedDefaultHoldsBackOnlyValuesThatUseIt(@TempDir Path folder) {
        TypedTopic topic = typed("amounts");
        String fields = ",{'name':'x','type':'%s'},{'name':'c','type':'string','default':'%s'}";
        topic.register("-value", order(fields.formatted("float", "EUR")));
        topic.register("-value", order(fields.formatted("double", "USD")));
        topic.produce("{'value':{'n':1,'x':1234567.89,'c':'USD'}}", "{'value':{'n':1,'x':-25000000}}")
                .orFail();
        assertThat(
                new EmbeddedCli(node.rest(), folder)
                        .run("consume amounts --end --columns x,c")
                        .ok()
                        .lines()
                        .toList(),
                contains("x,c", "1234567.89,USD", "-2.5E7,EUR"));
    }

    @Test
    void reusedNumbersDoNotRenameValues() {
        TypedTopic topic = typed("reused");
        String schema = "syntax='proto3'; message O { S s=1; %s } enum S { %s }";
        topic.register("reused-value", "PROTOBUF", schema.formatted("int32 discount=2;", "NEW=0; PAID=1;"));
        topic.register("reused-value", "PROTOBUF", schema.formatted("", "NEW=0; PAID=1;"));
        topic.register("reused-value", "PROTOBUF", schema.formatted("int32 tax=2;", "NONE=0; NEW=1; PAID=2;"));
        topic.produce("{'value':{'s':'PAID','discount':6}}").orFail();
        assertThat(text(topic.read("&readerVersion=latest").at("/0/value")), is("{'s':'PAID','tax':0}"));
    }

    @Test
    void aLostAliasIsAnErrorRatherThanADefault() {
        TypedTopic topic = typed("aliases");
        for (String name : List.of("'a'", "'b','aliases':['a']", "'b'")) {
            topic.register("-value", order(",{'type':'int','default':0,'name':" + name + "}"));
        }
        topic.produce("{'value':{'n':1,'a':5}}").orFail();
        topic.deleteSubject("-value/versions/2");
        assertThat(text(topic.read("&readerVersion=latest").at("/0/value")), is("{'n':1,'b':5}"));
        topic.deleteSubject("-value/versions/2?permanent=true");
        assertThat(
                topic.read("&readerVersion=latest").at("/0/valueError").asText(),
                containsString("may have renamed 'a'"));
    }

    @Test
    void textIsFoundThroughEscapesAndInAnyCase() {
        TypedTopic topic = TypedTopic.create(node.api(), "text", 1, "");
        topic.produce(
                        "{'value':{'name':'M\\u00fcller'}}",
                        "{'key':'MÜLLER','value':null}",
                        "{'value':null,'headers':[{'name':'by','value':'mu\\u0308ller'}]}",
                        "{'value':'Muller'}")
                .orFail();
        assertThat(found(topic, "valueContains", "Müller"), contains("0"));
        assertThat(found(topic, "contains", "müller"), contains("0", "1", "2"));
    }

    @Test
    void everyEscapeIsResolvedAtEveryPlaceOfAValue() {
        TypedTopic topic = TypedTopic.create(node.api(), "escapes", 1, "");
        Map<String, String> escapes = Map.of(
                "\\\"", "\"", "\\\\", "\\", "\\/", "/", "\\b", "\b", "\\f", "\f", "\\n", "\n", "\\r", "\r", "\\t", "\t",
                "\\u0041", "A");
        escapes.keySet()
                .forEach(escape -> topic.produce(IntStream.range(0, 16)
                                .mapToObj(padding -> "{'value':['" + " ".repeat(padding) + "x" + escape + "y']}")
                                .toArray(String[]::new))
                        .orFail());
        escapes.forEach(
                (escape, text) -> assertThat(escape, found(topic, "valueContains", "x" + text + "y"), hasSize(16)));
    }

    @Test
    void aMalformedUuidDoesNotHideItsRecord() {
        TypedTopic topic = TypedTopic.create(node.api(), "uuids", 1, "");
        int id = topic.register("-value", order(",{'name':'u','type':{'type':'string','logicalType':'uuid'}}"));
        topic.produce(
                        "{'valueBase64':'" + TypedTopic.base64(TypedTopic.framed(id, "020278")) + "'}",
                        "{'valueSchemaId':" + id + ",'value':{'n':1,'u':'" + "a".repeat(32) + "'}}")
                .orFail();
        assertThat(topic.column("value").getFirst(), is("{'n':1,'u':'x'}"));
        assertThat(found(topic, "where", "value.n == 1"), contains("0", "1"));
    }

    @Test
    void ambiguousCellsAndDefaultsAreRejected() {
        TypedTopic topic = typed("cells");
        topic.register(
                "-value",
                order(
                        ",{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'},'default':0}"
                                + ",{'name':'time','type':{'type':'int','logicalType':'time-millis'},'default':0}"
                                + ",{'name':'fee','type':{'type':'bytes','logicalType':'decimal','precision':20,'scale':2},'default':'0.00'}"));
        Map.of(
                        "at",
                        List.of("1769862600", "202601311230", "20260131123000"),
                        "time",
                        List.of("1230"),
                        "fee",
                        List.of("12.500", "1.23E+11", ""))
                .forEach((field, cells) -> cells.forEach(cell -> assertRejected(
                        topic.post("/records?coerce=true", body("{'value':{'" + field + "':'" + cell + "'}}")),
                        "/records/0/value/" + field)));
        assertThat(topic.produce("{'value':{'n':1}}").text(), containsString("written as digits"));
        topic.post("/records?coerce=true", body("{'value':{'n':'1','at':'1769862600000','fee':'12.5'}}"))
                .orFail();
        assertThat(
                found(topic, "where", "value.at == '2026-01-31T13:30:00+01:00' && value.fee * 100 == 1250"),
                contains("0"));
    }

    @Test
    void columnsAreRenamedDroppedAndMarkedAsNull(@TempDir Path folder) throws IOException {
        TypedTopic topic = typed("columns");
        topic.register(
                "-value", order(",{'name':'s','type':['null','string']},{'name':'d','type':'string','default':'x'}"));
        Files.writeString(folder.resolve("rows.csv"), "N,extra,s,d\n1,a,NULL,NULL\n2,b,,\n3,c,\"\",\"\"\n");
        new EmbeddedCli(node.rest(), folder)
                .run("produce columns --rename N=n --drop extra --null NULL DIR/rows.csv")
                .ok();
        assertThat(
                topic.column("value"),
                contains("{'n':1,'s':null,'d':'x'}", "{'n':2,'s':null,'d':''}", "{'n':3,'s':'','d':''}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            alias  | AVRO     | {'name':'cur','type':'string','default':'EUR'} | {'name':'currency','aliases':['cur'],'type':'string','default':'USD'} | {'n':1}
            cell   | AVRO     | {'name':'d','type':['null','int']}             | {'name':'d','type':['int','null'],'default':10}                        | {'n':'1','d':''}
            number | PROTOBUF | enum S{NEW=0;PAID=1;} S status=2;              | enum S{UNKNOWN=0;PAID=1;NEW=2;} S state=2;                             | {'n':1}
            """)
    void aMemberThatIsLeftOutKeepsItsValue(String name, String type, String before, String after, String value) {
        TypedTopic topic = typed("absent-" + name);
        for (String field : List.of(before, after)) {
            String schema = type.equals("AVRO")
                    ? order("," + field)
                    : "syntax='proto3'; message R { int32 n=1; " + field + " }";
            topic.register("absent-" + name + "-value", type, schema);
            topic.post("/records?coerce=true", body("{'value':" + value + "}")).orFail();
        }
        List<String> values = topic.column("value");
        assertThat(values.getLast(), is(values.getFirst()));
    }

    @Test
    void aColumnThatAnOpenSchemaDeclaresLaterIsConvertedAndChecked() {
        TypedTopic topic = typed("opened");
        node.api().put("//config/opened-value", "{\"compatibility\":\"NONE\"}").orFail();
        topic.register("opened-value", "JSON", "{'type':'object','properties':{'n':{'type':'integer'}}}");
        topic.register(
                "opened-value",
                "JSON",
                "{'type':'object','properties':{'n':{'type':'integer'},'qty':{'type':'integer'}}}");
        topic.post("/records?coerce=true", body("{'value':{'n':'1','qty':'5'}}"))
                .orFail();
        assertThat(
                topic.post("/records?coerce=true", body("{'value':{'n':'1','qty':'abc'}}"))
                        .status(),
                is(422));
        assertThat(topic.column("value"), contains("{'n':1,'qty':5}"));
    }

    @Test
    void aPointThatMaySeparateThousandsNeedsAnOption(@TempDir Path folder) throws IOException {
        TypedTopic topic = typed("grouped");
        topic.register("-value", order(",{'name':'total','type':'double'}"));
        Files.writeString(folder.resolve("rows.csv"), "n;total\n1;12\n2;1.250\n");
        EmbeddedCli cli = new EmbeddedCli(node.rest(), folder);
        assertThat(
                cli.run("produce grouped -f csv DIR/rows.csv").failed(5),
                containsString("1.250 in the column 'total'"));
        cli.run("produce grouped --decimal-point DIR/rows.csv").ok();
        assertThat(topic.column("value"), contains("{'n':1,'total':12.0}", "{'n':2,'total':1.25}"));
        Files.writeString(folder.resolve("rows.tsv"), "n\ttotal\n1\t980\n2\t1.250\n");
        assertThat(cli.run("produce grouped -f tsv DIR/rows.tsv").failed(5), containsString("--decimal-separator"));
        Files.writeString(folder.resolve("rows.tsv"), "n\ttotal\n1\t9.8\n2\t1.250\n");
        cli.run("produce grouped -f tsv DIR/rows.tsv").ok();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            where         | value.s == 'Müller'
            where         | value.s in ['Mu\u0308ller']
            where         | value.s.contains('ül')
            where         | value.s.startsWith('Mü') && value.s.endsWith('üller')
            where         | value.s.matches('(?i)MÜLLER')
            valueContains | Müller
            """)
    void anAccentIsFoundInBothOfItsEncodings(String parameter, String filter) {
        TypedTopic topic = TypedTopic.create(node.api(), "accents" + filter.hashCode(), 1, "");
        for (String name : List.of("Müller", "Muller", "Mu\u0308ller", "Mu\\u0308ller")) {
            topic.produce("{'value':{'s':'" + name + "'}}").orFail();
        }
        assertThat(found(topic, parameter, filter), contains("0", "2", "3"));
    }

    @Test
    void aGroupKeepsItsLagWhenItsMembersLeaveAndWhenRecordsAreDeleted() {
        long anHourAgo = System.currentTimeMillis() - 3_600_000;
        TypedTopic topic = TypedTopic.create(node.api(), "unread", 1, "");
        topic.produce("{'value':1}", "{'value':2,'timestampMs':" + anHourAgo + "}")
                .orFail();
        topic.send("PUT", "/groups/gone/members/m", "{'topics':['unread']}").orFail();
        node.api().delete("/groups/gone/members/m").orFail();
        assertThat(topic.get("/groups/gone/lag").path("lagRecords").asInt(), is(2));
        assertThat(
                topic.send("PATCH", "/groups/gone/offsets", "{'to':'earliest'}")
                        .json()
                        .findValuesAsText("topic"),
                contains("unread"));
        topic.post("/partitions/0/truncate", "{'beforeOffset':1}").orFail();
        assertThat(topic.get("/groups/gone/lag").path("lagSeconds").asInt(), greaterThan(3_599));
        assertThat(topic.get("/groups/gone/lag").findValuesAsText("deletedRecords"), contains("1"));
        node.api().delete("/topics/unread").orFail();
        assertThat(
                topic.send("PATCH", "/groups/gone/offsets", "{'to':'latest'}").status(), is(422));
    }

    @Test
    void deletingTheOffsetsOfATopicRemovesItFromTheLag() {
        TypedTopic topic = TypedTopic.create(node.api(), "kept", 1, "");
        TypedTopic.create(node.api(), "committed", 1, "");
        TypedTopic.create(node.api(), "uncommitted", 1, "");
        topic.send("PUT", "/groups/moved/members/m", "{'topics':['kept','committed','uncommitted']}")
                .orFail();
        node.api().delete("/groups/moved/members/m").orFail();
        topic.send("PATCH", "/groups/moved/offsets", "{'to':'earliest','topics':['committed']}")
                .orFail();
        node.api().delete("/groups/moved/offsets?topics=committed,uncommitted").orFail();
        assertThat(topic.get("/groups/moved/lag").findValuesAsText("topic"), contains("kept"));
    }

    @Test
    void lagAndResetsCoverPartitionsWithoutACommit() {
        TypedTopic topic = TypedTopic.create(node.api(), "waiting", 2, "");
        topic.produce("{'partition':0,'value':1}", "{'partition':1,'value':2}", "{'partition':1,'value':3}")
                .orFail();
        topic.send("PATCH", "/groups/partial/offsets", "{'offsets':[{'topic':'waiting','partition':0,'offset':1}]}")
                .orFail();
        topic.send("PUT", "/groups/stuck/members/m", "{'topics':['waiting']}").orFail();
        assertThat(topic.get("/groups/stuck/lag").path("lagRecords").asInt(), is(3));
        Await.until(
                TypedTopic.DEADLINE,
                "the metric has the lag",
                () -> node.api()
                        .get("//metrics")
                        .text()
                        .lines()
                        .anyMatch(line -> line.matches("jofka_group_lag.*partial.* 2(\\.0)?")));
        assertThat(
                topic.send("PATCH", "/groups/partial/offsets", "{'to':'latest'}")
                        .json()
                        .findValuesAsText("skipped"),
                contains("0", "2"));
        assertThat(topic.get("/groups/partial/lag").path("lagRecords").asInt(), is(0));
    }

    @Test
    void anAmountThatASpreadsheetHasRoundedIsRejected() {
        TypedTopic topic = typed("rounded");
        topic.register("rounded-value", "JSON", "{'type':'object','properties':{'amount':{'type':'number'}}}");
        assertThat(
                topic.post("/records?coerce=true", body("{'value':{'amount':'1.23457E+11'}}"))
                        .text(),
                containsString("may have rounded"));
        topic.post("/records?coerce=true", body("{'value':{'amount':'6.02E+23'}}"))
                .orFail();
    }
}
