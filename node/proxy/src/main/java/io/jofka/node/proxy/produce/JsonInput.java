package io.jofka.node.proxy.produce;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the members of a produce request, and keeps keys and values as they were sent. Throws problems, and {@link JsonFault}. Not thread-safe. */
final class JsonInput {
    /** Returned for a number that is null. */
    static final int ABSENT = -1;

    private final byte[] bytes;
    private final JsonScanner json;

    /** A key or value: one JSON value other than null. */
    record Data(byte[] bytes, int from, int to) {
        /** Its UTF-8 if it is a string. */
        @Nullable
        ByteBuffer text() {
            JsonScanner string = new JsonScanner(bytes, from, to, 0);
            if (string.peek() != '"') {
                return null;
            }
            try {
                string.string();
            } catch (JsonFault unpaired) {
                throw malformed("A string has an unpaired surrogate, which UTF-8 cannot encode.");
            }
            return string.text();
        }

        int length() {
            return to - from;
        }
    }

    JsonInput(byte[] bytes, int from, int to, int maxDepth) {
        this.bytes = bytes;
        this.json = JsonScanner.ofBody(bytes, from, to, maxDepth);
        json.allowUnpairedSurrogates();
    }

    static ProblemException malformed(String detail) {
        return new ProblemException(Fault.MALFORMED_REQUEST, detail);
    }

    /** Consumes null if it comes next. */
    boolean takeNull() {
        boolean isNull = json.peek() == 'n';
        if (isNull) {
            json.value();
        }
        return isNull;
    }

    boolean isAtEnd() {
        return json.peek() < 0;
    }

    void expectEnd() {
        json.expectEnd();
    }

    /** @param member gets one of the names, and consumes its value */
    void object(String what, List<String> names, Consumer<String> member) {
        if (!json.take('{')) {
            json.value();
            throw malformed(what + " must be an object.");
        }
        int seen = 0;
        for (boolean more = !json.take('}'); more; more = json.more('}')) {
            json.name();
            int index = indexOfName(names);
            if ((seen & (1 << index)) != 0) {
                throw malformed("'" + names.get(index) + "' is repeated.");
            }
            seen |= 1 << index;
            member.accept(names.get(index));
        }
    }

    private int indexOfName(List<String> names) {
        for (int i = 0; i < names.size(); i++) {
            if (json.tokenIs(names.get(i))) {
                return i;
            }
        }
        String name = JsonText.string(
                Objects.requireNonNull(new Data(bytes, json.tokenStart() - 1, json.tokenEnd() + 1).text()));
        if (!names.contains(name)) {
            throw new ProblemException(
                    Fault.INVALID_BODY,
                    "Unknown field '" + Parameters.abbreviate(name) + "'; valid fields are " + String.join(", ", names)
                            + ".");
        }
        return names.indexOf(name);
    }

    /**
     * Returns the number of items.
     *
     * @param item gets the index, and consumes the value
     */
    int array(String name, IntConsumer item) {
        if (!json.take('[')) {
            json.value();
            throw malformed("'" + name + "' must be an array.");
        }
        int index = 0;
        for (boolean more = !json.take(']'); more; more = json.more(']')) {
            item.accept(index++);
        }
        return index;
    }

    @Nullable
    Data data() {
        json.value();
        return bytes[json.tokenStart()] == 'n' ? null : new Data(bytes, json.tokenStart(), json.tokenEnd());
    }

    /** A number or a boolean is taken as its text. */
    @Nullable
    String text(String name) {
        Data data = data();
        if (data == null) {
            return null;
        }
        ByteBuffer text = data.text();
        if (text == null && (bytes[data.from()] == '{' || bytes[data.from()] == '[')) {
            throw malformed("'" + name + "' must be a string.");
        }
        return text == null ? new String(bytes, data.from(), data.length(), UTF_8) : JsonText.string(text);
    }

    /** A number from 0, which may be in quotes, or {@link #ABSENT} for null and an empty string. */
    int number(String name) {
        Data data = data();
        if (data == null || (data.length() == 2 && bytes[data.from()] == '"')) {
            return ABSENT;
        }
        int quote = data.text() == null ? 0 : 1;
        int to = data.to() - quote;
        // languages with only one type of numbers write 1.0
        if (quote == 0 && data.length() > 2 && bytes[to - 2] == '.' && bytes[to - 1] == '0') {
            to -= 2;
        }
        long number = JsonText.isWholeNumber(bytes, data.from() + quote, to)
                ? JsonText.wholeNumber(bytes, data.from() + quote, to)
                : -1;
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw malformed("'" + name + "' must be a whole number from 0 to " + Integer.MAX_VALUE + ".");
        }
        return (int) number;
    }
}
