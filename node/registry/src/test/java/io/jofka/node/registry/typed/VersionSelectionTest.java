package io.jofka.node.registry.typed;

import static io.jofka.node.registry.typed.RandomVersion.json;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jofka.api.sim.Seeds;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.typed.RandomVersion.Change;
import io.jofka.node.registry.typed.RandomVersion.DataType;
import io.jofka.node.registry.typed.RandomVersion.Field;
import io.jofka.node.registry.typed.SubjectFixture.Stored;
import io.jofka.node.rest.data.schema.RecordPart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Producers of every version send the same values again after each new one. The checks know nothing of how a version is chosen:
 * they compare what was stored before and after, and what values, rows and classes store.
 */
class VersionSelectionTest {
    private static final int VERSIONS = 6;
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @EnumSource(SchemaType.class)
    void aNewVersionChangesNothingForRunningProducers(SchemaType language) {
        Seeds.of(100).forEach(seed -> new History(language, new Random(seed * 0x9E3779B97F4A7C15L)).run());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'stock':0}       | false | 2 | {'n':0,'stock':0}
        {'note':''}       | false | 2 | {'n':0,'note':''}
        {'stock':'0'}     | true  | 2 | {'n':0,'stock':0}
        {'n':1}           | false | 1 | {'n':1,'stock':0,'note':''}
        {'stock':null}    | false | 1 | {'n':0,'stock':0,'note':''}
        {'stock':''}      | true  | 1 | {'n':0,'stock':0,'note':''}
        """)
    void onlyAValueThatGivesAFieldThatBecameOptionalGetsTheNewVersion(
            String value, boolean isRow, int version, String shown) {
        SubjectFixture subject = new SubjectFixture(SchemaType.PROTOBUF, RecordPart.VALUE);
        subject.register("syntax = 'proto3'; message M { int32 n = 1; int32 stock = 2; string note = 3; }");
        subject.register(
                "syntax = 'proto3'; message M { int32 n = 1; optional int32 stock = 2; optional string note = 3; }");

        Stored stored = (isRow ? subject.postRow(value) : subject.post(value)).orElseThrow();

        assertThat(stored.version(), is(version));
        assertThat(stored.json().replace('"', '\''), is(shown));
    }

    @Test
    void aClassKeepsTheDefaultOfAJsonSchemaUnlessItNamesTheNewVersion() {
        SubjectFixture subject = new SubjectFixture(SchemaType.JSON, RecordPart.VALUE);
        String schema = "{'properties':{'n':{'maximum':%d},'vat':{'type':['integer','null'],'default':%d}}}";
        subject.register(schema.formatted(5, 19));
        subject.register(schema.formatted(9, 7));

        assertThat(subject.send(List.of("n:int"), "{'n':1}").map(Stored::version), is(Optional.of(1)));
        assertThat(subject.send(List.of("n:int"), "{'n':9}"), is(Optional.empty()));
        assertThat(subject.send(List.of("n:int", "#:2"), "{'n':1}").map(Stored::version), is(Optional.of(2)));
        // the mapper has left out a null, which uses no default
        assertThat(subject.send(List.of("n:int", "vat:int?"), "{'n':9}").map(Stored::version), is(Optional.of(2)));
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json.replace('\'', '"'));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** A form in which equal numbers are equal. */
    private static String normal(JsonNode value) {
        return value.isNumber()
                ? value.decimalValue().stripTrailingZeros().toPlainString()
                : value.isMissingNode() ? "null" : value.toString();
    }

    /** A producer sends one value, and remembers how each way of sending it was last stored. */
    private record Producer(RandomVersion own, Map<String, String> members, Map<String, Stored> last) {
        Optional<Stored> replace(String way, Stored stored) {
            return Optional.ofNullable(last.put(way, stored));
        }
    }

    private static final class History {
        private final SchemaType language;
        private final Random random;
        private final SubjectFixture values;
        private final SubjectFixture keys;
        private final List<RandomVersion> versions = new ArrayList<>();
        private final List<Producer> producers = new ArrayList<>();

        History(SchemaType language, Random random) {
            this.language = language;
            this.random = random;
            this.values = new SubjectFixture(language, RecordPart.VALUE);
            this.keys = new SubjectFixture(language, RecordPart.KEY);
        }

        void run() {
            for (RandomVersion version = RandomVersion.first(language, random);
                    version.number() <= VERSIONS;
                    version = version.next(random)) {
                versions.add(version);
                values.register(version.text());
                keys.register(version.text());
                producers.add(new Producer(version, version.value(random), new HashMap<>()));
                producers.add(new Producer(version, version.value(random), new HashMap<>()));
                for (Producer producer : producers) {
                    try {
                        Optional<Stored> plain = checkValue(producer);
                        plain.ifPresent(stored -> checkRow(producer, stored));
                        checkClass(producer, plain);
                        checkKey(producer);
                    } catch (AssertionError failure) {
                        throw new AssertionError(
                                json(producer.members()) + " of version "
                                        + producer.own().number() + " after\n"
                                        + String.join(
                                                "\n",
                                                versions.stream()
                                                        .map(RandomVersion::text)
                                                        .toList()) + "\n" + failure.getMessage(),
                                failure);
                    }
                }
            }
        }

        private Optional<Stored> checkValue(Producer producer) {
            Optional<Stored> stored = values.post(json(producer.members()));
            assertThat(
                    "a value stays accepted",
                    stored.isPresent() || !producer.last().containsKey("value"));
            assertThat("the SDK's text", values.send(List.of(), json(producer.members())), is(stored));
            stored.ifPresent(after -> producer.replace("value", after).ifPresent(before -> {
                checkSameMeaning(producer, before, after);
                if (before.version() == versions.size() - 1
                        && versions.getLast().change() == Change.COMMENT) {
                    assertThat("a value follows a harmless change", after.version(), is(versions.size()));
                }
            }));
            return stored;
        }

        /** Each field keeps its value or comes closer to what was sent. Only an empty one that was not sent may vanish. */
        private void checkSameMeaning(Producer producer, Stored before, Stored after) {
            for (Field old : version(before).fields()) {
                String was = read(before, old);
                String sent = producer.members().get(old.name());
                Optional<Field> now = version(after).fields().stream()
                        .filter(field -> field.identity() == old.identity())
                        .findFirst();
                if (sent != null) {
                    assertThat(
                            old.name(),
                            normal(parse(after.json()).path(old.name())),
                            anyOf(is(was), is(normal(parse(sent)))));
                    now.ifPresent(field -> checkSameType(old, field));
                } else if (!was.matches("null|0|\"\"")) {
                    assertThat(
                            "the default of " + old.name(), now.map(field -> read(after, field)), is(Optional.of(was)));
                }
            }
        }

        /** What the JSON does not show, but a consumer of the bytes notices. */
        private void checkSameType(Field old, Field now) {
            if (language == SchemaType.PROTOBUF) {
                assertThat("the field on the wire", now.type() + " " + now.tag(), is(old.type() + " " + old.tag()));
            } else if (language == SchemaType.AVRO) {
                assertThat("text and bytes stay apart", now.type() == DataType.BYTES, is(old.type() == DataType.BYTES));
            }
        }

        /** A cell does not say whether it is a number or a text, and is rejected where a value is rounded. */
        private void checkRow(Producer producer, Stored plain) {
            List<Field> all = versions.stream()
                    .flatMap(version -> version.fields().stream())
                    .toList();
            Map<String, String> cells = RandomVersion.cells(producer.members());
            for (Field own : producer.own().fields()) {
                List<Field> named = all.stream()
                        .filter(field -> field.name().equals(own.name()))
                        .toList();
                if (named.stream()
                                .anyMatch(field ->
                                        field.type().isNumber() != own.type().isNumber())
                        || (own.type() == DataType.DOUBLE
                                && named.stream().anyMatch(field -> field.type() == DataType.FLOAT))) {
                    return;
                }
                // in a nullable Avro field without a default, an empty cell is null, while a value must give the field
                boolean isNullable =
                        language == SchemaType.AVRO && named.stream().anyMatch(Field::isOptional);
                if (own.type().isNumber() && !isNullable && named.size() == versions.size() && random.nextBoolean()) {
                    cells.putIfAbsent(own.name(), "''");
                }
            }
            Optional<Stored> row = values.postRow(json(cells));
            if (producer.own().isOpen()) {
                row.ifPresent(stored -> checkStoredAsSent(producer, stored));
            } else if (cells.size() == producer.members().size()) {
                assertThat("the row " + json(cells), row.map(Stored::version), is(Optional.of(plain.version())));
                assertThat("the row " + json(cells), row.map(this::readAll), is(Optional.of(readAll(plain))));
            } else {
                assertThat("the row " + json(cells) + " is accepted", row.isPresent());
                checkSameMeaning(producer, plain, row.orElseThrow());
            }
        }

        private void checkClass(Producer producer, Optional<Stored> plain) {
            Optional<Stored> object = values.send(producer.own().classOf(producer.members()), json(producer.members()));
            object.ifPresent(stored -> checkStoredAsSent(producer, stored));
            if (language == SchemaType.JSON && !producer.own().isOpen() && plain.isPresent()) {
                assertThat("an object", object, is(plain));
            } else if (language != SchemaType.JSON && isWhole(producer)) {
                assertThat("an object of a whole version is accepted", object.isPresent());
            }
        }

        private void checkStoredAsSent(Producer producer, Stored stored) {
            producer.members()
                    .forEach((name, sent) ->
                            assertThat(name, normal(parse(stored.json()).path(name)), is(normal(parse(sent)))));
        }

        private void checkKey(Producer producer) {
            String json = json(producer.members());
            checkSameBytes(producer, "a key", keys.post(json));
            checkSameBytes(producer, "a key", keys.send(List.of(), json));
            checkSameBytes(producer, "a key in a row", keys.postRow(json(RandomVersion.cells(producer.members()))));
            // a class that lacks fields of its version moves to a later one that fits it better
            if (language == SchemaType.JSON || isWhole(producer)) {
                checkSameBytes(
                        producer,
                        language == SchemaType.JSON ? "a key" : "a key of a class",
                        keys.send(producer.own().classOf(producer.members()), json));
            }
        }

        private static void checkSameBytes(Producer producer, String way, Optional<Stored> key) {
            assertThat(way + " is accepted", key.isPresent());
            producer.replace(way, key.orElseThrow())
                    .ifPresent(before -> assertThat(way, key.orElseThrow(), is(before)));
        }

        private static boolean isWhole(Producer producer) {
            return producer.members().size() == producer.own().fields().size();
        }

        private RandomVersion version(Stored stored) {
            return versions.get(stored.version() - 1);
        }

        /** A JSON Schema leaves its defaults to the reader. */
        private String read(Stored stored, Field field) {
            JsonNode value = parse(stored.json()).path(field.name());
            return normal(
                    value.isMissingNode() && language == SchemaType.JSON && field.fallback() >= 0
                            ? parse(field.type().value(field.fallback()))
                            : value);
        }

        private List<String> readAll(Stored stored) {
            return version(stored).fields().stream()
                    .map(field -> read(stored, field))
                    .toList();
        }
    }
}
