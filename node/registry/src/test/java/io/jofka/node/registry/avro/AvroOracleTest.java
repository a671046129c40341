package io.jofka.node.registry.avro;

import static io.jofka.node.registry.avro.AvroFixtures.encode;
import static io.jofka.node.registry.avro.AvroFixtures.print;
import static io.jofka.node.registry.avro.AvroFixtures.schema;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jofka.api.sim.Seeds;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.avro.AvroTypeException;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Random schemas and values, judged by Apache Avro's writer, reader and compatibility check. */
class AvroOracleTest {
    private static final GenericData GENERIC = new GenericData().setFastReaderEnabled(false);

    private static byte[] write(Schema schema, @Nullable Object value, boolean blocks) {
        if (schema.getType() == Schema.Type.BYTES && value instanceof ByteBuffer raw) { // as Kafka's serializers do
            byte[] data = new byte[raw.remaining()];
            raw.duplicate().get(data);
            return data;
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        EncoderFactory factory = new EncoderFactory().configureBlockSize(64);
        Encoder encoder = blocks ? factory.blockingBinaryEncoder(out, null) : factory.binaryEncoder(out, null);
        try {
            new GenericDatumWriter<>(schema).write(value, encoder);
            encoder.flush();
            return out.toByteArray();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static Object read(Schema writer, Schema reader, byte[] data) {
        if (writer.getType() == Schema.Type.BYTES) {
            return ByteBuffer.wrap(data);
        }
        try {
            // The other decoder measures collections by the reader's types, and rejects floats that are read as
            // doubles.
            ByteArrayInputStream in = new ByteArrayInputStream(data);
            BinaryDecoder decoder = DecoderFactory.get().directBinaryDecoder(new PushbackInputStream(in), null);
            Object value = new GenericDatumReader<>(writer, reader, GENERIC).read(null, decoder);
            assertThat(in.available(), is(0));
            return value;
        } catch (IOException | RuntimeException failed) {
            throw new AssertionError(failed + ": " + reader + " reading " + writer, failed);
        }
    }

    private static byte[] throughJson(ParsedSchema schema, byte[] data) {
        byte[] json = print(schema, data).getBytes(UTF_8);
        return schema.fromJson(json, 0, json.length, null, false);
    }

    @Test
    void valuesComeBackFromJsonByteForByte() {
        Seeds.of(300).forEach(seed -> {
            Random random = new Random(seed);
            Schema schema = RandomAvro.schema(seed, 0, true);
            ParsedSchema parsed = schema(schema.toString());
            assertThat(schema(parsed.text()).canonical(), is(parsed.canonical()));
            read(schema, schema, encode(parsed, parsed.example(null), false));
            for (int i = 0; i < 10; i++) {
                Object value = RandomAvro.value(schema, random, 0);
                byte[] data = write(schema, value, random.nextBoolean());
                parsed.check(data, 0, data.length);
                assertThat(schema + print(parsed, data), throughJson(parsed, data), is(write(schema, value, false)));
                meansTheSameWithLongsAsStrings(parsed, write(schema, value, false));
                if (data.length > 0 && schema.getType() != Schema.Type.BYTES) {
                    assertThrows(InvalidValue.class, () -> parsed.check(data, 0, random.nextInt(data.length)));
                    data[random.nextInt(data.length)] ^= (byte) (1 << random.nextInt(8));
                    isRejectedOrReadable(schema, parsed, data);
                }
            }
        });
    }

    @Test
    void standardJsonIsThatOfAvro() {
        Seeds.of(300).forEach(seed -> {
            Random random = new Random(seed);
            Schema schema = RandomAvro.schema(seed, 0, true);
            ParsedSchema parsed = schema(schema.toString());
            for (int i = 0; i < 10; i++) {
                Object value = RandomAvro.value(schema, random, 0);
                byte[] data = write(schema, value, false);
                String printed = print(parsed, data, JsonView.STANDARD);
                byte[] written = writeJson(schema, value);
                // Avro writes nothing at all for a record without fields
                byte[] json = written.length == 0 && data.length == 0 ? printed.getBytes(UTF_8) : written;
                assertThat(schema + printed, parsed.fromStandardJson(json, 0, json.length), is(data));
                assertThat(schema.toString(), tree(printed), is(withoutWrapper(schema, tree(new String(json, UTF_8)))));
            }
        });
    }

    @Test
    void standardJsonSkipsUnknownFieldsAndTakesAnyUuidAsAvroDoes() throws IOException {
        String type =
                "{'type':'record','name':'R','fields':[{'name':'id','type':{'type':'string','logicalType':'uuid'}},"
                        + "{'name':'count','type':'int','default':0}]}";
        Schema schema = new Schema.Parser().parse(type.replace('\'', '"'));
        for (String text : List.of(
                "{'id':'x','count':1,'more':{'a':[1]}}",
                "{'more':null,'count':1,'id':''}",
                "{'id':'x','more':1,'count':1}")) {
            byte[] json = text.replace('\'', '"').getBytes(UTF_8);
            assertThat(
                    schema(type).fromStandardJson(json, 0, json.length),
                    is(write(schema, readJson(schema, json), false)));
        }
        byte[] misspelled = "{\"id\":\"x\",\"cuont\":1}".getBytes(UTF_8);
        assertThrows(AvroTypeException.class, () -> readJson(schema, misspelled));
        assertThat(
                assertThrows(InvalidValue.class, () -> schema(type).fromStandardJson(misspelled, 0, misspelled.length))
                        .rule(),
                containsString("Unknown field"));
    }

    private static JsonNode withoutWrapper(Schema schema, JsonNode json) {
        return schema.isUnion() && !json.isNull() ? json.elements().next() : json;
    }

    private static Object readJson(Schema schema, byte[] json) throws IOException {
        return new GenericDatumReader<>(schema)
                .read(null, DecoderFactory.get().jsonDecoder(schema, new String(json, UTF_8)));
    }

    @Test
    void standardJsonHasNoBareUnionsAndNoWideBytes() {
        Map.of("['null','string']", "\"a\"", "['int','string']", "null", "'bytes'", "\"\u0100\"")
                .forEach((type, text) -> {
                    byte[] json = text.getBytes(UTF_8);
                    assertThrows(InvalidValue.class, () -> schema(type).fromStandardJson(json, 0, json.length));
                });
    }

    private static byte[] writeJson(Schema schema, @Nullable Object value) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            Encoder encoder = EncoderFactory.get().jsonEncoder(schema, out);
            new GenericDatumWriter<>(schema).write(value, encoder);
            encoder.flush();
            return out.toByteArray();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static JsonNode tree(String json) {
        try {
            return new ObjectMapper().readTree(json);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void meansTheSameWithLongsAsStrings(ParsedSchema schema, byte[] data) {
        byte[] json;
        try {
            json = print(schema, data, JsonView.LONGS_AS_STRINGS).getBytes(UTF_8);
        } catch (InvalidValue noStringForm) {
            assertThat(noStringForm.rule(), containsString("longs=number"));
            return;
        }
        assertThat(schema.text(), schema.fromJson(json, 0, json.length, null, false), is(data));
    }

    private static void isRejectedOrReadable(Schema schema, ParsedSchema parsed, byte[] data) {
        try {
            parsed.check(data, 0, data.length);
        } catch (InvalidValue rejected) {
            if (rejected.rule().startsWith("Expected a uuid")) {
                return; // reads show such a field as it is
            }
            assertThat(
                    assertThrows(InvalidValue.class, () -> print(parsed, data)).pointer(), is(rejected.pointer()));
            return;
        }
        read(schema, schema, data);
        assertThat(print(parsed, throughJson(parsed, data)), is(print(parsed, data)));
    }

    @Test
    void aFieldIsCheckedLikeATopLevelValue() {
        byte[] edges = {0, 0, 1, 2, 2, 3, 4, 6, 15, 16, 127, -128, -126, -1};
        for (String type :
                "'null' 'boolean' 'int' 'long' 'float' 'double' 'string' ['null','string','int']".split(" ", -1)) {
            ParsedSchema alone = schema(type);
            ParsedSchema inRecord = schema(AvroFixtures.record("R", AvroFixtures.field("f", type)));
            Seeds.of(300).forEach(seed -> {
                Random random = new Random(seed);
                byte[] data = new byte[12];
                int continued = Math.max(0, random.nextInt(21) - 10);
                for (int i = 0; i < data.length; i++) {
                    data[i] = (byte) (edges[random.nextInt(edges.length)] | (i < continued ? 0x80 : 0));
                }
                for (int end = 0; end <= data.length; end++) {
                    assertThat(type, verdict(inRecord, data, end), is(verdict(alone, data, end)));
                }
            });
        }
    }

    private static String verdict(ParsedSchema schema, byte[] data, int end) {
        try {
            schema.check(data, 0, end);
            return "valid";
        } catch (InvalidValue invalid) {
            return invalid.rule();
        }
    }

    @Test
    void topLevelBytesHaveNoLength() {
        assertThat(encode(schema("'bytes'"), "'aGk='", false), is("hi".getBytes(UTF_8)));
        assertThat(print(schema("'bytes'"), new byte[0]), is("\"\""));
        assertThat(
                print(schema("{'type':'bytes','logicalType':'decimal','precision':4}"), new byte[] {2, 1}), is("513"));
    }

    @Test
    void timestampsMeanWhatTheyMeanToAvro() {
        ParsedSchema parsed = schema("{'type':'long','logicalType':'timestamp-micros'}");
        Schema schema = Schema.create(Schema.Type.LONG);
        Seeds.of(200).forEach(seed -> {
            long micros = new Random(seed).nextLong() >> (seed % 20);
            Instant time = new TimeConversions.TimestampMicrosConversion()
                    .fromLong(micros, schema, LogicalTypes.timestampMicros());
            assertThat(print(parsed, write(schema, micros, false)), is("\"" + time + "\""));
            assertThat(read(schema, schema, encode(parsed, "'" + time + "'", false)), is(micros));
        });
    }

    @Test
    void missingFieldsGetTheDefaultsThatAvrosReaderGives() {
        Seeds.of(300).forEach(seed -> {
            Schema schema = RandomAvro.schema(seed, 0, false);
            if (schema.getType() == Schema.Type.RECORD
                    && schema.getFields().stream().allMatch(Schema.Field::hasDefaultValue)) {
                Schema noFields = Schema.createRecord(schema.getFullName(), null, null, false, List.of());
                assertThat(
                        encode(schema(schema.toString()), "{}", false),
                        is(write(schema, read(noFields, schema, new byte[0]), false)));
            }
        });
    }

    @Test
    void noValueRefutesCompatibleAndAvroAgrees() {
        Seeds.of(1000, 498, 1615, 508_273_642_753L).forEach(AvroOracleTest::checkChange);
    }

    @Test
    void manyRandomChangesAreCompatible() {
        AtomicInteger compatible = new AtomicInteger();
        Seeds.fixed(1000).forEach(seed -> compatible.addAndGet(checkChange(seed) ? 1 : 0));
        assertThat(compatible.get(), greaterThan(100));
    }

    /** Returns whether the schema has changed and is compatible. */
    private static boolean checkChange(long seed) {
        Schema writer = RandomAvro.schema(seed, 0, false);
        Schema reader = RandomAvro.schema(seed, 1, false);
        List<String> reasons = schema(reader.toString()).incompatibilities(schema(writer.toString()), true, false);
        boolean avroAccepts = SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                .getResult()
                .getIncompatibilities()
                .isEmpty();
        Random random = new Random(seed);
        Runnable readOne = () -> read(writer, reader, write(writer, RandomAvro.value(writer, random, 0), false));
        String pair = reader + " reading " + writer + ": " + reasons;
        if (reasons.isEmpty()) {
            assertThat(pair, avroAccepts, is(true));
            IntStream.range(0, 20).forEach(_ -> readOne.run());
        } else if (avroAccepts) { // its reader fails on these; on unions, unless all other branches stay the same
            reasons.forEach(reason -> assertThat(
                    pair,
                    reason,
                    matchesPattern(".*(cannot read (enum|fixed) .*MISSING_UNION_BRANCH|its alias has no effect).*")));
        }
        return reasons.isEmpty() && !reader.equals(writer);
    }
}
