package io.jofka.node.records.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jofka.api.batch.RecordHeader;
import io.jofka.api.json.JsonText;
import io.jofka.node.records.read.RecordFormat.Style;
import io.jofka.node.rest.data.json.LargeNumbers;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a key or value without a schema is a string or other JSON. The string {@code "[7]"} and the array {@code [7]} have
 * the same bytes, and so have {@code "7"} and {@code 7}. Objects and arrays are JSON and all else is text, unless the header
 * {@code jofka-key-type} or {@code jofka-value-type} or, for a value, {@code content-type} says otherwise.
 */
public final class TypeHeaders {
    private static final String OF_KEY = "jofka-key-type";
    private static final String OF_VALUE = "jofka-value-type";

    private enum Type {
        UNKNOWN("", ""),
        STRING("string", "text/plain"),
        JSON("json", "application/json");

        private final String word;
        private final String mediaType;

        Type(String word, String mediaType) {
            this.word = word;
            this.mediaType = mediaType;
        }
    }

    private TypeHeaders() {}

    /** Whether a read shows the bytes as JSON other than a string. */
    public static boolean isJson(RecordPart part, ByteBuffer data, List<RecordHeader> headers, int maxDepth) {
        Type declared = declared(part, headers);
        return declared != Type.STRING
                && ((declared == Type.JSON && isScalar(data)) || isObjectOrArray(data, maxDepth));
    }

    /**
     * The header that makes a read return the data as it was posted. It belongs before all others. Null if the data needs none, or
     * if the record has one already.
     *
     * @param isJson whether the data was posted as JSON, without spaces around it, instead of as a string
     */
    public static @Nullable RecordHeader needed(
            RecordPart part, ByteBuffer data, boolean isJson, List<RecordHeader> headers, int maxDepth) {
        boolean isNeeded;
        if (!isJson) {
            isNeeded = isJson(part, data, headers, maxDepth);
        } else if (data.get(data.position()) == '{' || data.get(data.position()) == '[') {
            isNeeded = declared(part, headers) == Type.STRING;
        } else {
            isNeeded = declared(part, headers) != Type.JSON && isScalar(data);
        }
        return isNeeded && headers.stream().noneMatch(header -> header.name().equals(name(part)))
                ? new RecordHeader(name(part), ISO_8859_1.encode((isJson ? Type.JSON : Type.STRING).word))
                : null;
    }

    /** The style in which to write data that is not decoded. */
    static Style style(Style requested, RecordPart part, ByteBuffer data, List<RecordHeader> headers) {
        return switch (isAutomatic(requested) ? declared(part, headers) : Type.UNKNOWN) {
            case STRING -> Style.TEXT;
            case JSON -> isScalar(data) ? Style.JSON : requested;
            case UNKNOWN -> requested;
        };
    }

    /** The headers to show: without the first one, if the JSON of the data says the same, so that a post adds it again. */
    static List<RecordHeader> withoutImplied(
            Style requested, RecordPart part, ByteBuffer data, List<RecordHeader> headers, int maxDepth) {
        if (headers.isEmpty() || !headers.getFirst().name().equals(name(part)) || !isAutomatic(requested)) {
            return headers;
        }
        List<RecordHeader> others = headers.subList(1, headers.size());
        boolean isJson = isJson(part, data, headers, maxDepth);
        return headers.getFirst().equals(needed(part, data, isJson, others, maxDepth)) ? others : headers;
    }

    private static boolean isAutomatic(Style style) {
        return style == Style.AUTO || style == Style.SCHEMA;
    }

    private static String name(RecordPart part) {
        return part == RecordPart.KEY ? OF_KEY : OF_VALUE;
    }

    private static Type declared(RecordPart part, List<RecordHeader> headers) {
        ByteBuffer mediaType = null;
        for (int i = 0; i < headers.size(); i++) {
            RecordHeader header = headers.get(i);
            if (header.name().equals(name(part))) {
                return names(header.value(), Type.STRING.word)
                        ? Type.STRING
                        : names(header.value(), Type.JSON.word) ? Type.JSON : Type.UNKNOWN;
            } else if (mediaType == null
                    && part == RecordPart.VALUE
                    && header.name().equalsIgnoreCase("content-type")) {
                mediaType = header.value();
            }
        }
        return names(mediaType, Type.STRING.mediaType)
                ? Type.STRING
                : names(mediaType, Type.JSON.mediaType) ? Type.JSON : Type.UNKNOWN;
    }

    /** Ignores the case, and parameters such as a charset. */
    private static boolean names(@Nullable ByteBuffer text, String type) {
        if (text == null || text.remaining() < type.length()) {
            return false;
        }
        int at = text.position();
        for (int i = 0; i < type.length(); i++) {
            if (Character.toLowerCase(text.get(at++)) != type.charAt(i)) {
                return false;
            }
        }
        return at == text.limit() || text.get(at) == ';' || text.get(at) == ' ';
    }

    private static boolean isObjectOrArray(ByteBuffer data, int maxDepth) {
        int from = MemberWriter.from(data);
        return JsonText.isObjectOrArray(MemberWriter.array(data), from, from + data.remaining(), maxDepth);
    }

    /** Exactly a boolean or a number. A number that JavaScript would round stays text, which keeps its digits. */
    private static boolean isScalar(ByteBuffer data) {
        byte[] bytes = MemberWriter.array(data);
        int from = MemberWriter.from(data);
        int to = from + data.remaining();
        return from < to
                && "-0123456789tf".indexOf(bytes[from]) >= 0
                && bytes[to - 1] > ' '
                && JsonText.isJson(bytes, from, to, 1)
                && LargeNumbers.quoted(bytes, from, to).remaining() == to - from;
    }
}
