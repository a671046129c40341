package io.jofka.node.registry.jsonschema;

import static io.jofka.node.registry.jsonschema.JsonSchemas.schema;
import static io.jofka.node.registry.jsonschema.JsonSchemas.verdict;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.jofka.api.sim.Seeds;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.JsonView;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The unmodified validator judges which values a schema accepts. */
final class JsonSchemaRandomTest {
    private static final SchemaRegistry JUDGE = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);

    private record Version(ParsedSchema schema, BitSet accepted) {}

    private int widenings;
    private int provedWidenings;

    @Test
    void valuesRoundTripAndNeverRefuteCompatibility() {
        Seeds.of(100).forEach(this::checkVersions);
    }

    @Test
    @Tag("slow")
    void mostWideningsAreProvedCompatible() {
        Seeds.fixed(100).forEach(this::checkVersions);
        assertThat(provedWidenings, greaterThan(Math.max(120, widenings * 2 / 3)));
    }

    private void checkVersions(long seed) {
        RandomJsonSchemas random = new RandomJsonSchemas(new Random(seed));
        List<JsonNode> values = IntStream.range(0, 200)
                .mapToObj(i -> random.value(i % 4))
                .distinct()
                .toList();
        Map<String, Version> versions = new LinkedHashMap<>();
        for (int i = 0; i < 6; i++) {
            versions.computeIfAbsent(random.text(), text -> roundTrip(text, values));
            random.change();
        }
        versions.values().forEach(writer -> versions.values().forEach(reader -> compare(writer, reader, values)));
    }

    private static Version roundTrip(String text, List<JsonNode> values) {
        ParsedSchema schema = JsonSchema.parse(SchemaSource.of(text));
        assertThat(JsonSchema.parse(SchemaSource.of(schema.canonical())).canonical(), is(schema.canonical()));
        assertThat(verdict(schema, schema.example(null).getBytes(UTF_8)), not(startsWith("Invalid JSON")));
        Schema judge = JUDGE.getSchema(text);
        BitSet accepted = new BitSet();
        for (int i = 0; i < values.size(); i++) {
            JsonNode value = values.get(i);
            byte[] pretty = value.toPrettyString().getBytes(UTF_8);
            accepted.set(i, judge.validate(value).isEmpty());
            String verdict = verdict(schema, pretty);
            assertThat(text + " on " + value + ": " + verdict, verdict.equals("ok"), is(accepted.get(i)));
            if (accepted.get(i)) {
                byte[] data = schema.fromJson(pretty, 0, pretty.length, null, false);
                JsonOut out = new JsonOut(16);
                schema.toJson(data, 0, data.length, JsonView.PLAIN, out);
                assertThat(new String(out.array(), 0, out.length(), UTF_8), is(value.toString()));
            }
        }
        return new Version(schema, accepted);
    }

    private void compare(Version writer, Version reader, List<JsonNode> values) {
        List<JsonNode> lost = writer.accepted.stream()
                .filter(i -> !reader.accepted.get(i))
                .mapToObj(values::get)
                .toList();
        boolean compatible =
                reader.schema.incompatibilities(writer.schema, true, false).isEmpty();
        if (compatible) {
            String pair = writer.schema.text() + " read by " + reader.schema.text();
            assertThat(pair, lost, is(empty()));
            assertThat(pair, reader.schema.incompatibilities(writer.schema, true, true), is(empty()));
        }
        if (lost.isEmpty() && !writer.accepted.isEmpty() && !writer.accepted.equals(reader.accepted)) {
            widenings++;
            provedWidenings += compatible ? 1 : 0;
        }
    }
}
