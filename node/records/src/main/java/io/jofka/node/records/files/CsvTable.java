package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The header and the rows of a CSV or TSV file. Methods throw {@link InvalidFile}. */
final class CsvTable {
    /** A row after the last one, in ISO 8859-1. The parser accepts a quote that is never closed, which would swallow it. */
    private static final String END = "\u00ef\u00bf\u00bf";

    private static final String QUOTES_ARE_TEXT = " Quotes can be read as text instead.";
    private static final String NO_QUOTES = "quotes=false";

    /**
     * A cell for each name, valid until the next row is read.
     *
     * @param quotesAllText whether the header shows that the file has quotes around all text
     */
    record Row(List<String> cells, BitSet quoted, boolean quotesAllText) {
        /** Without the marks for spreadsheets. */
        String text(int column) {
            return CsvCells.unescape(cells.get(column));
        }

        boolean isNull(int column) {
            return cells.get(column).isEmpty() && !quoted.get(column);
        }

        /** Whether the writer has chosen quotes for this cell, as {@link CsvCells#escape} does. */
        boolean isMarkedAsText(int column) {
            return quoted.get(column) && !quotesAllText && !cells.get(column).contains(",");
        }

        void doubtIfRounded(int column, Notes notes) {
            if (!isMarkedAsText(column)) {
                notes.doubtIfRounded(cells.get(column));
            }
        }
    }

    private final FileText in;
    private final FileOptions.Table options;
    private final Notes notes;
    private final CsvLayout layout;
    private final boolean isFenced;
    private final Iterator<CsvRecord> rows;
    private List<String> names = List.of();
    private List<String> header = List.of();
    private final BitSet quoted = new BitSet();
    private boolean quotesAllText;
    private boolean doubtsEmptyRows;
    private long line;

    CsvTable(FileText in, FileOptions.Table options, Notes notes) {
        this.in = in;
        this.options = options;
        this.notes = notes;
        layout = CsvLayout.of(in.sample(), options);
        isFenced = in.sample().startsWith(CsvLayout.FENCE);
        // one character for each byte, so that an invalid one is reported with its row
        InputStream end = new ByteArrayInputStream(("\n" + END).getBytes(ISO_8859_1));
        rows = CsvLayout.reader(
                        layout.delimiter(),
                        options.hasQuotes(),
                        new InputStreamReader(new SequenceInputStream(in, end), ISO_8859_1),
                        quoted)
                .iterator();
    }

    char delimiter() {
        return layout.delimiter();
    }

    /** Empty until the header has been read. */
    List<String> names() {
        return names;
    }

    long line() {
        return line;
    }

    /** Reads up to the first row. */
    void readHeader() throws IOException {
        if (options.columns() != null) {
            name(options.columns());
            return;
        }
        List<String> cells = nextCells();
        if (cells == null) {
            line = 0;
            InvalidFile.throwIf(
                    options.headerLine() != null, "The file ends before line " + options.headerLine() + ".");
            return;
        }
        header = cells;
        quotesAllText = quoted.cardinality() == cells.size();
        name(cells);
        String columns = Parameters.abbreviate(String.join(", ", names));
        if (line > 1 && options.headerLine() == null) {
            notes.add("The header is in line " + line + ", with the columns " + columns
                    + "; the lines above it are skipped.");
        } else if (!layout.isCertain() && options.headerLine() == null) {
            notes.add("The first row is taken for the header, with the columns " + columns + ".");
        }
    }

    private void name(List<String> cells) {
        List<String> given = new ArrayList<>(cells.stream().map(CsvTable::strip).toList());
        while (given.size() > 1 && given.getLast().isEmpty()) {
            given.removeLast();
        }
        Set<String> distinct = new LinkedHashSet<>();
        for (String cell : given) {
            String name = cell.isEmpty() ? "column" + (distinct.size() + 1) : cell;
            InvalidFile.throwIf(
                    !distinct.add(name), "There are two columns named '" + Parameters.abbreviate(name) + "'.");
        }
        names = List.copyOf(distinct);
    }

    /** Also removes the spaces that do not break. */
    static String strip(String cell) {
        return CharMatcher.whitespace().trimFrom(cell);
    }

    /** From now on, a row with as many empty cells as there are columns is doubtful instead of skipped. */
    void doubtEmptyRows() {
        doubtsEmptyRows = true;
    }

    /** Null at the end. */
    @Nullable
    Row nextRow() throws IOException {
        List<String> cells = nextCells();
        while (header.equals(cells) && (quotesAllText || quoted.cardinality() < header.size())) {
            notes.add("Rows that repeat the header are skipped.");
            cells = nextCells();
        }
        if (cells == null) {
            return null;
        } else if (cells.size() < names.size()) {
            notes.doubt("The row has only " + cells.size() + " of " + names.size()
                    + " cells. The file may be cut off, or a cell with a line break may lack quotes.");
            cells.addAll(Collections.nCopies(names.size() - cells.size(), ""));
        } else if (!cells.stream().skip(names.size()).allMatch(String::isBlank)) {
            throw new InvalidFile(
                    "The row has " + cells.size() + " cells, but there are " + names.size()
                            + " columns. A cell that contains the separator needs quotes. Or the table has another separator or header.",
                    "delimiter",
                    "headerLine");
        }
        if (quoted.isEmpty() && cells.stream().skip(1).allMatch(String::isEmpty)) {
            if (cells.getFirst().equals(CsvCells.ROW_OF_NULLS)) {
                cells.set(0, "");
            } else if (cells.getFirst().isEmpty()) {
                notes.doubt("The row is empty, and all its fields can be null. Remove it if it is no record.");
            }
        }
        return new Row(cells.subList(0, names.size()), quoted, quotesAllText);
    }

    /** Skips blank rows and the lines above the header. */
    private @Nullable List<String> nextCells() throws IOException {
        try {
            while (rows.hasNext()) {
                CsvRecord row = rows.next();
                line = row.getStartingLineNumber();
                in.endRecord();
                String last = row.getFields().getLast();
                InvalidFile.throwIf(last.endsWith("\n" + END), "A quote is not closed." + QUOTES_ARE_TEXT, NO_QUOTES);
                if (line >= layout.headerLine()
                        && !isBlank(row)
                        && !(row.getFieldCount() == 1
                                && (last.equals(END) || (isFenced && last.equals(CsvLayout.FENCE))))) {
                    return cells(row);
                }
            }
            return null;
        } catch (CsvParseException e) {
            line++;
            if (e.getCause() instanceof InvalidFile || e.getCause() instanceof ProblemException) {
                throw (RuntimeException) e.getCause();
            }
            throw new InvalidFile(
                    "The row is not valid CSV; a quote inside quotes is written twice." + QUOTES_ARE_TEXT, NO_QUOTES);
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /** Below the header, empty text in quotes is a value. */
    private boolean isBlank(CsvRecord row) {
        return CsvLayout.extent(row) == 0
                && (names.isEmpty() || quotesAllText || quoted.isEmpty())
                && !(doubtsEmptyRows && row.getFieldCount() == names.size());
    }

    private List<String> cells(CsvRecord row) {
        List<String> cells = new ArrayList<>(row.getFieldCount());
        for (String bytes : row.getFields()) {
            String cell = CharMatcher.ascii().matchesAllOf(bytes)
                    ? bytes
                    : new String(FileText.requireUtf8(bytes.getBytes(ISO_8859_1)), UTF_8);
            if (layout.delimiter() == '\t' && cell.contains("\n") && cell.contains("\t")) {
                notes.doubt(
                        "A cell in quotes has line breaks and tabs, like several rows." + QUOTES_ARE_TEXT, NO_QUOTES);
            }
            // joined files have byte order marks in the middle
            cell = cells.isEmpty() && !quoted.get(0) ? cell.replace("\ufeff", "") : cell;
            cells.add(layout.isPadded() && !quoted.get(cells.size()) ? cell.strip() : cell);
        }
        return cells;
    }
}
