package io.jofka.sdk.json;

import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonTreeReader;
import io.jofka.sdk.error.DataException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads and writes the JSON of the REST contract. Thread-safe. */
public final class Json {
    static final int MAX_DEPTH = 512;
    private static final JsonTreeReader.Options OPTIONS = new JsonTreeReader.Options(MAX_DEPTH, false, Json::number);

    private Json() {}

    private static <T extends @Nullable Object> T parse(String text, Function<JsonTreeReader, T> read) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        try {
            return read.apply(new JsonTreeReader(utf8, 0, utf8.length, OPTIONS));
        } catch (JsonFault e) {
            int before = new String(utf8, 0, e.position(), StandardCharsets.UTF_8).length();
            throw new DataException("Invalid JSON at character " + (before + 1) + ": " + e.getMessage() + ".", null);
        }
    }

    /** Returns a long if the number fits into one, otherwise the nearest double. */
    private static Number number(String text) {
        try {
            return text.indexOf('.') < 0 ? (Number) Long.valueOf(text) : (Number) Double.valueOf(text);
        } catch (NumberFormatException _) {
            return Double.valueOf(text);
        }
    }

    /**
     * Reads a record of the contract. Unknown members are ignored; missing ones are null, 0 or false.
     *
     * @throws io.jofka.sdk.error.DataException if the text does not match the record
     */
    public static <T extends Record> T read(byte[] utf8, Class<T> type) {
        return Binding.read(
                new String(utf8, StandardCharsets.UTF_8), type, json -> Binding.JACKSON.beanFrom(type, json));
    }

    /**
     * Reads any value as a map, list, string, number, boolean or null.
     *
     * @throws io.jofka.sdk.error.DataException if the text is not JSON
     */
    public static @Nullable Object value(String text) {
        return Json.<@Nullable Object>parse(text, JsonTreeReader::read);
    }

    /**
     * Reads the members of an object as they are written, with every digit; empty if the text is something else.
     *
     * @throws io.jofka.sdk.error.DataException if the text is not JSON
     */
    public static Map<String, String> rawMembers(String text) {
        return parse(text, JsonTreeReader::rawMembers);
    }

    /** Like {@link #rawMembers}, for the items of an array. */
    public static List<String> rawItems(String text) {
        return parse(text, JsonTreeReader::rawItems);
    }

    /** Like {@link #read}, for an array of records. */
    public static <T extends Record> List<T> readAll(String text, Class<T> type) {
        return Binding.read(text, type, json -> Binding.JACKSON.listOfFrom(type, json));
    }

    /** @throws DataException if the text is not a JSON array */
    public static List<?> items(String text) {
        if (value(text) instanceof List<?> items) {
            return items;
        }
        throw new DataException("A response is not a JSON array.", null);
    }

    public static String text(@Nullable Object value) {
        return Binding.JACKSON.asString(value);
    }

    /** Reads the members of an object; empty if the text is something else. */
    public static Map<String, @Nullable Object> members(byte[] utf8) {
        return members(value(new String(utf8, StandardCharsets.UTF_8)));
    }

    /** Returns the members of a parsed object; empty if {@code tree} is something else. */
    @SuppressWarnings("unchecked")
    public static Map<String, @Nullable Object> members(@Nullable Object tree) {
        return tree instanceof Map<?, ?> map ? (Map<String, @Nullable Object>) map : Map.of();
    }

    /** Writes records, maps, lists and plain values as UTF-8. */
    public static byte[] write(@Nullable Object value) {
        return text(value).getBytes(StandardCharsets.UTF_8);
    }
}
