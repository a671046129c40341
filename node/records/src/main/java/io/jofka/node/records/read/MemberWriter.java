package io.jofka.node.records.read;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.json.JsonText;
import io.jofka.api.json.Utf8;
import io.jofka.node.records.read.RecordFormat.Style;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.json.LargeNumbers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes stored keys, values and headers as JSON members. Large ones can be deferred: they are encoded only while the
 * output is sent, and their bytes must stay valid until then. Not thread-safe.
 */
final class MemberWriter {
    private static final String VALUE = ",\"value\":";
    private static final String VALUE_BASE64 = ",\"valueBase64\":";

    /** Smaller members fit the buffer of a response. */
    private static final int LARGE_BYTES = 128 << 10;

    /** The JSON around the name and value of a header. */
    private static final int HEADER_BYTES = 24;

    /** A member that belongs at position {@code at} of the output. */
    private record Deferred(int at, Consumer<JsonChunks> writer) {}

    private final List<Deferred> deferred = new ArrayList<>();
    private final JsonOut out;
    private final boolean oneLine;
    private final int maxDepth;
    private final boolean mayDefer;
    private final boolean quotesLargeNumbers;

    MemberWriter(JsonOut out, boolean oneLine, int maxDepth, boolean mayDefer, boolean quotesLargeNumbers) {
        this.quotesLargeNumbers = quotesLargeNumbers;
        this.out = out;
        this.oneLine = oneLine;
        this.maxDepth = maxDepth;
        this.mayDefer = mayDefer;
    }

    boolean hasDeferred() {
        return !deferred.isEmpty();
    }

    /** Cuts the output back to an earlier length, between two records. */
    void undo(int length) {
        out.length(length);
        deferred.removeIf(member -> member.at() > length);
    }

    /** Sends and clears the output. Without deferred members, it is sent in one piece. */
    void send(Consumer<JsonOut> client) {
        if (deferred.isEmpty()) {
            client.accept(out);
        } else {
            JsonChunks chunks = new JsonChunks(client);
            int sent = 0;
            for (Deferred member : deferred) {
                chunks.copy(out.array(), sent, member.at(), false);
                member.writer().accept(chunks);
                sent = member.at();
            }
            chunks.copy(out.array(), sent, out.length(), false);
            chunks.flush();
            deferred.clear();
        }
        out.length(0);
    }

    void key(Style style, ByteBuffer key) {
        member(",\"key\":", ",\"keyBase64\":", style, key, key.remaining());
    }

    /** Writes the first {@code size} bytes. */
    void value(Style style, ByteBuffer value, int size) {
        member(VALUE, VALUE_BASE64, style, value, size);
    }

    /** Requires at least one header. */
    void headers(List<RecordHeader> headers) {
        if (mayDefer && isLarge(headers)) {
            deferred.add(new Deferred(out.length(), chunks -> streamHeaders(chunks, headers)));
            return;
        }
        for (int i = 0; i < headers.size(); i++) {
            RecordHeader header = headers.get(i);
            out.ascii(beforeHeader(i)).string(header.name());
            ByteBuffer value = header.value();
            if (value != null) {
                value(Style.TEXT, value, value.remaining());
            }
        }
        out.ascii("}]");
    }

    private void streamHeaders(JsonChunks chunks, List<RecordHeader> headers) {
        for (int i = 0; i < headers.size(); i++) {
            RecordHeader header = headers.get(i);
            byte[] name = header.name().getBytes(StandardCharsets.UTF_8);
            chunks.out().ascii(beforeHeader(i));
            chunks.string(name, 0, name.length, true);
            ByteBuffer value = header.value();
            if (value != null) {
                stream(chunks, VALUE, VALUE_BASE64, Style.TEXT, value, value.remaining());
            }
        }
        chunks.out().ascii("}]");
    }

    private static String beforeHeader(int index) {
        return index == 0 ? ",\"headers\":[{\"name\":" : "},{\"name\":";
    }

    static boolean hasLargeMember(LogRecord record) {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        return (key != null && key.remaining() >= LARGE_BYTES)
                || (value != null && value.remaining() >= LARGE_BYTES)
                || isLarge(record.headers());
    }

    private static boolean isLarge(List<RecordHeader> headers) {
        long size = 0;
        for (int i = 0; i < headers.size() && size < LARGE_BYTES; i++) {
            RecordHeader header = headers.get(i);
            ByteBuffer value = header.value();
            size += HEADER_BYTES + header.name().length() + (value == null ? 0 : value.remaining());
        }
        return size >= LARGE_BYTES;
    }

    private void stream(JsonChunks chunks, String name, String base64Name, Style style, ByteBuffer data, int size) {
        byte[] bytes = array(data);
        int from = from(data);
        int to = from + size;
        if (isShownAsJson(style, bytes, from, to)) {
            chunks.out().ascii(name);
            ByteBuffer json = json(bytes, from, to);
            chunks.copy(array(json), from(json), from(json) + json.remaining(), oneLine);
        } else {
            boolean asText = style != Style.BASE64 && Utf8.isValid(bytes, from, to);
            chunks.out().ascii(asText ? name : base64Name);
            chunks.string(bytes, from, to, asText);
        }
    }

    private void member(String name, String base64Name, Style style, ByteBuffer data, int size) {
        if (mayDefer && size >= LARGE_BYTES) {
            deferred.add(new Deferred(out.length(), chunks -> stream(chunks, name, base64Name, style, data, size)));
            return;
        }
        byte[] bytes = array(data);
        int from = from(data);
        int to = from + size;
        int mark = out.length();
        if (style != Style.BASE64) {
            out.ascii(name);
            if (isShownAsJson(style, bytes, from, to)) {
                if (quotesLargeNumbers) {
                    ByteBuffer json = json(bytes, from, to);
                    writeJson(array(json), from(json), from(json) + json.remaining());
                } else {
                    writeJson(bytes, from, to);
                }
                return;
            }
            if (out.tryString(bytes, from, to)) {
                return;
            }
            out.length(mark);
        }
        out.ascii(base64Name).base64(bytes, from, to);
    }

    private void writeJson(byte[] bytes, int from, int to) {
        if (oneLine) {
            out.oneLine(bytes, from, to);
        } else {
            out.raw(bytes, from, to);
        }
    }

    private ByteBuffer json(byte[] bytes, int from, int to) {
        return quotesLargeNumbers ? LargeNumbers.quoted(bytes, from, to) : ByteBuffer.wrap(bytes, from, to - from);
    }

    private boolean isShownAsJson(Style style, byte[] bytes, int from, int to) {
        return switch (style) {
            case AUTO, SCHEMA -> JsonText.isObjectOrArray(bytes, from, to, maxDepth);
            case JSON -> JsonText.isVerbatimJson(bytes, from, to, maxDepth) && !isNull(bytes, from);
            case TEXT, BASE64 -> false;
        };
    }

    /** As JSON, the text {@code null} would look like a tombstone or a missing key. */
    private static boolean isNull(byte[] json, int from) {
        int at = from;
        while (json[at] <= ' ') {
            at++;
        }
        return json[at] == 'n';
    }

    @SuppressWarnings("ByteBufferBackingArray") // from() adds the array offset
    static byte[] array(ByteBuffer data) {
        if (data.hasArray()) {
            return data.array();
        }
        byte[] copy = new byte[data.remaining()];
        data.get(data.position(), copy);
        return copy;
    }

    static int from(ByteBuffer data) {
        return data.hasArray() ? data.arrayOffset() + data.position() : 0;
    }
}
