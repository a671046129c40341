package io.jofka.node.records.files;

import io.jofka.node.rest.Parameters;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Finds the format of a file whose request names none. Samples are the first bytes, in ISO 8859-1.
 *
 * @param mediaType without parameters
 */
record FormatGuess(Parameters params, String mediaType) {
    private static final String LETTERS = "A-Za-z_\\x80-\\xff";
    private static final String NAME = "\"?[" + LETTERS + "][" + LETTERS + " .-]*+\"?";

    /** Names without digits, and without the space that follows a comma in a sentence. */
    private static final Pattern HEADER = Pattern.compile(NAME + "([,;\t])" + NAME + "(?:\\1" + NAME + ")*+\r?\n");

    /** Throws {@link InvalidFile} if the content fits two formats, and a problem if a parameter does not fit the format. */
    FileFormat of(String sample) {
        FileFormat format = guess(sample);
        if (!sample.isEmpty()) {
            FileOptions.check(params, format);
        }
        return format;
    }

    /** Whether the start of a stream is too short to show its format. */
    static boolean needsMore(String sample) {
        return JsonStart.of(sample) == JsonStart.NOTHING
                || (HEADER.matcher(sample).lookingAt() && sample.indexOf('\n') == sample.lastIndexOf('\n'));
    }

    private FileFormat guess(String sample) {
        String name = params.text("name", 1_000).orElse("").toLowerCase(Locale.ROOT);
        if (name.matches(".*\\.[ct]sv(\\.gz)?")
                || CsvLayout.savedDelimiter(sample).isPresent()) {
            return FileFormat.CSV;
        }
        JsonStart start = JsonStart.of(sample);
        if (start == JsonStart.DUMP && !params.has("keyField") && !params.has("original")) {
            return FileFormat.JSON;
        } else if (params.has("tombstones")) {
            return FileFormat.LINES;
        } else if ((start != JsonStart.OTHER && start != JsonStart.NOTHING)
                || name.matches(".*\\.(jsonl|ndjson)(\\.gz)?")
                || mediaType.matches(".*[-/](ndjson|jsonl|jsonlines)")) {
            return FileFormat.VALUES;
        }
        return params.has("keyField") || isTable(sample) ? FileFormat.CSV : FileFormat.LINES;
    }

    private static boolean isTable(String sample) {
        var header = HEADER.matcher(sample);
        if (!header.lookingAt()) {
            return false;
        }
        var rows = CsvLayout.rows(sample, header.group(1).charAt(0), 1);
        if (rows.size() < 2 || rows.get(1).getFieldCount() != rows.getFirst().getFieldCount()) {
            return false;
        }
        InvalidFile.throwIf(
                rows.stream().noneMatch(CsvLayout::hasNumber),
                "This can be a table with a header, or lines of text.",
                "format=csv",
                "format=lines");
        return true;
    }
}
