package io.jofka.node.registry.format;

import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.Columns;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A valid schema. "Data" is a key or value without its schema id; for Protobuf, it begins with the message indexes.
 * Methods that take data or JSON throw only {@link InvalidValue}, and their time and memory are in proportion to their input.
 * Immutable and thread-safe.
 */
public interface ParsedSchema {
    /** Maximum nesting of schemas and of values. */
    int MAX_DEPTH = 100;

    /** What the JSON of a record may take beyond a small multiple of its bytes. Every reader can hold this much. */
    long MAX_EXPANSION = Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 128);

    /** The text that the registry stores and returns. Parsing it gives an equal schema. */
    String text();

    /** Equal for schemas with the same meaning and references. Its hash is stored, so it must never change. */
    String canonical();

    /** Like {@link #canonical}, without what code generators add; for look-ups that find nothing else. */
    default String lookupForm() {
        return canonical();
    }

    /** The text for a {@code format} of the API, such as {@code serialized}; {@link #text} for unknown ones. */
    default String text(String format) {
        return text();
    }

    /**
     * Why this schema cannot read all data of another one of the same type; empty if it can. Each reason names the field,
     * the rule and a remedy.
     *
     * @param readerIsNewer which of the two the reasons call the new schema
     * @param lenient whether the subject has the compatibility policy {@code LENIENT}
     */
    List<String> incompatibilities(ParsedSchema writer, boolean readerIsNewer, boolean lenient);

    /**
     * Whether JSON that both schemas accept means the same with this one as with an older one of the same type.
     *
     * @param path from the older schema to this one
     * @param value that JSON, or {@link JsonOutline#ANY}
     */
    boolean keepsMeaningOf(ParsedSchema older, VersionPath path, @Nullable String message, JsonOutline value);

    /** A field that the JSON leaves out, and whose default is another one in the older schema. See {@link #keepsMeaningOf}. */
    default Optional<String> changedDefault(ParsedSchema older, VersionPath path, JsonOutline value, boolean isRow) {
        return Optional.empty();
    }

    /** The declared properties by their paths, in a format that also accepts undeclared ones. */
    default List<String> propertyPaths() {
        return List.of();
    }

    /** The defaults as JSON by their paths, in a format whose data does not contain them. */
    default Map<String, String> propertyDefaults() {
        return Map.of();
    }

    /** Full names of the record (Avro) or of all messages (Protobuf), or the title (JSON Schema); the default first. */
    List<String> recordNames();

    /** The one of {@link #recordNames} that the data has, if any. */
    default Optional<String> recordName(byte[] data, int from, int to) {
        return recordNames().stream().findFirst();
    }

    /** Checks that the data decodes completely and is valid. */
    void check(byte[] data, int from, int to);

    /** Appends the data as compact plain JSON on one line. After an exception, the caller truncates the output. */
    void toJson(byte[] data, int from, int to, JsonView view, JsonOut out);

    /**
     * The fields of one of {@link #recordNames}; empty if the format does not fix them.
     *
     * @param known names that a client uses, which decide if a field has several
     */
    default Optional<SchemaFields> fields(String recordName, Set<String> known) {
        return Optional.empty();
    }

    /** The fields that a row of a table can fill; see {@link #fromJson} for the message. */
    Columns columns(@Nullable String message);

    record Property(Optional<String> defaultJson, boolean isRequired, boolean isNullable) {}

    /** A field such as {@code address.city}, in a format with defaults. A JSON Schema notes how many maps are nested in the fields above it. */
    default Optional<Property> property(String path, Map<String, Integer> mapDepths) {
        return Optional.empty();
    }

    /** Like {@link #toJson}, but with the field names and defaults of the version at the end of the path. No value is narrowed. */
    default void toJsonAs(VersionPath path, byte[] data, int from, int to, JsonView view, JsonOut out) {
        toJson(data, from, to, view, out);
    }

    /**
     * Returns the data for one JSON value. It passes {@link #check}.
     *
     * @param message the Protobuf message, by its full or simple name, or a record of a top-level Avro union; may be null
     * @param coerce for CSV cells: a string in a top-level field, or as the whole value, is read as JSON where the schema
     *     allows no string, and an empty one then as a missing field or null
     */
    byte[] fromJson(byte[] json, int from, int to, @Nullable String message, boolean coerce);

    /**
     * Like {@link #fromJson}, for the JSON of {@link JsonView#STANDARD} and the default message. The data can be read, but may not pass
     * {@link #check}.
     */
    default byte[] fromStandardJson(byte[] json, int from, int to) {
        return fromJson(json, from, to, null, false);
    }

    /** Plain JSON with all fields, as a starting point for people. */
    String example(@Nullable String message);
}
