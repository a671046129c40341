package io.jofka.tests.schemas;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A value stays in its field through renames, rollbacks and retired versions. The test knows each field by a number of its own. */
class FieldIdentityIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    /** @param alias its name in the version before, if that was another one */
    private record Field(int id, String name, int number, List<String> alias) {}

    @BeforeAll
    static void start() {
        node = TestNode.start(NodeOptions.fresh("field-identity"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static TypedTopic typed(String name) {
        return TypedTopic.create(node.api(), name, 1, "'schema.value':'full'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"AVRO", "PROTOBUF"})
    void everyVersionShowsEveryRecordWithItsValues(String type) {
        for (int seed = 0; seed < 15; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            TypedTopic topic = typed(type + seed);
            List<List<Field>> versions = new ArrayList<>();
            List<Integer> live = new ArrayList<>();
            for (int version = 1; version <= 10; version++) {
                List<Field> fields =
                        change(live.isEmpty() ? List.of() : versions.get(live.getLast() - 1), version, random);
                topic.register(
                        topic.name() + "-value", type, type.equals("AVRO") ? avro(fields, version) : protobuf(fields));
                topic.post(
                                "/records?valueVersion=" + version,
                                TypedTopic.body("{'value':{'in':" + json(fields, fields) + "}}"))
                        .orFail();
                versions.add(fields);
                live.add(version);
                while (live.size() > 1 && random.nextInt(3) == 0) {
                    int deleted = random.nextBoolean()
                            ? live.removeLast()
                            : live.remove(/* index */ random.nextInt(live.size()));
                    topic.deleteSubject("-value/versions/" + deleted + "?withdraw=" + random.nextBoolean());
                }
            }
            for (List<Field> reader : versions) {
                assertThat(
                        "seed " + seed + ", reader " + reader,
                        topic.read("&readerVersion=" + (versions.indexOf(reader) + 1)).findValues("in").stream()
                                .map(TypedTopic::text)
                                .map(FieldIdentityIT::members)
                                .toList(),
                        is(versions.stream()
                                .map(writer -> members(json(
                                        type.equals("PROTOBUF") ? withoutLaterRemoved(reader, writer) : reader,
                                        writer)))
                                .toList()));
            }
        }
    }

    /** A Protobuf reader gets no zero for a field that a newer writer lacks. The id of the last field is the version. */
    private static List<Field> withoutLaterRemoved(List<Field> reader, List<Field> writer) {
        return reader.stream()
                .filter(field -> writer.getLast().id < reader.getLast().id
                        || writer.stream().anyMatch(same -> same.id == field.id))
                .toList();
    }

    private static Set<String> members(String json) {
        return Set.of(json.replaceAll("[{}]", "").split(",", -1));
    }

    /** Removes and renames some fields, and adds one with the lowest number that the version before does not have. */
    private static List<Field> change(List<Field> before, int version, SplittableRandom random) {
        List<Field> after = new ArrayList<>();
        for (Field field : before) {
            switch (random.nextInt(5)) {
                case 0 -> {}
                case 1, 2 ->
                    after.add(new Field(
                            field.id, field.name + "v" + version, field.number, List.of("'" + field.name + "'")));
                default -> after.add(new Field(field.id, field.name, field.number, List.of()));
            }
        }
        int free = IntStream.iterate(1, number -> number + 1)
                .filter(number -> before.stream().noneMatch(field -> field.number == number))
                .findFirst()
                .orElseThrow();
        after.add(new Field(version, "f" + version, free, List.of()));
        return after;
    }

    private static String json(List<Field> shown, List<Field> written) {
        return shown.stream()
                .map(field -> "'" + field.name + "':"
                        + (written.stream().anyMatch(same -> same.id == field.id) ? field.id : 0))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String avro(List<Field> fields, int version) {
        return "{'type':'record','name':'O','namespace':'n%s','fields':[{'name':'in','type':{'type':'record','name':'In','fields':%s}}]}"
                .formatted(
                        version % 3,
                        fields.stream()
                                .map(field -> "{'name':'%s','type':'int','default':0,'aliases':%s}"
                                        .formatted(field.name, field.alias))
                                .toList());
    }

    private static String protobuf(List<Field> fields) {
        return fields.stream()
                .map(field -> "int32 " + field.name + "=" + field.number + ";")
                .collect(Collectors.joining(" ", "syntax='proto3'; message O { In in=1; } message In { ", " }"));
    }

    static Stream<Arguments> changes() {
        String city = "{'type':'record','name':'A','fields':[{'name':'city','type':'int'}]}";
        String town = city.replace("'city'", "'town','aliases':['city']");
        String symbols = "syntax='proto3'; message O { enum E { U=0; G=1; } repeated E r=1; map<string,E> m=2; }";
        String object = "{'type':'object','properties':{'%s':{'default':1}},'additionalProperties':false}";
        return Stream.of(
                Arguments.of(
                        "split",
                        "AVRO",
                        List.of(
                                TypedTopic.order(",{'name':'a','type':" + city + "},{'name':'b','type':'A'}"),
                                TypedTopic.order(",{'name':'a','type':" + city + "},{'name':'b','type':['int',"
                                        + town.replace("'A'", "'B','aliases':['A']") + "]}")),
                        "{'n':1,'a':{'city':2},'b':{'city':3}}",
                        "{'n':1,'a':{'city':2},'b':{'town':3}}"),
                Arguments.of(
                        "symbols",
                        "PROTOBUF",
                        List.of(symbols, symbols.replace("G=", "GOLD=")),
                        "{'r':['G'],'m':{'k':'G'}}",
                        "{'r':['GOLD'],'m':{'k':'GOLD'}}"),
                Arguments.of(
                        "choice",
                        "JSON",
                        List.of("{'oneOf':[" + object.formatted("card") + "," + object.formatted("iban") + "]}"),
                        "{'iban':2}",
                        "{'iban':2}"),
                Arguments.of(
                        "escaped",
                        "JSON",
                        List.of(object.formatted("vat").replace("false", "true")),
                        "{'\\u0061':2}",
                        "{'a':2,'vat':1}"));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void theNewestVersionShowsWhatWasPosted(
            String name, String type, List<String> schemas, String posted, String shown) {
        TypedTopic topic = typed(name);
        schemas.forEach(schema -> topic.register(name + "-value", type, schema));
        topic.post("/records?valueVersion=1", TypedTopic.body("{'value':" + posted + "}"))
                .orFail();
        assertThat(TypedTopic.text(topic.read("&readerVersion=latest").at("/0/value")), is(shown));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        removed | int32 a=1; int32 b=2;  | int32 a=1; int32 c=3;             | {'a':1,'c':5}     | 'value':{'a':1}
        reused  | int32 a=1;             | int32 old=1; string a=2;          | {'old':5,'a':'x'} | 'value':{'a':5}
        member  | oneof p { int32 a=1; } | oneof p { int32 a=1; int32 b=2; } | {'b':5}           | this member of the oneof
        """)
    void anOlderProtobufReaderGetsThePostedValueOrAnError(
            String name, String first, String second, String posted, String shown) {
        TypedTopic topic = typed(name);
        List.of(first, second)
                .forEach(fields ->
                        topic.register(name + "-value", "PROTOBUF", "syntax='proto3'; message O { " + fields + " }"));
        topic.produce("{'value':" + posted + "}").orFail();
        assertThat(TypedTopic.text(topic.read("&readerVersion=1")), containsString(shown));
    }

    @Test
    void aValueThatKeepsItsOldMeaningIsReported() {
        try (TestNode own = TestNode.start(NodeOptions.fresh("old-version"))) {
            TypedTopic topic = TypedTopic.create(own.api(), "widened", 1, "'schema.value':'full'");
            for (String fields : List.of("float a = 1;", "reserved 1; double a = 2;")) {
                topic.register("widened-value", "PROTOBUF", "syntax = 'proto3'; message M { " + fields + " }");
            }
            topic.post("/records?valueVersion=latest", TypedTopic.body("{'value':{'a':1234567.89}}"))
                    .orFail();
            assertThat(topic.get("/events").toString(), not(containsString("records.old-version")));
            topic.post("/records", TypedTopic.body("{'value':{'a':1.5}}")).orFail();
            assertThat(
                    topic.get("/events").toString(),
                    containsString("Topic widened stores posts with the older schema"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"AVRO", "JSON"})
    void aProducerKeepsADefaultThatIsRemovedAndReturns(String type) {
        TypedTopic topic = typed("currency-" + type);
        for (String currency : List.of("EUR", "", "USD")) {
            String fallback = currency.isEmpty() ? "" : ",'default':'" + currency + "'";
            topic.register(
                    topic.name() + "-value",
                    type,
                    type.equals("JSON")
                            ? "{'type':'object','properties':{'c':{'type':'string'" + fallback + "}}}"
                            : "{'type':'record','name':'R','fields':[{'name':'id','type':'string'}"
                                    + (currency.isEmpty() ? "" : ",{'name':'c','type':'string'" + fallback + "}")
                                    + "]}");
            topic.produce("{'value':{'id':'a'}}").orFail();
        }
        assertThat(topic.read("&readerVersion=latest").findValuesAsText("c"), contains("EUR", "EUR", "EUR"));
    }
}
