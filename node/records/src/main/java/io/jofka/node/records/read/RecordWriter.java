package io.jofka.node.records.read;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.json.Utf8;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.DeadLetterOrigin;
import io.jofka.node.records.read.RecordFormat.Style;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Writes records as JSON objects. Belongs to one response; not thread-safe. */
public final class RecordWriter {
    /** Smaller JSON fits the buffer that every response has. */
    private static final int LARGE_JSON = 64 << 10;

    /** Header names are not views of the batch. They are copied, decoded, and encoded again. */
    private static final int NAME_BYTES_PER_CHAR = 6;

    private final JsonOut out;
    private final RecordFormat format;
    private final MemberWriter members;
    private final RecordDecoder decoder;
    private final boolean withTopic;
    private final int maxDepth;
    private final @Nullable AdmissionLimit memory;
    private long decodedBytes;
    private long unsentBytes;

    /** Writes whole records to the output. */
    public RecordWriter(JsonOut out, RecordFormat format, int maxDepth, RecordDecoder decoder, boolean withTopic) {
        this(out, format, maxDepth, decoder, withTopic, null);
    }

    private RecordWriter(
            JsonOut out,
            RecordFormat format,
            int maxDepth,
            RecordDecoder decoder,
            boolean withTopic,
            @Nullable AdmissionLimit memory) {
        this.memory = memory;
        this.out = out;
        this.format = format;
        this.members = new MemberWriter(
                out, format.oneLine(), maxDepth, memory != null, format.view().longs() == JsonView.Longs.STRINGS);
        this.decoder = decoder;
        this.withTopic = withTopic;
        this.maxDepth = maxDepth;
    }

    /** Decodes with the schemas that the current caller may read. Large members are deferred until {@link #send}. */
    public RecordWriter(DataContext context, JsonOut out, RecordFormat format, boolean withTopic) {
        this(
                out,
                format,
                context.limits().maxJsonDepth(),
                context.schemas().decoder(mayDescribe()),
                withTopic,
                context.admission().expansion());
    }

    /** Returns a copy if the output would otherwise keep the record's whole batch in memory until it is sent. */
    public static LogRecord copyIfLarge(LogRecord record) {
        return MemberWriter.hasLargeMember(record) ? record.copy() : record;
    }

    /** Whether the output still refers to the bytes of a record. Send it before they are released. */
    boolean hasDeferred() {
        return members.hasDeferred();
    }

    /** Sends and clears the output. Large decoded records count against the node's memory meanwhile. */
    void send(Consumer<JsonOut> client) {
        AdmissionLimit limit = memory;
        if (limit == null || unsentBytes == 0) {
            members.send(client);
            return;
        }
        long held = unsentBytes;
        unsentBytes = 0;
        limit.forceAcquire(held);
        try {
            members.send(client);
        } finally {
            limit.release(held);
        }
        out.trim();
    }

    /** Accounts for large output. If the memory limit is reached, truncates the output to {@code mark} and throws. */
    private void admit(long size, int mark) {
        if (memory != null && size >= LARGE_JSON) {
            try {
                memory.acquire(0);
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
        return topic -> caller.isVisible(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    /** Size of all JSON that was decoded so far, which can be far larger than the stored bytes. */
    public long decodedBytes() {
        return decodedBytes;
    }

    /** Writes one object. A null key is omitted. A tombstone also says so in a member, since generated clients drop {@code null}. */
    public void write(String topic, int partition, LogRecord record) {
        begin(topic, partition, record).raw('}');
    }

    /** Like {@link #write}, but a problem cuts the output back to this length. */
    void writeOrUndo(int length, Position position, LogRecord record) {
        try {
            write(position.topic(), position.partition().partition(), record);
        } catch (ProblemException behind) {
            undo(length);
            throw behind;
        }
    }

    /** Removes a record that could not be written. {@code length} is that of the output before it. */
    public void undo(int length) {
        members.undo(length);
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
        List<RecordHeader> shown = record.headers();
        ByteBuffer key = record.key();
        if (key != null && !decode(topic, RecordPart.KEY, record, key)) {
            members.key(TypeHeaders.style(format.key(), RecordPart.KEY, key, shown), key);
            shown = TypeHeaders.withoutImplied(format.key(), RecordPart.KEY, key, shown, maxDepth);
        }
        ByteBuffer value = record.value();
        if (value == null) {
            out.ascii(",\"value\":null,\"tombstone\":true");
        } else if (!decode(topic, RecordPart.VALUE, record, value)) {
            value(value, TypeHeaders.style(format.value(), RecordPart.VALUE, value, shown));
            shown = TypeHeaders.withoutImplied(format.value(), RecordPart.VALUE, value, shown, maxDepth);
        }
        if (!shown.isEmpty()) {
            if (format.withOrigin()) {
                DeadLetterOrigin.of(record.headers()).ifPresent(this::origin);
            }
            headers(shown);
        }
        return out;
    }

    private void origin(DeadLetterOrigin origin) {
        out.ascii(",\"origin\":{\"topic\":").string(origin.topic());
        out.ascii(",\"error\":").string(origin.error()).raw('}');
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
            id = decoder.decode(topic, part, record, style == Style.SCHEMA, format.view(), out);
            if (id != RecordDecoder.NO_SCHEMA && out.array()[start] == 'n') {
                throw new InvalidValue(
                        "This is an encoded null, which JSON could not tell from a missing " + part.text() + ".");
            }
        } catch (InvalidValue invalid) {
            out.length(mark);
            if (isKey) {
                members.key(Style.BASE64, stored);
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
            members.value(requested, value, size);
            return;
        }
        // Truncated JSON is not valid JSON, so previews are text.
        Style style = requested == Style.BASE64 ? Style.BASE64 : Style.TEXT;
        byte[] bytes = MemberWriter.array(value);
        int from = MemberWriter.from(value);
        int previewBytes = style == Style.TEXT ? Utf8.wholeCharacters(bytes, from, from + limit) - from : limit;
        boolean text = Utf8.isValid(bytes, from, from + previewBytes);
        members.value(text ? style : Style.BASE64, value, text ? previewBytes : limit);
        out.ascii(",\"valueTruncated\":true,\"valueSizeBytes\":").number(size);
    }

    private void headers(List<RecordHeader> headers) {
        long nameChars = 0;
        for (int i = 0; i < headers.size(); i++) {
            nameChars += headers.get(i).name().length();
        }
        admit(NAME_BYTES_PER_CHAR * nameChars, out.length());
        members.headers(headers);
    }
}
