package io.jofka.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.jofka.sdk.mapping.JsonbModel.Probe;
import io.jofka.sdk.mapping.UnmappableClass;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.annotation.JsonbProperty;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

public class JsonMappingTest {
    private static final String JSON = "{\"id\":1712238412889623555,\"item\":\"Müsli\",\"total\":19.90,"
            + "\"at\":\"2026-01-31T00:30:00+02:00\",\"delay\":\"PT5S\",\"note\":null,\"picture\":\"/+8=\",\"added\":[1]}";

    public record Order(
            long id,
            String item,
            BigDecimal total,
            OffsetDateTime at,
            Duration delay,
            @Nullable String note,
            byte[] picture) {}

    public record Renamed(@JsonProperty("order_id") long id) {}

    public record Outer(List<Renamed> lines, Map<String, Outer> parts, int totalCents) {}

    public record Due(int id, DayOfWeek day) {}

    public record OfJsonb(@JsonbProperty("order_id") long id) {}

    record Hidden(@JsonbProperty("order_id") long id) {}

    /** Loads the SDK and {@link Program} as an application would that lacks some libraries. */
    private static final class Application extends ClassLoader {
        private final List<String> hidden;

        Application(String... hidden) {
            super(JsonMappingTest.class.getClassLoader());
            this.hidden = List.of(hidden);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (hidden.stream().anyMatch(name::startsWith)) {
                throw new ClassNotFoundException(name);
            } else if (!name.startsWith("io.jofka.sdk.") || findLoadedClass(name) != null) {
                return super.loadClass(name, resolve);
            }
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] bytes = Objects.requireNonNull(in).readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }

        @SuppressWarnings("unchecked")
        UnaryOperator<String> program() throws ReflectiveOperationException {
            return (UnaryOperator<String>)
                    loadClass(Program.class.getName()).getConstructor().newInstance();
        }
    }

    /** Reads and writes an order. */
    public static final class Program implements UnaryOperator<String> {
        @Override
        public String apply(String json) {
            Serde<Order> serde = Serde.json(Order.class);
            return new String(
                    serde.toBytes(serde.fromBytes(StandardCharsets.UTF_8.encode(json))), StandardCharsets.UTF_8);
        }
    }

    private static <T> String readAndWrite(Serde<T> serde, String json) {
        T read = serde.fromBytes(ByteBuffer.wrap(json.getBytes(StandardCharsets.UTF_8)));
        return new String(serde.toBytes(read), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tools.jackson.databind com.fasterxml",
                "jakarta.json tools.jackson.databind",
                "jakarta.json com.fasterxml.jackson.databind"
            })
    void everyLibraryKeepsAllDigitsNullsAndBytesAndIgnoresUnknownMembers(String absent)
            throws ReflectiveOperationException {
        UnaryOperator<String> program = new Application(absent.split(" ", -1)).program();
        assertThat(
                program.apply(JSON),
                allOf(
                        containsString("\"id\":1712238412889623555"),
                        containsString("\"item\":\"Müsli\""),
                        containsString("\"total\":19.90"),
                        containsString("\"at\":\"2026-01-31T00:30:00+02:00\""),
                        containsString("\"delay\":\"PT5S\""),
                        containsString("\"note\":null"),
                        containsString("\"picture\":\"/+8=\"")));
        for (String wrong : List.of("{\"id\":\"one\"}", "{\"id\":", "text", "{\"at\":1772359200000}")) {
            assertThrows(RuntimeException.class, () -> program.apply(wrong), wrong);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothVersionsOfJacksonGuessNothingInTypedTopics(boolean isVersion3) {
        Object mapper = isVersion3 ? new tools.jackson.databind.ObjectMapper() : new ObjectMapper();
        JsonMapping<Due> mapping = (JsonMapping<Due>) Serde.json(mapper, Due.class);
        String valid = "{\"id\":1,\"day\":\"MONDAY\"}";
        assertThat(readAndWrite(mapping.strict(true), valid), is(valid));
        assertThat(readAndWrite(mapping.strict(false), valid.replace("}", ",\"more\":1}")), is(valid));
        assertThrows(UnmappableClass.class, () -> readAndWrite(mapping.strict(true), "{\"id\":1,\"more\":1}"));
        for (String guess : List.of("{\"id\":null}", "{\"id\":1,\"day\":2}", "{\"id\":5000000000}")) {
            assertThrows(RuntimeException.class, () -> readAndWrite(mapping.strict(false), guess), guess);
        }
    }

    @Test
    void anApplicationWithoutALibraryIsToldWhichToAdd() throws ReflectiveOperationException {
        UnaryOperator<String> program =
                new Application("jakarta.json", "tools.jackson.databind", "com.fasterxml").program();
        assertThat(
                assertThrows(IllegalStateException.class, () -> program.apply(JSON))
                        .getMessage(),
                containsString("jackson-databind"));
    }

    @Test
    void fieldsAreNamedAsTheMapperNamesThem() {
        assertThat(
                ((JsonMapping<Outer>) Serde.json(Outer.class)).fields(false),
                containsInAnyOrder(
                        "@:Outer", "lines:object[]?", "lines.order_id:long", "parts:any?", "totalCents:int"));
        ObjectMapper snakes = new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        assertThat(((JsonMapping<Outer>) Serde.json(snakes, Outer.class)).fields(false), hasItem("total_cents:int"));
    }

    @Test
    void aClassThatTheLibraryCannotMapIsNotTheFaultOfARecord() {
        assertThat(
                assertThrows(IllegalArgumentException.class, () -> Serde.json(Hidden.class))
                        .getMessage(),
                containsString("public"));
        assertThrows(UnmappableClass.class, () -> readAndWrite(Serde.json(new ObjectMapper(), Order.class), JSON));
    }

    @Test
    void annotationsSelectTheirLibrary() {
        assertThat(readAndWrite(Serde.json(OfJsonb.class), "{\"order_id\":7}"), is("{\"order_id\":7}"));
        assertThat(
                readAndWrite(Serde.json(Outer.class), "{\"lines\":[{\"order_id\":7}],\"totalCents\":1}"),
                containsString("\"order_id\":7"));
        assertThat(readAndWrite(Serde.json(Renamed.class), "{\"order_id\":7}"), is("{\"order_id\":7}"));
    }

    @Test
    void theMapperOfTheApplicationIsUsed() {
        assertThat(readAndWrite(JsonSerde.of(JsonbBuilder.create(), Renamed.class), "{\"id\":7}"), is("{\"id\":7}"));
        assertThrows(IllegalArgumentException.class, () -> Serde.json("a mapper", Order.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"5000000000", "2.5", "1e30"})
    void jsonbTruncatesNoNumber(String number) {
        Serde<Probe> serde = typed(Serde.json(JsonbBuilder.create(), Probe.class));
        var failure = assertThrows(
                IllegalArgumentException.class, () -> readAndWrite(serde, "{\"twoWords\":" + number + "}"));
        assertThat(failure.getMessage(), containsString("'twoWords' cannot hold"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'id':null}", "{'id':''}", "{'id':1,'day':2}", "{'id':1,'day':'1'}"})
    void theOwnMapperGuessesNothingInPlainTopics(String json) {
        assertThrows(RuntimeException.class, () -> readAndWrite(Serde.json(Due.class), json.replace("'", "\"")));
    }

    public record Zoned(ZonedDateTime at) {}

    @Test
    void aTimeKeepsItsZone() {
        String json = "{\"at\":\"2026-03-01T11:00:00+01:00[Europe/Berlin]\"}";
        assertThat(readAndWrite(Serde.json(Zoned.class), json), is(json));
    }

    public record Reading(float level, double total, boolean ok) {}

    @ParameterizedTest
    @ValueSource(strings = {"'level':1234567.89,'total':1", "'level':1,'total':9007199254740993", "'level':1"})
    void noMapperRoundsANumberOrInventsAZero(String members) {
        for (Serde<Reading> serde : List.of(
                Serde.json(Reading.class),
                typed(Serde.json(new ObjectMapper(), Reading.class)),
                typed(Serde.json(JsonbBuilder.create(), Reading.class)))) {
            assertThrows(
                    IllegalArgumentException.class, () -> readAndWrite(serde, json("{'ok':true," + members + "}")));
            for (String level : List.of("0.1", "0.100000001", "0.10000000149011612")) {
                assertThat(
                        readAndWrite(serde, json("{'ok':false,'total':0,'level':" + level + "}")),
                        containsString(":0.1"));
            }
        }
    }

    public static final class WithDefaults {
        public int retries = 3;

        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        public int priority;
    }

    @Test
    void anAbsentPrimitiveIsReadIfTheClassSaysWhatItMeans() {
        assertThat(readAndWrite(Serde.json(WithDefaults.class), "{}"), is(json("{'retries':3}")));
        Serde<Renamed> jsonb = JsonSerde.of(JsonbBuilder.create(), Renamed.class);
        assertThat(readAndWrite(jsonb, "{}"), is(json("{'id':0}")));
        assertThrows(IllegalArgumentException.class, () -> readAndWrite(typed(jsonb), "{}"));
    }

    /** As it reads what a node has decoded. */
    private static <T> Serde<T> typed(Serde<T> serde) {
        return ((JsonMapping<T>) serde).strict(false);
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace("'", "\"");
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = Paid.class, name = "paid"))
    public interface Event {}

    @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    public record Paid(@JsonAlias("cents") long totalCents) implements Event {}

    @Test
    void subtypesAndAliasesAreCheckedWithTheJacksonOfTheirAnnotations() {
        Serde<Event> events = Serde.json(Event.class);
        assertThrows(IllegalArgumentException.class, () -> Serde.json(JsonbBuilder.create(), Paid.class));

        assertThat(readAndWrite(events, json("{'type':'paid','cents':0}")), containsString(json("'total_cents':0")));
        for (String lacking : List.of("{'type':'paid','cents':null}", "{'type':'paid'}")) {
            assertThrows(IllegalArgumentException.class, () -> readAndWrite(events, json(lacking)), lacking);
        }
    }
}
