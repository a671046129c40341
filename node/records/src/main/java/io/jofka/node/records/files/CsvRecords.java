package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.node.rest.data.json.JsonOut;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One record for each row of a table: a JSON object with the names of the header, and the cells as strings. A {@link CsvDump}
 * gives its records back.
 */
final class CsvRecords implements FileRecords {
    private static final Pattern SHORTENED = Pattern.compile("\\d[.,]\\d{1,5}E\\+\\d\\d");

    private static final Pattern TOTALS = Pattern.compile(
            "(?iu)\\s*((grand |sub-?)?totale?s?|sum|summe|gesamt(summe|ergebnis)?|total général|total general)\\s*:?\\s*");

    private final CsvTable table;
    private final FileOptions options;
    private final CellReader reader;
    private final Notes notes;
    private final JsonOut out = new JsonOut(256);

    /** Null until the header has been read. */
    private @Nullable List<@Nullable String> fields;

    private boolean isDump;
    private int keyColumn = -1;

    CsvRecords(CsvTable table, FileOptions options, CellReader reader, Notes notes) {
        this.table = table;
        this.options = options;
        this.reader = reader;
        this.notes = notes;
    }

    private List<@Nullable String> readHeader() throws IOException {
        table.readHeader();
        List<String> names = table.names();
        String keyField = options.keyField();
        isDump = names.equals(CsvDump.COLUMNS)
                && keyField == null
                && !options.mapping().isUsed();
        if (isDump || names.isEmpty()) {
            return List.of();
        }
        List<@Nullable String> mapped = options.mapping().fields(names, reader.columns(), notes);
        if (keyField != null) {
            List<String> similar =
                    names.stream().filter(keyField::equalsIgnoreCase).toList();
            keyColumn = !names.contains(keyField) && mapped.contains(keyField)
                    ? mapped.indexOf(keyField)
                    : ColumnMapping.require(names, similar.size() == 1 ? similar.getFirst() : keyField, " for the key");
        }
        return mapped;
    }

    @Override
    public @Nullable FileRecord next() throws IOException {
        if (fields == null) {
            fields = readHeader();
        }
        List<String> cells = table.nextRow();
        if (cells == null || isDump) {
            return cells == null ? null : CsvDump.read(cells);
        }
        if (cells.stream().filter(cell -> !cell.isBlank()).limit(1).anyMatch(TOTALS.asMatchPredicate())) {
            notes.add(
                    "A row begins with a word such as Total. It is stored like the others; remove it if it only adds them up.");
        }
        out.length(0);
        out.raw('{');
        for (int i = 0; i < cells.size(); i++) {
            String field = fields.get(i);
            String cell = text(cells.get(i));
            if (field != null) {
                out.ascii(out.length() > 1 ? "," : "").string(field).raw(':');
                if (cell == null) {
                    out.ascii("null");
                } else {
                    if (cell.isEmpty()
                            && options.mapping().nulls().isEmpty()
                            && reader.columns().types().containsKey(field)) {
                        notes.add(
                                "Empty cells become empty text, or the default of their field. They can be stored as null instead.",
                                "null=");
                    }
                    out.string(reader.read(field, cell, table.delimiter() == ','));
                }
            }
        }
        return new FileRecord(
                keyColumn < 0 ? null : key(cells.get(keyColumn)), RawJson.bytes(out.raw('}')), FileRecord.Kind.ROW);
    }

    private @Nullable String text(String cell) {
        String text = CsvCells.unescape(cell);
        if (text.length() < cell.length() && cell.startsWith("'")) {
            notes.add(
                    "An apostrophe before =, +, - or @ marks text for spreadsheets, and is removed; write two to keep one.");
        }
        return options.mapping().nulls().contains(text) ? null : text;
    }

    private byte @Nullable [] key(String cell) {
        String key = text(cell);
        if (key == null || key.isEmpty()) {
            notes.add("Rows with an empty " + options.keyField() + " have no key.");
            return null;
        } else if (SHORTENED.matcher(key).matches()) {
            notes.add(
                    "Some keys look like 1.23457E+15, as if a spreadsheet has rounded them; different rows may then share a key.");
        }
        return key.getBytes(UTF_8);
    }

    @Override
    public long line() {
        return table.line();
    }

    @Override
    public List<String> columns() {
        return isDump ? List.of() : table.names();
    }
}
