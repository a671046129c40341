package io.jofka.node.records.files;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** What the first bytes of a file are as JSON. */
enum JsonStart {
    /** Only white space and comments. */
    NOTHING,
    /** Text, or JSON that is neither an object nor an array. */
    OTHER,
    OBJECT,
    /** An array whose elements are the records. */
    ARRAY,
    /** An array on one line, and another value below it. */
    LINES_OF_ARRAYS,
    /** A record with its offset, alone, in an array or in a page. */
    DUMP;

    private static final Pattern BEGINS_OBJECT = Pattern.compile("\\{\\s*([\"}]|/[/*]|$)");

    /** Lines of logs begin with brackets too. */
    private static final Pattern BEGINS_ARRAY =
            Pattern.compile("\\[\\s*(\\{\\s*[\"}]|[\"\\[]|/[/*]|-?[\\d.]+\\s*,|$)|\\[\\h*\\R\\s*[-{\\d]");

    private static final Pattern ENDS_ARRAY = Pattern.compile("\\h*(\\R|$|/[/*])|\\[");

    /** @param sample in ISO 8859-1; it may end anywhere */
    static JsonStart of(String sample) {
        String text = FileFormat.NO_DATA.matcher(sample).replaceFirst("");
        try (JsonParser parser = RawJson.LENIENT.createParser(text.toCharArray())) {
            JsonToken first = parser.nextToken();
            if (first == null || !first.isStructStart()) {
                return first == null ? NOTHING : OTHER;
            }
            String value = text.substring((int) parser.currentTokenLocation().getCharOffset());
            if (isDump(value)) {
                return DUMP;
            }
            return first == JsonToken.START_ARRAY
                    ? ofArray(value)
                    : BEGINS_OBJECT.matcher(value).lookingAt() ? OBJECT : OTHER;
        } catch (IOException noJson) {
            return OTHER;
        }
    }

    private static JsonStart ofArray(String text) {
        JsonStart ifInvalid = BEGINS_ARRAY.matcher(text).lookingAt() ? ARRAY : OTHER;
        try (JsonParser parser = RawJson.LENIENT.createParser(text.toCharArray())) {
            var _ = parser.nextToken();
            int end = (int) parser.skipChildren().currentLocation().getCharOffset();
            if (!ENDS_ARRAY.matcher(text).region(end, text.length()).lookingAt()) {
                return text.startsWith("[{") ? ARRAY : OTHER;
            }
            ifInvalid = ARRAY;
            return parser.currentLocation().getLineNr() == 1
                            && parser.nextToken() != null
                            && parser.currentTokenLocation().getLineNr() > 1
                    ? LINES_OF_ARRAYS
                    : ARRAY;
        } catch (IOException cutOffOrInvalid) {
            return ifInvalid;
        }
    }

    /** A value of its own can have a partition and an offset too, so all members of the first record must be those of a dump. */
    private static boolean isDump(String text) {
        Set<String> names = new HashSet<>();
        try (JsonParser parser = RawJson.LENIENT.createParser(text.toCharArray())) {
            if (parser.nextToken() == JsonToken.START_ARRAY && parser.nextToken() != JsonToken.START_OBJECT) {
                return false;
            }
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                if (parser.nextToken() == JsonToken.START_ARRAY && name.equals("records") && names.isEmpty()) {
                    if (parser.nextToken() != JsonToken.START_OBJECT) {
                        return false;
                    }
                } else {
                    names.add(name);
                    var _ = parser.skipChildren();
                }
            }
        } catch (IOException cutOffOrInvalid) {
            // the members before it decide
        }
        return JsonDump.isSavedRecord(names);
    }
}
