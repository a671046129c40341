package io.jofka.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.json.bind.JsonbBuilder;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The mapper decides what a class is, whatever its fields look like. */
public class ApplicationMapperTest {
    private static final Type ENVELOPE = new TypeReference<Envelope<List<Line>>>() {}.getType();

    /** Holds cents, and is mapped as an amount. */
    public static final class Money {
        private final long amount;

        @JsonCreator
        public Money(@JsonProperty("amount") BigDecimal amount) {
            this.amount = amount.movePointRight(2).longValueExact();
        }

        public BigDecimal getAmount() {
            return BigDecimal.valueOf(amount, 2);
        }
    }

    public record Sku(@JsonValue String code) {}

    public enum State {
        @JsonProperty("new")
        NEW,
        PAID
    }

    public record Order(
            Money total,
            Sku sku,
            State state,
            @JsonAlias("when") Instant at,
            Map<String, int[]> counts,
            @JsonSetter(nulls = Nulls.AS_EMPTY) int retries) {}

    public record Line(long id, boolean gift) {}

    /** Not a record, since Yasson cannot read generic ones. */
    public static final class Envelope<T> {
        public @Nullable T data;
    }

    /** A mix-in. */
    abstract static class WithoutGift {
        @JsonProperty("line_id")
        abstract long id();

        @JsonIgnore
        abstract boolean gift();
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Paid.class, name = "paid"),
        @JsonSubTypes.Type(value = Left.class, name = "left")
    })
    public interface Event {}

    public record Paid(long cents) implements Event {}

    public record Left() implements Event {}

    static Stream<Object> jacksons() {
        return Stream.of(new ObjectMapper().findAndRegisterModules(), new tools.jackson.databind.ObjectMapper());
    }

    static Stream<Object> mappers() {
        return Stream.concat(jacksons(), Stream.of(JsonbBuilder.create()));
    }

    private static <T> T read(Serde<T> serde, String singleQuoted) {
        return serde.fromBytes(ByteBuffer.wrap(singleQuoted.replace('\'', '"').getBytes(UTF_8)));
    }

    private static List<String> fields(Object mapper, Type type, boolean isWriting) {
        return ((JsonMapping<?>) Serde.json(mapper, type)).fields(isWriting);
    }

    @ParameterizedTest
    @MethodSource("jacksons")
    void whatTheMapperReadsIsAcceptedInPlainAndTypedTopics(Object mapper) {
        JsonMapping<Order> own = (JsonMapping<Order>) Serde.json(mapper, Order.class);
        for (Serde<Order> serde : List.of(own, own.strict(true), Serde.json(Order.class))) {
            Order order = read(serde, "{'total':{'amount':12.50},'sku':'a','retries':null}");

            assertThat(order.total().amount, is(1250L));
            assertThat(order.sku(), is(new Sku("a")));
        }
    }

    @Test
    void inAPlainTopicTheSettingsOfTheMapperDecideAboutAbsentMembers() {
        assertThat(read(Serde.json(new ObjectMapper(), Line.class), "{'id':7}"), is(new Line(7, false)));
    }

    @ParameterizedTest
    @MethodSource("jacksons")
    void theFieldsAreThoseOfTheJson(Object mapper) {
        for (boolean isWriting : List.of(true, false)) {
            assertThat(
                    fields(mapper, Order.class, isWriting),
                    containsInAnyOrder(
                            "@:Order",
                            "total:object?",
                            "total.amount:decimal?",
                            "sku:any?",
                            "state:enum=PAID,new?",
                            "at:time?",
                            "when:=at",
                            "counts:int[]?",
                            isWriting ? "retries:int" : "retries:int?"));
            assertThat(fields(mapper, Event.class, isWriting), containsInAnyOrder("cents:optional"));
        }
    }

    @Test
    void mixInsCount() {
        for (Object mapper : List.of(
                new ObjectMapper().addMixIn(Line.class, WithoutGift.class),
                tools.jackson.databind.json.JsonMapper.builder()
                        .addMixIn(Line.class, WithoutGift.class)
                        .build())) {
            assertThat(fields(mapper, Line.class, true), containsInAnyOrder("@:Line", "line_id:long"));
        }
    }

    public record Tolerant(String reference, @JsonIgnore boolean seen) {}

    @JsonIgnoreProperties("seen")
    public record Listed(String reference, boolean seen) {}

    public record Holder(@JsonIgnoreProperties("gift") Line line) {}

    @ParameterizedTest
    @MethodSource("jacksons")
    void ignoredPropertiesAreNoFields(Object mapper) {
        for (boolean isWriting : List.of(true, false)) {
            assertThat(fields(mapper, Tolerant.class, isWriting), containsInAnyOrder("@:Tolerant", "reference:text?"));
            assertThat(fields(mapper, Listed.class, isWriting), containsInAnyOrder("@:Listed", "reference:text?"));
            assertThat(
                    fields(mapper, Holder.class, isWriting),
                    containsInAnyOrder("@:Holder", "line:object?", "line.id:long"));
        }
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void aGenericTypeKeepsItsArguments(Object mapper) {
        Envelope<List<Line>> envelope = new Envelope<>();
        envelope.data = List.of(new Line(7, true));
        for (Serde<Envelope<List<Line>>> serde :
                List.<Serde<Envelope<List<Line>>>>of(Serde.json(mapper, ENVELOPE), Serde.json(ENVELOPE))) {
            assertThat(serde.fromBytes(ByteBuffer.wrap(serde.toBytes(envelope))).data, is(envelope.data));
        }
        assertThat(fields(mapper, ENVELOPE, false), hasItems("@:Envelope", "data:object[]?", "data.id:long"));
    }

    public interface Change<T> {}

    public record Made<T>(T data) implements Change<T> {}

    @ParameterizedTest
    @MethodSource("mappers")
    void aSubtypeOfAGenericTypeIsWrittenWhole(Object mapper) {
        Serde<Change<String>> one = Serde.json(mapper, new TypeReference<Change<String>>() {}.getType());
        Serde<List<Change<String>>> list = Serde.json(mapper, new TypeReference<List<Change<String>>>() {}.getType());

        assertThat(new String(one.toBytes(new Made<>("a")), UTF_8), is("{\"data\":\"a\"}"));
        assertThat(new String(list.toBytes(List.of(new Made<>("a"))), UTF_8), is("[{\"data\":\"a\"}]"));
    }

    @ParameterizedTest
    @MethodSource("jacksons")
    void aSubtypeIgnoresTheNullsOfItsSiblings(Object mapper) {
        Serde<Event> typed = ((JsonMapping<Event>) Serde.json(mapper, Event.class)).strict(false);

        assertThat(read(typed, "{'type':'left','cents':null}"), is(new Left()));
        assertThrows(IllegalArgumentException.class, () -> read(typed, "{'type':'paid','cents':null}"));
    }

    @ParameterizedTest
    @MethodSource("jacksons")
    void theItemsOfAListKeepTheirTypes(Object mapper) {
        Serde<List<Event>> serde = Serde.json(mapper, new TypeReference<List<Event>>() {}.getType());
        List<Event> events = List.of(new Paid(5));

        assertThat(serde.fromBytes(ByteBuffer.wrap(serde.toBytes(events))), is(events));
    }
}
