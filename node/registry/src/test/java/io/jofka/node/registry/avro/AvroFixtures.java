package io.jofka.node.registry.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.JsonView;

/** Short forms for tests. In schemas and JSON, apostrophes stand for quotation marks. */
final class AvroFixtures {
    private AvroFixtures() {}

    static String quoted(String text) {
        return text.replace('\'', '"');
    }

    static ParsedSchema schema(String text) {
        return AvroSchema.parse(SchemaSource.of(quoted(text)));
    }

    static String record(String name, String... fields) {
        return "{'type':'record','name':'" + name + "','fields':[" + String.join(",", fields) + "]}";
    }

    static String field(String name, String type) {
        return "{'name':'" + name + "','type':" + type + "}";
    }

    static byte[] encode(ParsedSchema schema, String json, boolean coerce) {
        byte[] padded = ("x" + quoted(json) + "1").getBytes(UTF_8);
        return schema.fromJson(padded, 1, padded.length - 1, null, coerce);
    }

    static String print(ParsedSchema schema, byte[] data) {
        return print(schema, data, JsonView.PLAIN);
    }

    static String print(ParsedSchema schema, byte[] data, JsonView view) {
        byte[] padded = new byte[data.length + 9];
        System.arraycopy(data, 0, padded, 5, data.length);
        JsonOut out = new JsonOut(0).raw('[');
        schema.toJson(padded, 5, 5 + data.length, view, out);
        return new String(out.array(), 1, out.length() - 1, UTF_8);
    }
}
