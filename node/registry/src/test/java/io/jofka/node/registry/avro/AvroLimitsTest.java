package io.jofka.node.registry.avro;

import static io.jofka.node.registry.avro.AvroFixtures.encode;
import static io.jofka.node.registry.avro.AvroFixtures.field;
import static io.jofka.node.registry.avro.AvroFixtures.print;
import static io.jofka.node.registry.avro.AvroFixtures.quoted;
import static io.jofka.node.registry.avro.AvroFixtures.record;
import static io.jofka.node.registry.avro.AvroFixtures.schema;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.sim.ResourceCap;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Inputs that Avro's library accepts wrongly or that exhaust it, each under a cap on time and allocated bytes. */
class AvroLimitsTest {
    private static final String LIST = record("L", field("next", "['null','L']"));

    private static ParsedSchema parse(String text) {
        return ResourceCap.run(() -> schema(text));
    }

    private static String invalidSchema(String text) {
        return String.valueOf(ResourceCap.run(() -> assertThrows(InvalidSchema.class, () -> schema(text)))
                .getMessage());
    }

    private static String invalidValue(Runnable use) {
        return ResourceCap.run(32 << 20, () -> assertThrows(InvalidValue.class, use::run))
                .rule();
    }

    private static List<String> reasons(String reader, String writer) {
        ParsedSchema newer = parse(reader);
        ParsedSchema older = parse(writer);
        return ResourceCap.run(() -> newer.incompatibilities(older, true, false));
    }

    private static String join(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
    }

    /** Each record has the one before it twice; {@code #} in the form of the fields stands for that record. */
    private static String doubling(int levels, String form, String... innermostFields) {
        String type = record("R0", innermostFields);
        for (int i = 1; i <= levels; i++) {
            type = record(
                    "R" + i, field("a", form.replace("#", type)), field("b", form.replace("#", "'R" + (i - 1) + "'")));
        }
        return type;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'int'                                         | 0200                 | trailing bytes
            'string'                                      | 04c328               | UTF-8
            {'type':'map','values':'null'}                | 0202ff00             | UTF-8
            {'type':'fixed','name':'F','size':2000000000} | 00                   | ends before
            ['bytes']                                     | 00feffffff0f         | ends before
            ['bytes']                                     | 0001                 | negative
            'boolean'                                     | 02                   | 0 or 1
            'int'                                         | 8080808010           | 32 bits
            'long'                                        | ffffffffffffffffff02 | 64 bits
            ['null','int']                                | 04                   | out of range
            {'type':'array','items':'null'}               | feffffff0f00         | too many values
            {'type':'array','items':'null'}           | ffffffffffffffffff010000 | too many values
            {'type':'array','items':'int'}                | 01040200             | declares 2 bytes
            {'type':'bytes','logicalType':'decimal','precision':2} | 64          | at most 2 digits
            """)
    void invalidDataIsRejected(String type, String hex, String rule) {
        ParsedSchema schema = parse(type);
        byte[] data = HexFormat.of().parseHex(hex);
        assertThat(invalidValue(() -> schema.check(data, 0, data.length)), containsString(rule));
        assertThat(invalidValue(() -> print(schema, data)), containsString(rule));
    }

    @Test
    void valuesAndSchemasHaveAtMostAHundredLevels() {
        ParsedSchema list = parse(LIST);
        IntFunction<String> json = depth -> "{'next':".repeat(depth) + "null" + "}".repeat(depth);
        IntFunction<String> arrays = depth -> "{'type':'array','items':".repeat(depth) + "'int'" + "}".repeat(depth);
        assertThat(print(list, encode(list, json.apply(100), false)), is(quoted(json.apply(100))));
        assertThat(parse(arrays.apply(100)).example(null), is("[".repeat(100) + 0 + "]".repeat(100)));
        for (int depth : List.of(101, 100_000)) {
            invalidDataIsRejected(LIST, "02".repeat(depth - 1) + "00", "deeper than 100");
            assertThat(invalidValue(() -> encode(list, json.apply(depth), false)), containsString("deeper than 100"));
            assertThat(invalidSchema(arrays.apply(depth)), containsString("deeper than 100"));
        }
    }

    @Test
    void longChainsOfNamesOverflowNoStack() {
        assertThat(
                invalidSchema("[" + join(5000, i -> record("R" + i, field("f", "'R" + (i + 1) % 5000 + "'"))) + "]"),
                containsString("before their definition"));
        String backwards =
                "[" + join(5000, i -> record("R" + i, field("f", i == 0 ? "'int'" : "'R" + (i - 1) + "'"))) + "]";
        assertThat(reasons(backwards, backwards), is(empty()));
        assertThat(
                invalidSchema(record(
                        "T", field("a", backwards), field("b", "[" + record("X", field("f", "'R4999'")) + ",'X']"))),
                anyOf(containsString("deeper than 100"), containsString("Duplicate")));
    }

    @ParameterizedTest
    @ValueSource(ints = {26, 90})
    void doublingRecordsCauseNoExponentialWork(int levels) {
        String hollow = doubling(levels, "#");
        invalidDataIsRejected(hollow, "", "too many values");
        assertThat(ResourceCap.run(() -> schema(hollow).example(null)), is("{}"));
        assertThat(ResourceCap.run(() -> schema(hollow).canonical()).length(), is(hollow.length()));
        assertThat(reasons(doubling(levels, "#", field("x", "'int'")), hollow), hasSize(1));
        assertThat(invalidSchema(doubling(levels, "#,'default':{}")), containsString("expands"));
        assertThat(
                ResourceCap.run(() -> schema(doubling(levels, "['null',#]")).example(null)),
                startsWith(quoted("{'a':{'a':")));
        List<SchemaSource.Import> twice =
                List.of(new SchemaSource.Import("a", quoted(hollow)), new SchemaSource.Import("b", quoted(hollow)));
        assertThat(
                ResourceCap.run(() -> AvroSchema.parse(new SchemaSource(quoted(hollow), twice, false)))
                        .recordNames(),
                contains("R" + levels));
    }

    @Test
    void aDefaultThatAlmostFitsManyBranchesIsRejected() {
        String either = record("A", field("f", "['A'," + record("B", field("f", "['A','B']")) + "]"));
        assertThat(
                invalidSchema(
                        record("R", field("x", either + ",'default':" + "{'f':".repeat(60) + 1 + "}".repeat(60)))),
                containsString("R.x"));
    }

    @Test
    void namesDefaultsAndPaddingDoNotMultiply() {
        ParsedSchema symbols =
                parse("{'type':'array','items':{'type':'enum','name':'E','symbols':['" + "A".repeat(100_000) + "']}}");
        assertThat(
                invalidValue(() -> print(symbols, HexFormat.of().parseHex("808001" + "00".repeat(8193)))),
                containsString("expands"));
        ParsedSchema defaults = parse("{'type':'array','items':"
                + record("R", field("f", "'string','default':'" + "a".repeat(100_000) + "'")) + "}");
        assertThat(encode(defaults, "[{}]", false).length, is(100_005));
        assertThat(
                invalidValue(() -> encode(defaults, "[" + join(5000, _ -> "{}") + "]", false)),
                containsString("expands"));
        String huge = "{'type':'fixed','name':'F','size':200000000,'logicalType':'decimal','precision':5}";
        ParsedSchema padded = parse(huge);
        assertThat(invalidValue(() -> encode(padded, "1", false)), containsString("expands"));
        assertThat(ResourceCap.run(() -> padded.example(null)), is("{}"));
        assertThat(invalidSchema(record("R", field("f", huge + ",'default':''"))), containsString("expands"));
        assertThat(
                invalidSchema(record("n".repeat(300_000) + ".R", join(5000, i -> field("f" + i, record("R" + i))))),
                containsString("too long"));
        assertThat(invalidSchema("{'type':'int','x':[" + join(300_000, _ -> "{}") + "]}"), containsString("tokens"));
    }

    @Test
    void decimalsHaveAtMostAThousandDigits() {
        String type = "{'type':'bytes','logicalType':'decimal','precision':2000000000,'scale':1000000000}";
        ParsedSchema schema = parse(type);
        assertThat(ResourceCap.run(() -> print(schema, encode(schema, "1e-1000000000", false))), is("1E-1000000000"));
        assertThat(invalidValue(() -> encode(schema, "1", false)), containsString("1000 digits"));
        assertThat(invalidValue(() -> encode(schema, "1".repeat(1 << 20), false)), containsString("1000 digits"));
        invalidDataIsRejected(type, "11".repeat(1 << 20), "1000 digits");
    }

    @Test
    void comparingEveryBranchWithEveryOtherEndsAtALimit() {
        String reader = "[" + join(3500, i -> record("a.R" + i, field("f", "'int'"))) + "]";
        assertThat(reasons(reader, reader.replace("a.R", "b.R")), contains(containsString("too complex")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'bytes','logicalType':'decimal','precision':9,'scale':2 | 'bytes','logicalType':'decimal','precision':9,'scale':4  | false
            'bytes','logicalType':'decimal','precision':9,'scale':2 | 'bytes','logicalType':'decimal','precision':12,'scale':2 | true
            'bytes','logicalType':'decimal','precision':9 | 'string' | false
            'string' | 'bytes','logicalType':'decimal','precision':9 | false
            'long','logicalType':'timestamp-millis' | 'long','logicalType':'timestamp-micros' | false
            'int','logicalType':'time-millis'       | 'long','logicalType':'time-micros'      | false
            'int','logicalType':'date'              | 'long','logicalType':'timestamp-millis' | false
            'long'                                  | 'long','logicalType':'timestamp-millis' | true
            """)
    void scalesAndUnitsMustNotChange(String before, String after, boolean compatible) {
        List<String> reasons = reasons(
                record("R", field("f", "['null',{'type':" + after + "}]")),
                record("R", field("f", "{'type':" + before + "}")));
        assertThat(reasons, hasSize(compatible ? 0 : 1));
        reasons.forEach(reason -> assertThat(reason, containsString("LOGICAL_TYPE_MISMATCH")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'int','doc':'days'", "'int','default':0", "{'type':'int','logicalType':'date'}"})
    void aDocDefaultOrLogicalTypeMakesANewSchema(String changed) {
        ParsedSchema before = parse(record("R", field("f", "'int'")));
        ParsedSchema after = parse(record("R", field("f", changed)));
        assertThat(after.canonical(), is(not(before.canonical())));
        assertThat(after.lookupForm(), is(not(before.lookupForm())));
    }

    @Test
    void checkingAllocatesNothingForValues() {
        ParsedSchema schema = parse("{'type':'array','items':"
                + record(
                        "R",
                        field("tags", "['null',{'type':'map','values':'string'}]"),
                        field("price", "{'type':'bytes','logicalType':'decimal','precision':9}"),
                        field("id", "{'type':'string','logicalType':'uuid'}"))
                + "}");
        String item = schema.example(null).replaceAll("^.|.$", "");
        byte[] data = encode(schema, "[" + join(2000, _ -> item) + "]", false);
        ResourceCap.run(8000, () -> {
            schema.check(data, 0, data.length);
            return data;
        });
    }
}
