package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CaseFormat;
import com.google.common.base.CharMatcher;
import io.jofka.api.ParsedTime;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.json.TextValues;
import io.jofka.node.rest.data.schema.Columns;
import java.text.Normalizer;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites cells as spreadsheets show them into the forms of plain JSON, by the types of their fields. A cell with one reading gets
 * it. One with several is decided by a parameter, or else by the other cells of its column or of the file, if they agree.
 * Otherwise it throws {@link InvalidFile}. A cell without a reading stays as it is, for the schema to reject. Not thread-safe.
 */
final class CellReader {
    private static final Set<String> TRUE = Set.of("true", "1", "yes", "wahr", "ja", "vrai", "oui", "verdadero", "sí");
    private static final Set<String> FALSE = Set.of("false", "0", "no", "falsch", "nein", "faux", "non", "falso");
    private static final Pattern PLAIN_LITERAL = Pattern.compile("-?(0|[1-9]\\d*+)(\\.\\d++)?|true|false");

    /** Text that the schema reads with a decimal point, although the point may separate thousands. */
    private static final Pattern GROUPED_STRING = Pattern.compile("\"-?[1-9]\\d{0,2}\\.\\d{3}\"");

    private static final Pattern DOTTED_DATE = Pattern.compile("\\d\\d?\\.\\d\\d?\\.");

    private static final CharMatcher FULL_WIDTH = CharMatcher.inRange('\uff01', '\uff5e');

    private final Columns columns;
    private final FileOptions.Notation given;

    /** Reads the whole file with another reader; null for such a reader. */
    private final @Nullable Consumer<CellReader> scan;

    /** By field, the separators and orders that some cell needs. */
    private final Map<String, Set<Enum<?>>> needed = new HashMap<>();

    private boolean hasScanned;

    /** Most countries that write such dates have decimal commas. */
    private boolean hasDottedDates;

    CellReader(Columns columns, FileOptions.Notation given, @Nullable Consumer<CellReader> scan) {
        this.columns = columns;
        this.given = given;
        this.scan = scan;
    }

    Columns columns() {
        return columns;
    }

    /** @param suggestsPoint whether the kind of file has decimal points, unless it shows otherwise */
    String read(String field, String cell, boolean suggestsPoint) {
        Columns.Type type = columns.types().getOrDefault(field, Columns.Type.OTHER);
        String text = type == Columns.Type.OTHER ? cell : halfWidth(CsvTable.strip(cell));
        return text.isEmpty()
                ? text
                : switch (type) {
                    case OTHER -> cell;
                    case NUMBER -> number(field, text, suggestsPoint);
                    case BOOLEAN -> truth(text).map(String::valueOf).orElse(text);
                    case TIME ->
                        ParsedTime.timeOfDay(text)
                                .map(DateTimeFormatter.ISO_LOCAL_TIME::format)
                                .orElse(text);
                    case DATE, TIMESTAMP, LOCAL_TIMESTAMP ->
                        columns.isJsonSchema()
                                        && given.timeZone() == null
                                        && TextValues.time(text) != null
                                        && (type != Columns.Type.DATE || TextValues.isDate(text))
                                ? text
                                : ParsedTime.parse(text)
                                        .map(parts -> time(field, text, parts, type))
                                        .orElse(text);
                };
    }

    /** Empty for text that is no boolean. */
    static Optional<Boolean> truth(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return TRUE.contains(lower) || FALSE.contains(lower) ? Optional.of(TRUE.contains(lower)) : Optional.empty();
    }

    /** East Asian keyboards type wide forms of the digits and signs. */
    private static String halfWidth(String text) {
        return FULL_WIDTH.matchesAnyOf(text)
                        && CharMatcher.ascii().or(FULL_WIDTH).matchesAllOf(text)
                ? Normalizer.normalize(text, Normalizer.Form.NFKC)
                : text;
    }

    /** Rewrites the strings that a JSON object has in place of numbers, booleans and times, as exports of tables do. */
    byte[] readMembers(byte[] json) {
        if (json[0] != '{' || columns.types().isEmpty()) {
            return json;
        }
        JsonScanner scanner = new JsonScanner(json, 0, json.length, RawJson.MAX_DEPTH);
        JsonOut out = new JsonOut(json.length);
        int copied = 0;
        try {
            scanner.expect('{');
            for (boolean more = !scanner.take('}'); more; more = scanner.more('}')) {
                scanner.name();
                String field = fieldOf(JsonText.string(scanner.text()));
                Columns.Type type = columns.types().getOrDefault(field, Columns.Type.OTHER);
                boolean isCell = scanner.peek() == '"' && type != Columns.Type.OTHER;
                boolean isNested = scanner.peek() == '{' || scanner.peek() == '[';
                int start = scanner.position();
                scanner.value();
                if (isNested && given.decimalSeparator() == NumberCells.Separator.COMMA) {
                    InvalidFile.throwIf(
                            GROUPED_STRING
                                    .matcher(new String(json, start, scanner.position() - start, UTF_8))
                                    .find(),
                            "The member '" + field
                                    + "' contains a text such as 1.250, but the given decimal separator applies only to the members at the top.");
                } else if (isCell) {
                    String text = member(field, RawJson.string(Arrays.copyOfRange(json, start, scanner.position())));
                    boolean isLiteral = (type == Columns.Type.NUMBER || type == Columns.Type.BOOLEAN)
                            && PLAIN_LITERAL.matcher(text).matches();
                    var _ = isLiteral
                            ? out.raw(json, copied, start).ascii(text)
                            : out.raw(json, copied, start).string(text);
                    copied = scanner.position();
                }
            }
        } catch (JsonFault leftToTheSchema) {
            return json;
        }
        return copied == 0 ? json : RawJson.bytes(out.raw(json, copied, json.length));
    }

    /** Protobuf also takes {@code unitPrice} for {@code unit_price}. */
    private String fieldOf(String member) {
        return columns.isJsonSchema() || columns.types().containsKey(member)
                ? member
                : CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_UNDERSCORE, member);
    }

    private String member(String field, String text) {
        String read = read(field, text, true);
        if (given.isPart()
                && given.decimalSeparator() == null
                && columns.types().get(field) == Columns.Type.NUMBER) {
            // a later part would not know that this one has shown what 1.250 means
            InvalidFile.throwIf(
                    NumberCells.readings(text).keySet().equals(Set.of(NumberCells.Separator.COMMA)),
                    describe(field, text) + " has a decimal comma. In a stream, the decimal separator must be named.",
                    "decimalSeparator=comma");
        }
        return read;
    }

    private String number(String field, String cell, boolean suggestsPoint) {
        Map<NumberCells.Separator, String> readings = NumberCells.readings(cell);
        if (given.decimalSeparator() != null && !readings.isEmpty()) {
            String read = readings.get(given.decimalSeparator());
            if (read == null && scan != null) {
                throw new InvalidFile(describe(field, cell) + " has another decimal separator than the given one.");
            }
            return Objects.requireNonNullElse(read, cell);
        }
        Optional<NumberCells.Separator> usual =
                Optional.of(NumberCells.Separator.POINT).filter(_ -> suggestsPoint && cell.contains("."));
        return readings.isEmpty()
                ? cell
                : choose(field, readings, usual)
                        .orElseThrow(() -> new InvalidFile(
                                describe(field, cell) + " can be " + either(readings)
                                        + ", since its separator may be for thousands.",
                                "decimalSeparator=point",
                                "decimalSeparator=comma"));
    }

    private String time(String field, String cell, ParsedTime parts, Columns.Type type) {
        LocalDate date = date(field, cell, parts);
        LocalDateTime local = date.atTime(parts.time().orElse(LocalTime.MIDNIGHT));
        if (type != Columns.Type.TIMESTAMP) {
            boolean fits = parts.offset().isEmpty()
                    && (type == Columns.Type.LOCAL_TIMESTAMP || local.equals(date.atStartOfDay()));
            return !fits
                    ? cell
                    : type == Columns.Type.DATE ? date.toString() : DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(local);
        } else if (scan == null
                || (parts.offset().isPresent() && columns.isJsonSchema() && TextValues.time(cell) != null)) {
            return cell;
        }
        ZoneId zone = parts.offset().isPresent() ? parts.offset().get() : given.timeZone();
        if (zone == null) {
            throw new InvalidFile(
                    describe(field, cell)
                            + " has no offset, so it can be in any zone. Name the zone, such as UTC or Europe/Berlin.",
                    "timeZone");
        }
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        if (offsets.size() != 1) {
            throw new InvalidFile(describe(field, cell) + (offsets.isEmpty() ? " does not exist" : " exists twice")
                    + " in " + zone + ", because the clocks are changed then. Write it with its offset.");
        }
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(local.atOffset(offsets.getFirst()));
    }

    private LocalDate date(String field, String cell, ParsedTime parts) {
        Map<ParsedTime.Order, LocalDate> dates = parts.dates();
        hasDottedDates |= DOTTED_DATE.matcher(cell).lookingAt();
        boolean showsOrder = !parts.hasShortYear()
                && (dates.containsKey(ParsedTime.Order.YMD) || !cell.matches("\\d\\d?[-/]\\d\\d?[-/].*"));
        if (showsOrder || (scan == null && (given.dateOrder() != null || parts.hasShortYear()))) {
            return dates.values().iterator().next();
        } else if (given.dateOrder() != null) {
            return Optional.ofNullable(dates.get(given.dateOrder()))
                    .orElseThrow(() -> new InvalidFile(describe(field, cell) + " is no date in the given order."));
        } else if (parts.hasShortYear()) {
            throw new InvalidFile(
                    describe(field, cell)
                            + " has a year of two digits, which can be in any century. With a given order of dates, it is read as 1930 to 2029.",
                    "dateOrder=dmy",
                    "dateOrder=mdy",
                    "dateOrder=ymd");
        }
        return choose(field, dates, Optional.empty())
                .orElseThrow(() -> new InvalidFile(
                        describe(field, cell) + " can be " + either(dates) + ".", "dateOrder=dmy", "dateOrder=mdy"));
    }

    /** @param usual applies if no cell of the file needs or suggests another reading */
    private <K extends Enum<K>, V> Optional<V> choose(String field, Map<K, V> readings, Optional<K> usual) {
        V first = readings.values().iterator().next();
        if (scan == null && readings.size() == 1) {
            needed.computeIfAbsent(field, _ -> new HashSet<>()).addAll(readings.keySet());
        }
        if (scan == null || readings.values().stream().allMatch(first::equals)) {
            return Optional.of(first);
        } else if (!hasScanned) {
            hasScanned = true;
            CellReader other = new CellReader(columns, given, null);
            scan.accept(other);
            needed.putAll(other.needed);
            hasDottedDates |= other.hasDottedDates;
        }
        List<K> possible = readings.keySet().stream()
                .filter(needed.getOrDefault(field, Set.of())::contains)
                .toList();
        if (possible.isEmpty()) {
            possible = readings.keySet().stream()
                    .filter(one -> needed.values().stream().anyMatch(all -> all.contains(one)))
                    .toList();
        }
        return (possible.isEmpty()
                        ? usual.filter(_ -> !hasDottedDates)
                        : possible.size() == 1 ? Optional.of(possible.getFirst()) : Optional.<K>empty())
                .map(readings::get);
    }

    private static String describe(String field, String cell) {
        return Parameters.abbreviate(cell) + " in the column '" + field + "'";
    }

    private static String either(Map<?, ?> readings) {
        return readings.values().stream().map(String::valueOf).collect(Collectors.joining(" or "));
    }
}
