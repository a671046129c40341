package io.jofka.node.rest.body;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks what the type of a member in a JSON body does not say, such as ranges. */
public final class BodyFields {
    private BodyFields() {}

    /** The problem of a value at this place in the body. */
    public static ProblemException invalid(String pointer, String detail) {
        return ProblemException.at(Fault.INVALID_BODY, pointer, detail);
    }

    /** Returns the number, or {@code absent} if the member is missing. */
    public static int integer(String name, @Nullable Integer given, int min, int max, int absent) {
        if (given == null) {
            return absent;
        }
        if (given < min || given > max) {
            throw invalid("/" + name, "'" + name + "' must be from " + min + " to " + max + ", not " + given + ".");
        }
        return given;
    }

    /** Returns the word, or the first one allowed if the member is missing. */
    public static String choice(String name, @Nullable String given, List<String> allowed) {
        if (given == null) {
            return allowed.getFirst();
        }
        if (!allowed.contains(given)) {
            throw invalid("/" + name, "'" + name + "' must be one of " + String.join(", ", allowed) + ".");
        }
        return given;
    }

    /** Checks a name: it must not be empty or too long. */
    public static String text(String pointer, String given, int maxLength) {
        if (given.isEmpty() || given.length() > maxLength) {
            throw invalid(pointer, "The value must have 1 to " + maxLength + " characters.");
        }
        return given;
    }

    /** Returns the items; none if the member is missing. */
    public static <T> List<T> list(String name, @Nullable List<T> given, int max) {
        if (given == null) {
            return List.of();
        }
        if (given.size() > max) {
            throw invalid("/" + name, "At most " + max + " items are allowed.");
        }
        return given;
    }

    /** For a member without which a request applies to everything. An empty list is rejected, so that it cannot mean the same. */
    public static <T> List<T> selection(String name, @Nullable List<T> given, int max) {
        if (given != null && given.isEmpty()) {
            throw invalid("/" + name, "The list is empty. To select everything, leave it out or set it to null.");
        }
        return list(name, given, max);
    }
}
