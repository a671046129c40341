package io.jofka.sdk.mapping;

import java.util.function.Function;

/** A mapper of JSON-B, Jackson 2 or Jackson 3 for one type. Thread-safe. */
public interface TypeMapper {
    /** Writes all members of the actual class of the value. */
    String write(Object value);

    /** The JSON {@code null} is read as null, like a tombstone. */
    Object read(String json);

    /**
     * A reader that takes no number for an enum constant. It accepts null for a primitive, which Jackson cannot tell from an absent
     * member, and leaves that to {@link ValueCheck}.
     *
     * @param isExact whether an unknown member is an {@link UnmappableClass}, if the library can report one
     */
    Function<String, Object> strictReader(boolean isExact);

    /** @param isWriting whether to describe the JSON that the mapper writes, rather than that which it reads */
    Mapped describe(boolean isWriting);
}
