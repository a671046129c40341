package io.jofka.node.records.files;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.FieldModifier;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the table is in a CSV file, found from its first rows.
 *
 * @param headerLine the line at which the header begins; a title may be above it
 * @param isPadded whether spaces surround the cells
 * @param isCertain whether the header certainly is one: the rows have numbers, or it is that of saved records
 */
record CsvLayout(char delimiter, long headerLine, boolean isPadded, boolean isCertain) {
    /** Begins and ends a code block in Markdown. */
    static final String FENCE = "```";

    private static final Pattern NUMBER_OR_DATE = Pattern.compile("\\s*[-+]?\\d[\\d.,:/ TZ+-]*");
    /** Does not occur in text that has one character for each byte. */
    private static final char NO_QUOTE = 0xfffe;

    private static final Pattern DECLARED = Pattern.compile("\"?sep=(.)\"?\\R");
    private static final int SAMPLE_ROWS = 200;

    /** @param quoted gets the cells of each row that have quotes */
    static CsvReader<CsvRecord> reader(char delimiter, boolean hasQuotes, Reader text, BitSet quoted) {
        FieldModifier notingQuotes = new FieldModifier() {
            @Override
            public String modify(long line, int index, boolean isQuoted, String cell) {
                if (index == 0) {
                    quoted.clear();
                }
                quoted.set(index, isQuoted);
                return cell;
            }
        };
        return CsvReader.builder()
                .fieldSeparator(delimiter)
                .quoteCharacter(hasQuotes ? '"' : NO_QUOTE)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .trimWhitespacesAroundQuotes(true)
                .build(CsvRecordHandler.of(handler -> handler.fieldModifier(notingQuotes)), text);
    }

    /** The delimiter, if the first line is the header of saved records. A spreadsheet may have replaced their commas. */
    static Optional<Character> savedDelimiter(String sample) {
        String first = sample.lines().findFirst().orElse("");
        return Stream.of(',', ';', '\t')
                .filter(delimiter -> {
                    List<String> names = List.of(first.replace("\"", "").split(delimiter.toString(), -1));
                    return CsvDump.isHeader(names)
                            || (names.stream().anyMatch(PropertyColumns::isProperty) && !first.matches(".*[{\\[].*"));
                })
                .findFirst();
    }

    /** Throws {@link InvalidFile} if it is not clear which row is the header. */
    static CsvLayout of(String text, FileOptions.Table given) {
        String sample = given.hasQuotes() ? text : text.replace('"', '\'');
        Matcher declared = DECLARED.matcher(sample);
        Integer headerLine = given.headerLine();
        long first = headerLine != null ? headerLine : declared.lookingAt() || sample.startsWith(FENCE) ? 2 : 1;
        Character delimiter = given.delimiter();
        Optional<Character> saved =
                savedDelimiter(sample).filter(found -> delimiter == null || delimiter.equals(found));
        if (saved.isPresent() && first == 1) {
            return new CsvLayout(saved.get(), 1, false, true);
        }
        char chosen = delimiter != null
                ? delimiter
                : declared.lookingAt() ? declared.group(1).charAt(0) : delimiter(sample, first);
        List<CsvRecord> rows = rows(sample, chosen, first);
        if (rows.isEmpty()) {
            return new CsvLayout(chosen, first, false, true);
        }
        int at = headerLine != null || given.columns() != null ? 0 : header(rows);
        CsvRecord header = rows.get(at);
        return new CsvLayout(
                chosen,
                header.getStartingLineNumber(),
                header.getFieldCount() > 1
                        && header.getFields().stream().skip(1).allMatch(cell -> cell.startsWith(" ")),
                rows.stream().skip(at + 1L).anyMatch(CsvLayout::hasNumber));
    }

    private static int header(List<CsvRecord> rows) {
        InvalidFile.throwIf(rows.getFirst().getField(0).startsWith("{\""), "This is JSON.", "format=values");
        int width = mostFrequentSize(rows, CsvLayout::extent);
        int at = IntStream.range(0, rows.size())
                .filter(i -> isHeader(rows.get(i), width))
                .findFirst()
                .orElse(0);
        CsvRecord header = rows.get(at);
        long line = header.getStartingLineNumber();
        String advice = ". Give the line of the header, the names of the columns, or the separator.";
        String[] suggestions = {"headerLine", "columns", "delimiter"};
        InvalidFile.throwIf(
                hasNumber(header), "Line " + line + " looks like data, not like a header" + advice, suggestions);
        InvalidFile.throwIf(
                at > 0 && rows.get(at - 1).getStartingLineNumber() == line - 1 && mayBeHeader(rows.get(at - 1), header),
                "Line " + (line - 1) + " is a title, or a header with fewer cells than the rows" + advice,
                suggestions);
        InvalidFile.throwIf(
                isSecondHeader(rows.subList(at, rows.size())),
                "Line " + line + " or the next one may be the header" + advice,
                suggestions);
        return at;
    }

    static boolean hasNumber(CsvRecord row) {
        return row.getFields().stream().anyMatch(NUMBER_OR_DATE.asMatchPredicate());
    }

    /** Spreadsheets fill the row of a title with empty cells, and people write titles as phrases. */
    private static boolean mayBeHeader(CsvRecord row, CsvRecord next) {
        return row.getFieldCount() < next.getFieldCount()
                && row.getFields().stream().allMatch(cell -> cell.matches("\\s*[\\p{L}_][\\p{L}\\w]*\\s*"));
    }

    /** Whether the row below the header has only words, above a column of numbers. */
    private static boolean isSecondHeader(List<CsvRecord> rows) {
        if (rows.size() < 4
                || hasNumber(rows.get(1))
                || rows.get(1).getFields().equals(rows.getFirst().getFields())) {
            return false;
        }
        List<String> second = rows.get(1).getFields();
        return second.stream().noneMatch(cell -> cell.isBlank() || CsvCells.looksLikeNull(cell))
                && IntStream.range(0, second.size())
                        .anyMatch(column -> rows.stream()
                                .skip(2)
                                .allMatch(row -> column < row.getFieldCount()
                                        && NUMBER_OR_DATE
                                                .matcher(row.getField(column))
                                                .matches()));
    }

    /** Chooses the delimiter that gives the most rows of equal width. The comma loses ties, because text often contains it. */
    private static char delimiter(String sample, long first) {
        char best = ',';
        long bestRows = 0;
        for (char candidate : new char[] {'\t', ';', '|', ','}) {
            List<CsvRecord> rows = rows(sample, candidate, first);
            int cells = mostFrequentSize(rows, CsvRecord::getFieldCount);
            long fitting = cells < 2
                    ? 0
                    : rows.stream().filter(row -> row.getFieldCount() == cells).count();
            if (fitting > bestRows) {
                best = candidate;
                bestRows = fitting;
            }
        }
        return best;
    }

    /** The first rows that are not blank, from this line on. */
    static List<CsvRecord> rows(String sample, char delimiter, long first) {
        List<CsvRecord> rows = new ArrayList<>();
        try {
            reader(delimiter, true, new StringReader(sample), new BitSet()).stream()
                    .filter(row -> row.getStartingLineNumber() >= first && extent(row) > 0)
                    .limit(SAMPLE_ROWS)
                    .forEach(rows::add);
            return rows;
        } catch (CsvParseException quotesDoNotFit) {
            return rows;
        }
    }

    /** The most frequent size; of equally frequent ones the largest. */
    private static int mostFrequentSize(List<CsvRecord> rows, Function<CsvRecord, Integer> size) {
        return rows.stream().collect(Collectors.groupingBy(size, Collectors.counting())).entrySet().stream()
                .max(Map.Entry.<Integer, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .orElse(0);
    }

    /** The number of cells up to the last one that is not blank. */
    static int extent(CsvRecord row) {
        int extent = row.getFieldCount();
        while (extent > 0 && row.getField(extent - 1).isBlank()) {
            extent--;
        }
        return extent;
    }

    /** A title is narrower than the table. The first column may lack a name. */
    private static boolean isHeader(CsvRecord row, int width) {
        long named =
                row.getFields().stream().skip(1).filter(cell -> !cell.isBlank()).count() + 1;
        return !row.getField(0).startsWith("# ") && extent(row) >= width && 2 * named > extent(row);
    }
}
