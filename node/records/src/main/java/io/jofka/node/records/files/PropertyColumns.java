package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.Columns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The columns of a table that are properties of its records, as {@link CsvPrinter} writes them, and not members of their values. */
final class PropertyColumns {
    static final String KEY = "_key";
    static final String VALUE = "_value";
    static final String TOMBSTONE = "_tombstone";

    /** With these, a file gives its records back. */
    static final List<String> DEFAULT = List.of(
            "_timestamp",
            "_partition",
            "_offset",
            KEY,
            VALUE,
            "_headers",
            "_partitionCount",
            "_keySchema",
            "_valueSchema",
            TOMBSTONE);

    /** Begins a key or value that is no text, or that begins like this itself. */
    static final String BASE64 = "base64:";

    private static final Pattern BINARY = Pattern.compile(BASE64 + "[A-Za-z0-9+/]*+={0,2}");

    /** A GUID and, unless the cell has the stored bytes, its form, the id and a Protobuf message. */
    private static final Pattern SCHEMA = Pattern.compile("(\\S*)(?: (json|text) (\\d{1,10})(?: (\\S+))?)?");

    private final Map<String, Integer> indexes = new HashMap<>();

    /** A column that the request renames or drops is no property. Without the whole value, a field of the schema is none either. */
    PropertyColumns(List<String> names, ColumnMapping mapping, Columns schema) {
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            if (isProperty(name)
                    && !mapping.dropped().contains(name)
                    && !mapping.renames().containsKey(name)) {
                indexes.put(name, i);
            }
        }
        if (!hasValue() || (schema.types().containsKey(VALUE) && !names.contains("_valueSchema"))) {
            indexes.keySet().removeAll(schema.types().keySet());
        }
    }

    static boolean isProperty(String name) {
        return DEFAULT.contains(name) || name.equals("_topic");
    }

    Set<String> names() {
        return indexes.keySet();
    }

    boolean hasValue() {
        return indexes.containsKey(VALUE);
    }

    /** The cell of {@code _keySchema} or {@code _valueSchema}. */
    static String schemaCell(RecordContents.Content content) {
        String form = content.isDecoded() && content.bytes()[0] == '"' ? " text " : " json ";
        return content.guid().map(UUID::toString).orElse("")
                + (content.isDecoded() ? form + content.schemaId() : "")
                + content.message().map(message -> " " + message).orElse("");
    }

    /** @param isSavedKey whether the record had this key in its partition */
    FileRecord record(CsvTable.Row row, FileRecord.Part key, FileRecord.Part value, boolean isSavedKey) {
        try {
            return new FileRecord(
                    key,
                    value,
                    CsvDump.headers(text(row, "_headers")),
                    CsvDump.number("_partition", text(row, "_partition"), -1),
                    CsvDump.timeMs(text(row, "_timestamp")),
                    CsvDump.number(
                            "_partitionCount",
                            isSavedKey ? text(row, "_partitionCount") : "",
                            FileRecord.UNKNOWN_COUNT));
        } catch (InvalidFile invalid) {
            throw new InvalidFile(
                    invalid.getMessage() + " A column that is a member of the values needs another name.", "rename");
        }
    }

    private String text(CsvTable.Row row, String name) {
        Integer index = indexes.get(name);
        return index == null ? "" : row.text(index);
    }

    /**
     * Whether the row deletes its key. An empty cell alone never does, since it can be an empty value.
     *
     * @param emptyDeletes whether the request says that an empty cell of the value does
     */
    boolean isTombstone(CsvTable.Row row, boolean emptyDeletes, Notes notes) {
        Integer value = indexes.get(VALUE);
        if (CsvDump.isTombstone(TOMBSTONE, text(row, TOMBSTONE), text(row, VALUE))) {
            return true;
        } else if (value == null || !row.isNull(value)) {
            return false;
        } else if (!emptyDeletes && !indexes.containsKey(TOMBSTONE)) {
            notes.doubt(
                    "The empty cell of _value can be a tombstone, which deletes its key, or an empty value, which is stored"
                            + " if you accept the row. A column _tombstone with true tells them apart.",
                    "tombstones=true");
        }
        return emptyDeletes;
    }

    /** @param name {@link #KEY} or, unless the row is a tombstone, {@link #VALUE} */
    FileRecord.Part part(CsvTable.Row row, String name, Notes notes) {
        Integer index = indexes.get(name);
        if (index == null || (row.isNull(index) && name.equals(KEY))) {
            return FileRecord.Part.stored(null, null);
        }
        row.doubtIfRounded(index, notes);
        String text = row.text(index);
        String named = text(row, name + "Schema");
        Matcher schema = SCHEMA.matcher(named);
        InvalidFile.throwIf(!schema.matches(), "'" + Parameters.abbreviate(named) + "' does not name a schema.");
        UUID guid = DumpSchemas.guid(schema.group(1));
        if (schema.group(2) != null) {
            byte[] json = schema.group(2).equals("text")
                    ? RawJson.bytes(new JsonOut(text.length()).string(text))
                    : RawJson.value(text.getBytes(UTF_8));
            int id = CsvDump.number(name + "Schema", schema.group(3), -1);
            return new FileRecord.Part(json, FileRecord.Kind.DECODED, id, schema.group(4), guid);
        } else if (BINARY.matcher(text).matches()) {
            return FileRecord.Part.stored(JsonDump.base64(name, text.substring(BASE64.length())), guid);
        }
        byte[] bytes = text.getBytes(UTF_8);
        return guid != null
                ? FileRecord.Part.stored(bytes, guid)
                : name.equals(KEY) ? new FileRecord.Part(bytes, FileRecord.Kind.PLAIN) : FileRecord.Part.ofText(bytes);
    }

    /**
     * Throws {@link InvalidFile} if a column that repeats a member of the value was edited, since the edit would be lost.
     *
     * @param fields the member of each column, or null
     */
    static void requireSameMembers(CsvTable.Row row, List<@Nullable String> fields, byte @Nullable [] value) {
        if (fields.stream().allMatch(Objects::isNull)) {
            return;
        }
        Map<String, byte[]> members =
                value != null && RawJson.isObjectOrArray(value) ? RawJson.members(value) : Map.of();
        for (int i = 0; i < fields.size(); i++) {
            String field = fields.get(i);
            if (field != null
                    && !RawJson.member(members, field)
                            .map(CsvPrinter::textOf)
                            .orElse("")
                            .equals(row.text(i))) {
                throw new InvalidFile(
                        "The column '" + field + "' differs from that member of " + VALUE
                                + ". Leave out the one that does not apply.",
                        "drop=" + VALUE,
                        "drop=" + field);
            }
        }
    }
}
