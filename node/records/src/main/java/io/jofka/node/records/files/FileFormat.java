package io.jofka.node.records.files;

import java.util.Locale;
import java.util.regex.Pattern;

/** How a file holds its records. */
enum FileFormat {
    LINES,
    CSV,
    TSV,
    /** JSON values, or the elements of an array that is the whole file. */
    VALUES,
    /** Whole records as JSON. */
    JSON,
    WHOLE;

    /** Lines around data that are none: comments, and the fence of a code block in Markdown. */
    static final Pattern NO_DATA = Pattern.compile("(\\s*+(//|```).*+){0,100}+\\s*+", Pattern.UNIX_LINES);

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean isTable() {
        return this == CSV || this == TSV;
    }
}
