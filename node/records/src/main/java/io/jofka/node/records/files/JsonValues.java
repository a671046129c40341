package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One record for each JSON value, or for each element of an array. */
final class JsonValues implements FileRecords {
    private final JsonSplitter texts;
    private final @Nullable String keyField;
    private final Notes notes;
    private @Nullable List<String> columns;

    JsonValues(JsonSplitter texts, @Nullable String keyField, Notes notes) {
        this.notes = notes;
        this.texts = texts;
        this.keyField = keyField;
    }

    @Override
    public @Nullable FileRecord next() throws IOException {
        byte[] text = texts.next();
        if (text == null) {
            return null;
        }
        InvalidFile.throwIf(texts.followsArray(), "More follows the array that has the records.", "format=lines");
        byte[] json = RawJson.value(text);
        if (columns == null) {
            columns = List.copyOf(RawJson.members(json).keySet());
        }
        byte[] key = keyField == null
                ? null
                : RawJson.text(RawJson.member(RawJson.members(json), keyField)
                        .orElseThrow(() -> new InvalidFile("The value has no member '" + keyField + "' for the key.")));
        if (key != null) {
            notes.doubtIfRounded(new String(key, ISO_8859_1));
        }
        return new FileRecord(key, RawJson.oneLine(json), FileRecord.Kind.PLAIN);
    }

    @Override
    public long line() {
        return texts.line();
    }

    @Override
    public List<String> columns() {
        return Objects.requireNonNullElse(columns, List.of());
    }
}
