package io.jofka.node.registry.format;

import java.util.List;

/**
 * A schema before it is parsed. Texts lose the byte order mark that a client may have copied from their file.
 *
 * @param imports the schemas that it references, also indirectly; each comes once, after those that it references
 * @param imported whether another registry has accepted it, so that Avro names and defaults are not checked
 */
public record SchemaSource(String text, List<Import> imports, boolean imported) {
    public SchemaSource {
        text = withoutMark(text);
    }

    /** @param name as in the reference: a full name (Avro), a file name (Protobuf) or a URI (JSON Schema) */
    public record Import(String name, String text) {
        public Import {
            text = withoutMark(text);
        }
    }

    private static String withoutMark(String text) {
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }

    public static SchemaSource of(String text) {
        return new SchemaSource(text, List.of(), false);
    }
}
