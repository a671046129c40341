package io.jofka.node.records.files;

import java.util.regex.Pattern;

/** Writes cells so that a spreadsheet takes their text for text, and reads them back. */
final class CsvCells {
    /** The first cell of a row whose cells are all null. Without it, the row would be a gap, which readers skip. */
    static final String ROW_OF_NULLS = "\\N";

    /** Also matches formulas that already start with apostrophes, so that escaping is reversible. */
    private static final Pattern FORMULA =
            Pattern.compile("'*+([\\t\\r\\n]|[\\s\\p{Z}\\ufeff]*+[-=+@\uff1d\uff0b\uff0d\uff20])");

    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("-?\\d++(\\.\\d++)?([eE][+-]?\\d++)?|\\w++");

    /** What a spreadsheet would turn into a number, a date or a time: 007, 12E3, 1/2, 1.10, 10:30 and long ids. */
    private static final String CONVERTED = "-?\\d[\\d.,:/ eE%-]{0,200}";

    private static final Pattern IS_CONVERTED = Pattern.compile(CONVERTED);
    private static final Pattern SURVIVES = Pattern.compile("0|-?[1-9]\\d{0,10}|\\d{4}-\\d\\d-\\d\\d");
    private static final Pattern TEXT_FORMULA = Pattern.compile("=\"" + CONVERTED + "\"");

    /** Spreadsheets round numbers to 15 digits, and save integers of 12 or more with an exponent. */
    private static final Pattern LONG_NUMBER = Pattern.compile("-?(\\d{12,}|[\\d.]{17,})");

    private static final Pattern ROUNDED = Pattern.compile("\\d([.,]\\d{1,14})?E\\+0?[1-9]\\d");

    private static final Pattern TOTALS = Pattern.compile(
            "(?iu)\\s*((grand |sub-? ?)?totale?s?|totaal|sum|(zwischen)?summe|gesamt(summe|ergebnis)?|total général|total general)\\s*(\\(.*\\))?:?\\s*");

    private CsvCells() {}

    /** Whether the text is a long number as a spreadsheet shortens it, such as 4.01234E+12. */
    static boolean looksRounded(String text) {
        return text.indexOf('+') > 0 && ROUNDED.matcher(text).matches();
    }

    /** Whether programs or people write this text where there is no value. */
    static boolean looksLikeNull(String text) {
        return text.matches("(?i)#?n/?a|#nv|null|\\(null\\)|nil|none|nan|\\\\N|--?|\\?");
    }

    static boolean looksLikeTotals(String text) {
        return TOTALS.matcher(text).matches();
    }

    /**
     * Text that a spreadsheet would run as a formula gets an apostrophe in front. Quotes tell empty text from null, and mark
     * text that a load would otherwise doubt.
     */
    static String escape(String text) {
        if (NEEDS_NO_QUOTES.matcher(text).matches() && !looksRounded(text) && !looksLikeTotals(text)) {
            return text;
        }
        return '"' + (FORMULA.matcher(text).lookingAt() ? "'" : "") + text.replace("\"", "\"\"") + '"';
    }

    /** Also writes {@code ="007"} for what a spreadsheet would change. Other programs do not know that form. */
    static String escapeForSpreadsheet(String text, boolean isNumber) {
        boolean changes = IS_CONVERTED.matcher(text).matches()
                && (isNumber
                        ? LONG_NUMBER.matcher(text).matches()
                        : !SURVIVES.matcher(text).matches());
        return changes ? "\"=\"\"" + text + "\"\"\"" : escape(text);
    }

    /** For a cell without the quotes of CSV. */
    static String unescape(String cell) {
        if (cell.startsWith("=") && TEXT_FORMULA.matcher(cell).matches()) {
            return cell.substring(2, cell.length() - 1);
        }
        return cell.startsWith("'") && FORMULA.matcher(cell).lookingAt() ? cell.substring(1) : cell;
    }
}
