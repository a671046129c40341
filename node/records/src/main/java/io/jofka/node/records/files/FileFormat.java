package io.jofka.node.records.files;

import java.util.Locale;
import java.util.regex.Pattern;

/** How a file holds its records. */
enum FileFormat {
    LINES,
    CSV,
    TSV,
    /** JSON values, or the elements of an array. */
    VALUES,
    /** Whole records as JSON. */
    JSON,
    WHOLE;

    private static final Pattern SEVERAL_LINES_OF_JSON =
            Pattern.compile("\\s*(\\[\\s*\\{.*,\\h*\\R\\s*[{\"]|\\[\\h*\\R\\s*[{\"\\[\\d]|(\\[\\h*)?\\{\\h*\\R\\s*\")");

    /** Lines around data that are none: comments, and the fence of a code block in Markdown. */
    static final Pattern NO_DATA = Pattern.compile("(\\s*+(//|```).*+){0,100}+\\s*+", Pattern.UNIX_LINES);

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean isTable() {
        return this == CSV || this == TSV;
    }

    static boolean isNameOfTable(String name) {
        return name.toLowerCase(Locale.ROOT).matches(".*\\.[ct]sv(\\.gz)?");
    }

    /** The format that a file seems to have, from its name and its first bytes. */
    static FileFormat guess(String name, String sample) {
        String start = NO_DATA.matcher(sample).replaceFirst("");
        String first = start.stripLeading().lines().findFirst().orElse("");
        if (isNameOfTable(name) || first.equals(String.join(",", CsvDump.COLUMNS))) {
            return CSV;
        } else if (first.startsWith("{") && first.contains("\"partition\":") && first.contains("\"offset\":")) {
            return JSON;
        }
        return SEVERAL_LINES_OF_JSON.matcher(start).lookingAt() || first.matches("(\\[\\s*)?\\{\\s*[\"}].*")
                ? VALUES
                : LINES;
    }

    /** The format of a request that names none: lines, unless that would cut JSON to pieces. Notes what else the file may be. */
    static FileFormat byDefault(String name, String start, Notes notes) {
        if (SEVERAL_LINES_OF_JSON
                .matcher(NO_DATA.matcher(start).replaceFirst(""))
                .lookingAt()) {
            notes.add(
                    "It is read as JSON, with one record for each value or element. A dump of records has a format of its own.",
                    "format=json");
            return VALUES;
        }
        FileFormat likely = guess(name, start);
        if (likely == CSV) {
            notes.add("Each line is stored as it is, also the header. It can be read as rows instead.", "format=csv");
        } else if (likely == JSON) {
            notes.add("Each line is stored as a value. The records of a dump can be restored instead.", "format=json");
        } else if (likely == VALUES
                && start.strip().startsWith("[")
                && start.strip().lines().count() == 1) {
            notes.add("The array is stored as one record. Its elements can be stored instead.", "format=values");
        }
        return LINES;
    }
}
