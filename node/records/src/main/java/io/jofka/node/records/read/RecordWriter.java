package io.jofka.node.records.read;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.records.read.RecordFormat.Style;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.json.JsonText;
import io.jofka.node.rest.data.json.Utf8;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Writes records as JSON objects. Belongs to one response; not thread-safe. */
public final class RecordWriter {
    /** Smaller JSON fits the buffer that every response has. */
    private static final int LARGE_JSON = 64 << 10;

    private final JsonOut out;
    private final RecordFormat format;
    private final int maxDepth;
    private final RecordDecoder decoder;
    private final boolean withTopic;
    private long decodedBytes;
    private @Nullable AdmissionLimit memory;
    private @Nullable ChunkedValue chunked;
    private long unsentBytes;

    public RecordWriter(JsonOut out, RecordFormat format, int maxDepth, RecordDecoder decoder, boolean withTopic) {
        this.out = out;
        this.format = format;
        this.maxDepth = maxDepth;
        this.decoder = decoder;
        this.withTopic = withTopic;
    }

    /** Decodes with the schemas that the current caller may read. */
    public RecordWriter(DataContext context, JsonOut out, RecordFormat format, boolean withTopic) {
        this(out, format, context.limits().maxJsonDepth(), context.schemas().decoder(mayDescribe()), withTopic);
        memory = context.admission().expansion();
    }

    /** Lets large values be sent while they are written. {@code send} must also clear the output. */
    void streamWith(Runnable send) {
        chunked = new ChunkedValue(out, () -> sending(send));
    }

    /** Runs what sends the output. Large decoded records count against the node's memory for as long as the client takes. */
    public void sending(Runnable send) {
        AdmissionLimit limit = memory;
        if (limit == null || unsentBytes == 0) {
            send.run();
            return;
        }
        long held = unsentBytes;
        unsentBytes = 0;
        limit.force(held);
        try {
            send.run();
        } finally {
            limit.leave(held);
        }
        out.length(0);
        out.trim();
    }

    /** Throws a problem, and frees the output from {@code mark} on, while other requests hold all memory. */
    private void admit(int size, int mark) {
        if (memory != null && size >= LARGE_JSON) {
            try {
                memory.enter(0);
            } catch (ProblemException full) {
                out.length(mark);
                out.trim();
                throw full;
            }
            unsentBytes += size;
        }
    }

    /** Tells whether the current caller may describe a topic, and so read its schemas. */
    public static Predicate<String> mayDescribe() {
        CallerAccess caller = CallerAccess.current();
        return topic -> caller.shows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    /** Size of all JSON that was decoded so far, which can be far larger than the stored bytes. */
    public long decodedBytes() {
        return decodedBytes;
    }

    /** Writes one object. A null key is omitted; a null value is written as {@code null}. */
    public void write(String topic, int partition, LogRecord record) {
        begin(topic, partition, record).raw('}');
    }

    /** Like {@link #write}, but a problem cuts the output back to this length. */
    void writeOrUndo(int length, Position position, LogRecord record) {
        try {
            write(position.topic(), position.partition().partition(), record);
        } catch (ProblemException behind) {
            out.length(length);
            throw behind;
        }
    }

    /** Like {@link #write}, but leaves the object open for more members. */
    public JsonOut begin(String topic, int partition, LogRecord record) {
        out.raw('{');
        if (withTopic) {
            out.ascii("\"topic\":").string(topic).raw(',');
        }
        out.ascii("\"partition\":").number(partition);
        out.ascii(",\"offset\":").number(record.offset());
        out.ascii(",\"timestampMs\":").number(record.timestampMs());
        ByteBuffer key = record.key();
        if (key != null && !decode(topic, RecordPart.KEY, record, key)) {
            member("\"key\":", "\"keyBase64\":", format.key(), key, key.remaining());
        }
        ByteBuffer value = record.value();
        if (value == null) {
            out.ascii(",\"value\":null");
        } else if (!decode(topic, RecordPart.VALUE, record, value)) {
            value(value, format.value());
        }
        headers(record.headers());
        return out;
    }

    /** Writes a placeholder for corrupt records. */
    void unreadable(String topic, int partition, long offset, long lastOffset, String why) {
        out.raw('{');
        if (withTopic) {
            out.ascii("\"topic\":").string(topic).raw(',');
        }
        out.ascii("\"partition\":").number(partition);
        out.ascii(",\"offset\":").number(offset);
        out.ascii(",\"lastOffset\":").number(lastOffset);
        out.ascii(",\"unreadable\":").string(why).raw('}');
    }

    /** Writes a key or value that has a schema. Returns false, and writes nothing, for any other. */
    private boolean decode(String topic, RecordPart part, LogRecord record, ByteBuffer stored) {
        boolean isKey = part == RecordPart.KEY;
        Style style = isKey ? format.key() : format.value();
        if (style != Style.AUTO && style != Style.SCHEMA) {
            return false;
        }
        String prefix = isKey ? ",\"key" : ",\"value";
        int mark = out.length();
        int start = out.ascii(isKey ? ",\"key\":" : ",\"value\":").length();
        int id;
        try {
            id = decoder.decode(topic, part, record, style == Style.SCHEMA, JsonView.PLAIN, out);
            if (id != RecordDecoder.NO_SCHEMA && out.array()[start] == 'n') {
                throw new InvalidValue(
                        "This is an encoded null, which JSON could not tell from a missing " + part.text() + ".");
            }
        } catch (InvalidValue invalid) {
            out.length(mark);
            if (isKey) {
                member("\"key\":", "\"keyBase64\":", Style.BASE64, stored, stored.remaining());
            } else {
                value(stored, Style.BASE64);
            }
            out.ascii(prefix).ascii("Error\":").string(reason(invalid));
            return true;
        }
        if (id == RecordDecoder.NO_SCHEMA) {
            out.length(mark);
            return false;
        }
        int size = out.length() - start;
        admit(size, mark);
        decodedBytes += size;
        if (!isKey && format.maxValueBytes() >= 0 && size > format.maxValueBytes()) {
            byte[] json = Arrays.copyOfRange(out.array(), start, out.length());
            out.length(mark);
            value(ByteBuffer.wrap(json), Style.TEXT);
        }
        out.ascii(prefix).ascii("SchemaId\":").number(id);
        decoder.message()
                .ifPresent(name -> out.ascii(prefix).ascii("Message\":").string(name));
        return true;
    }

    /** Names the field and the rule. */
    public static String reason(InvalidValue invalid) {
        return invalid.pointer().isEmpty() ? invalid.rule() : invalid.pointer() + ": " + invalid.rule();
    }

    private void value(ByteBuffer value, Style requested) {
        int size = value.remaining();
        int limit = format.maxValueBytes();
        if (limit < 0 || size <= limit) {
            valueMember(requested, value, size);
            return;
        }
        // Truncated JSON is not valid JSON, so previews are text.
        Style style = requested == Style.BASE64 ? Style.BASE64 : Style.TEXT;
        byte[] bytes = array(value);
        int from = from(value);
        int shown = style == Style.TEXT ? Utf8.wholeCharacters(bytes, from, from + limit) - from : limit;
        boolean text = Utf8.isValid(bytes, from, from + shown);
        valueMember(text ? style : Style.BASE64, value, text ? shown : limit);
        out.ascii(",\"valueTruncated\":true,\"valueSizeBytes\":").number(size);
    }

    /** The record cannot be undone after this, so nothing that follows may throw a problem. */
    private void valueMember(Style style, ByteBuffer value, int size) {
        if (chunked == null || size < ChunkedValue.MIN_BYTES) {
            member("\"value\":", "\"valueBase64\":", style, value, size);
            return;
        }
        byte[] bytes = array(value);
        int from = from(value);
        if (isShownAsJson(style, bytes, from, from + size)) {
            chunked.json(bytes, from, from + size, format.oneLine());
        } else {
            chunked.string(bytes, from, from + size, style != Style.BASE64);
        }
    }

    private void headers(List<RecordHeader> headers) {
        if (headers.isEmpty()) {
            return;
        }
        out.ascii(",\"headers\":[");
        for (int i = 0; i < headers.size(); i++) {
            RecordHeader header = headers.get(i);
            out.ascii(i == 0 ? "{\"name\":" : ",{\"name\":").string(header.name());
            ByteBuffer value = header.value();
            if (value != null) {
                member("\"value\":", "\"valueBase64\":", Style.TEXT, value, value.remaining());
            }
            out.raw('}');
        }
        out.raw(']');
    }

    private void member(String name, String base64Name, Style style, ByteBuffer data, int size) {
        byte[] bytes = array(data);
        int from = from(data);
        int to = from + size;
        out.raw(',');
        int mark = out.length();
        if (style != Style.BASE64) {
            out.ascii(name);
            if (isShownAsJson(style, bytes, from, to)) {
                if (format.oneLine()) {
                    out.oneLine(bytes, from, to);
                } else {
                    out.raw(bytes, from, to);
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

    private boolean isShownAsJson(Style style, byte[] bytes, int from, int to) {
        return switch (style) {
            case AUTO, SCHEMA -> JsonText.isObjectOrArray(bytes, from, to, maxDepth);
            case JSON -> JsonText.isJson(bytes, from, to, maxDepth);
            case TEXT, BASE64 -> false;
        };
    }

    @SuppressWarnings("ByteBufferBackingArray") // from() adds the array offset
    private static byte[] array(ByteBuffer data) {
        if (data.hasArray()) {
            return data.array();
        }
        byte[] copy = new byte[data.remaining()];
        data.get(data.position(), copy);
        return copy;
    }

    private static int from(ByteBuffer data) {
        return data.hasArray() ? data.arrayOffset() + data.position() : 0;
    }
}
