package io.jofka.node.records.produce;

/**
 * Location of a record or header in the request. Converted to text only when there is a fault to report.
 *
 * @param record index in {@code /records}, or -1 if the record is the whole document
 * @param header index in the record's headers, or -1
 */
public record RecordLocation(int record, int header) {
    private static final int MAX_NAME = 64;

    public static final RecordLocation DOCUMENT = new RecordLocation(-1, -1);

    RecordLocation header(int index) {
        return new RecordLocation(record, index);
    }

    /** JSON pointer (RFC 6901) to this location, followed by {@code rest}. */
    public String pointer(String rest) {
        return (record < 0 ? "" : "/records/" + record) + (header < 0 ? "" : "/headers/" + header) + rest;
    }

    /** Escapes a member name for a JSON pointer and truncates it if it is long. */
    static String escaped(String name) {
        String cut = name.length() <= MAX_NAME ? name : name.substring(0, MAX_NAME) + "...";
        return cut.replace("~", "~0").replace("/", "~1");
    }
}
