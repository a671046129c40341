package io.jofka.node.registry.jsonschema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Shorthand for tests: JSON may have single quotes and bare member names, and {@code @4} or {@code @2020} names a draft. */
final class JsonSchemas {
    private JsonSchemas() {}

    static String json(String text) {
        return text.replace("@4", "$schema:'http://json-schema.org/draft-04/schema#'")
                .replace("@6", "$schema:'http://json-schema.org/draft-06/schema#'")
                .replace("@2019", "$schema:'https://json-schema.org/draft/2019-09/schema'")
                .replace("@2020", "$schema:'https://json-schema.org/draft/2020-12/schema'")
                .replaceAll("([{,]\\s*)([$\\w]++):", "$1'$2':")
                .replace('\'', '"');
    }

    /** @param references names and texts in turn */
    static ParsedSchema schema(String text, String... references) {
        List<SchemaSource.Import> imports = IntStream.range(0, references.length / 2)
                .mapToObj(i -> new SchemaSource.Import(references[2 * i], json(references[2 * i + 1])))
                .toList();
        return JsonSchema.parse(new SchemaSource(json(text), imports, false));
    }

    static String rejection(String text, String... references) {
        return String.valueOf(assertThrows(InvalidSchema.class, () -> schema(text, references))
                .getMessage());
    }

    static String verdict(ParsedSchema schema, String value) {
        return verdict(schema, json(value).getBytes(UTF_8));
    }

    /** "ok", or pointer and rule. The data lies in the middle of an array, as in a batch. */
    static String verdict(ParsedSchema schema, byte[] data) {
        byte[] padded = new byte[data.length + 7];
        System.arraycopy(data, 0, padded, 5, data.length);
        try {
            schema.check(padded, 5, 5 + data.length);
            return "ok";
        } catch (InvalidValue e) {
            return (e.pointer() + " " + e.rule()).strip();
        }
    }

    /** Joins copies with commas; {@code <i>} is the number of the copy and {@code <next>} that of the next. */
    static String repeat(int count, String template) {
        return IntStream.range(0, count)
                .mapToObj(i -> template.replace("<i>", "" + i).replace("<next>", "" + (i + 1)))
                .collect(Collectors.joining(","));
    }
}
