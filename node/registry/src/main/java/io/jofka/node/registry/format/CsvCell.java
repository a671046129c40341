package io.jofka.node.registry.format;

import io.jofka.node.rest.data.schema.InvalidValue;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Pattern;

/** The rules for cells of spreadsheets that all schema languages share. */
public final class CsvCell {
    private static final Pattern GROUPED = Pattern.compile("-?[1-9]\\d{0,2}\\.000");
    private static final Pattern ROUNDED = Pattern.compile("-?\\d(\\.\\d{1,20})?[eE]\\+\\d{1,3}");

    private static final Pattern THREE_PLACES = Pattern.compile("-?[1-9]\\d{0,2}\\.\\d{3}");

    /** How spreadsheets show amounts and ids of 12 to 20 digits. */
    private static final Pattern SHORTENED = Pattern.compile("-?\\d\\.\\d{1,5}E\\+1[1-9]");

    private static final Pattern AMOUNT = Pattern.compile("-?\\d{1,30}(\\.\\d{1,2})?");

    /** Postal codes and article numbers, such as 01067 and 12E3. */
    private static final Pattern CODE = Pattern.compile("0\\d+|\\d+[eE]\\d+");

    private CsvCell() {}

    /** Spreadsheets write booleans in capitals. */
    public static String asJson(String cell) {
        return cell.equalsIgnoreCase("true") || cell.equalsIgnoreCase("false") ? cell.toLowerCase(Locale.ROOT) : cell;
    }

    /** Rejects text that JSON reads as an integer, but probably not as the one that was meant. */
    public static void checkInteger(String cell) {
        String text = cell.strip();
        if (CODE.matcher(text).matches()) {
            throw new InvalidValue("As an integer, " + text
                    + " would be stored with other digits. Write it plainly, or use a field for text.");
        }
        if (GROUPED.matcher(text).matches()) {
            throw new InvalidValue("The point in " + text + " may separate thousands. Write the integer without it.");
        }
        if (ROUNDED.matcher(text).matches()) {
            throw new InvalidValue("A spreadsheet may have rounded " + text + ". Write all digits of the integer.");
        }
    }

    /** The same for a decimal with this many places, or with any number of them if that is negative. */
    public static void checkDecimal(String cell, int scale) {
        String text = cell.strip();
        if (scale >= 0 && scale < 3 && THREE_PLACES.matcher(text).matches()) {
            throw new InvalidValue("The point in " + text + " may separate thousands, since the field has " + scale
                    + " decimal places.");
        }
        if (ROUNDED.matcher(text).matches()) {
            throw new InvalidValue("A spreadsheet may have rounded " + text + ". Write all digits of the number.");
        }
    }

    /** For floating-point fields: rejects only the exponents with which spreadsheets shorten long numbers. */
    public static void checkNumber(String cell) {
        if (SHORTENED.matcher(cell.strip()).matches()) {
            checkDecimal(cell, -1);
        }
    }

    /** Also rejects an id or an amount that a binary floating-point field would store as another number. */
    public static void checkFloat(String cell, boolean isSinglePrecision) {
        checkNumber(cell);
        String text = cell.strip();
        if (AMOUNT.matcher(text).matches()) {
            BigDecimal stored = new BigDecimal(
                    isSinglePrecision
                            ? Float.toString(Float.parseFloat(text))
                            : Double.toString(Double.parseDouble(text)));
            if (stored.compareTo(new BigDecimal(text)) != 0) {
                throw new InvalidValue("The field would store " + text + " as " + stored.toPlainString()
                        + ". Round the number, or use a more precise type.");
            }
        }
    }
}
