package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.Columns;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One record for each row of a table: a JSON object with the names of the header, and the cells as strings. A {@link CsvDump} and
 * {@link PropertyColumns} give their records back.
 */
final class CsvRecords implements FileRecords {
    private final CsvTable table;
    private final FileOptions options;
    private final CellReader reader;
    private final Notes notes;
    private final JsonOut out = new JsonOut(256);

    /** Null until the header has been read. */
    private @Nullable PropertyColumns properties;

    /** The field of each column, or null for one that is no member of the values. */
    private List<@Nullable String> fields = List.of();

    private boolean isDump;
    private boolean hasRows;
    private int keyColumn = -1;

    CsvRecords(CsvTable table, FileOptions options, CellReader reader, Notes notes) {
        this.table = table;
        this.options = options;
        this.reader = reader;
        this.notes = notes;
    }

    private PropertyColumns readHeader() throws IOException {
        table.readHeader();
        List<String> names = table.names();
        String keyField = options.keyField();
        ColumnMapping mapping = options.mapping();
        PropertyColumns found = new PropertyColumns(names, mapping, reader.columns());
        isDump = CsvDump.isHeader(names) && keyField == null && !mapping.isUsed();
        if (options.emptyDeletes() && !found.hasValue()) {
            throw FileOptions.invalid("tombstones", "It " + FileOptions.TOMBSTONES_RULE + ".");
        } else if (isDump || names.isEmpty()) {
            return found;
        }
        InvalidFile.throwIf(
                found.hasValue()
                        && !(mapping.renames().isEmpty() && mapping.nulls().isEmpty()),
                "The column _value has the whole values, so other columns cannot change them.",
                "drop=_value");
        fields =
                mapping.without(found.names()).fields(names, found.hasValue() ? Columns.NONE : reader.columns(), notes);
        if (table.delimiter() == ',' && names.size() > 1 && fields.stream().allMatch(this::isOptional)) {
            table.doubtEmptyRows();
        }
        if (keyField != null
                && !(keyField.equals(PropertyColumns.KEY) && found.names().contains(keyField))) {
            List<String> similar =
                    names.stream().filter(keyField::equalsIgnoreCase).toList();
            keyColumn = !names.contains(keyField) && fields.contains(keyField)
                    ? fields.indexOf(keyField)
                    : ColumnMapping.require(names, similar.size() == 1 ? similar.getFirst() : keyField, " for the key");
        }
        return found;
    }

    private boolean isOptional(@Nullable String field) {
        return field != null && reader.columns().optional().contains(field);
    }

    @Override
    public @Nullable FileRecord next() throws IOException {
        if (properties == null) {
            properties = readHeader();
        }
        CsvTable.Row row = table.nextRow();
        if (row == null) {
            if (!hasRows && !isDump && properties.names().isEmpty()) {
                notes.doubt("The table has no row below its header.", "columns");
            }
            return null;
        }
        hasRows = true;
        if (isDump) {
            return CsvDump.read(row, notes);
        }
        FileRecord.Part value;
        if (properties.isTombstone(row, options.emptyDeletes(), notes)) {
            InvalidFile.throwIf(
                    IntStream.range(0, fields.size())
                            .anyMatch(i -> i != keyColumn
                                    && fields.get(i) != null
                                    && !row.text(i).isEmpty()),
                    "A tombstone cannot have a value, but the row has members of one.");
            value = FileRecord.Part.stored(null, null);
        } else if (properties.hasValue()) {
            value = properties.part(row, PropertyColumns.VALUE, notes);
            PropertyColumns.requireSameMembers(row, fields, value.bytes());
        } else {
            value = new FileRecord.Part(object(row), FileRecord.Kind.ROW);
        }
        return properties.record(
                row,
                keyColumn < 0
                        ? properties.part(row, PropertyColumns.KEY, notes)
                        : new FileRecord.Part(key(row), FileRecord.Kind.PLAIN),
                value,
                keyColumn < 0);
    }

    private byte[] object(CsvTable.Row row) {
        List<String> cells = row.cells();
        if (IntStream.range(0, cells.size())
                .filter(i -> !cells.get(i).isBlank())
                .limit(1)
                .anyMatch(i -> !row.isMarkedAsText(i) && CsvCells.looksLikeTotals(cells.get(i)))) {
            notes.doubt("The row begins with a word such as Total. Remove it if it only adds up the others.");
        }
        out.length(0);
        out.raw('{');
        for (int i = 0; i < cells.size(); i++) {
            String field = fields.get(i);
            if (field != null) {
                out.ascii(out.length() > 1 ? "," : "").string(field).raw(':');
                String cell = member(row, i, field);
                var _ = cell == null ? out.ascii("null") : out.string(cell);
            }
        }
        return RawJson.bytes(out.raw('}'));
    }

    /** An empty cell is null where the field allows that, unless it has quotes and the field may be text. */
    private @Nullable String member(CsvTable.Row row, int column, String field) {
        String cell = text(row, column);
        if (cell == null) {
            return null;
        }
        Columns.Type type = reader.columns().types().get(field);
        if (type == Columns.Type.OTHER) {
            row.doubtIfRounded(column, notes);
        }
        String read = reader.read(field, cell, table.delimiter() == ',');
        boolean isEmpty = (type == null || type == Columns.Type.OTHER) ? row.isNull(column) : read.isEmpty();
        return isEmpty && (type == null || isOptional(field)) ? null : read;
    }

    private @Nullable String text(CsvTable.Row row, int column) {
        String cell = row.cells().get(column);
        String text = row.text(column);
        if (text.length() < cell.length() && cell.startsWith("'")) {
            notes.add(
                    "An apostrophe before =, +, - or @ marks text for spreadsheets, and is removed; write two to keep one.");
        }
        return options.mapping().nulls().contains(text) ? null : text;
    }

    private byte @Nullable [] key(CsvTable.Row row) {
        String key = text(row, keyColumn);
        if (key == null || (key.isEmpty() && !row.isMarkedAsText(keyColumn))) {
            notes.add("Rows with an empty " + options.keyField() + " have no key.");
            return null;
        }
        row.doubtIfRounded(keyColumn, notes);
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
