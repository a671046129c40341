package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.batch.RecordHeader;
import io.jofka.api.json.Utf8;
import io.jofka.node.records.read.TypeHeaders;
import io.jofka.node.rest.NumberParser;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.data.schema.RecordPart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whole records as JSON, as {@link JsonPrinter}, the reads of REST and {@code kcat -J} print them. */
final class JsonDump implements FileRecords {
    private static final String AS_VALUES = "each one can be stored as a value instead.";
    private static final String VALUES = "format=values";
    private static final List<String> MEMBERS = List.of(
            "key",
            "keyBase64",
            "keySchemaId",
            "keySchemaGuid",
            "keyMessage",
            "keyError",
            "value",
            "valueBase64",
            "valueSchemaId",
            "valueSchemaGuid",
            "valueMessage",
            "valueError",
            "tombstone",
            "headers",
            "partition",
            "partitionCount",
            "timestamp",
            "timestampMs",
            "topic",
            "offset");
    private static final List<String> OF_KCAT =
            List.of("key", "payload", "headers", "partition", "ts", "tstype", "broker", "topic", "offset");

    private final JsonSplitter texts;

    /** The records of a page that is being read. */
    private final Deque<byte[]> page = new ArrayDeque<>();

    private boolean endsEarly;

    JsonDump(JsonSplitter texts) {
        this.texts = texts;
    }

    /** Whether an object with these members is a record that was read from a topic. */
    static boolean isSavedRecord(Set<String> names) {
        return names.containsAll(List.of("partition", "offset"))
                && Stream.of("timestampMs", "ts", "value", "valueBase64", "payload")
                        .anyMatch(names::contains)
                && (MEMBERS.containsAll(names) || OF_KCAT.containsAll(names));
    }

    @Override
    public @Nullable FileRecord next() throws IOException {
        while (true) {
            byte[] json = page.isEmpty() ? texts.next() : page.removeFirst();
            if (json == null) {
                return null;
            } else if (!Utf8.isValid(json, 0, json.length) && new String(json, ISO_8859_1).contains("\"payload\":")) {
                return ofBinary(json);
            }
            Map<String, byte[]> members = object(RawJson.value(json));
            if (!members.containsKey("records") && !members.containsKey("cursor")) {
                return record(members);
            }
            readPage(members);
        }
    }

    private void readPage(Map<String, byte[]> members) {
        byte[] records = members.getOrDefault("records", new byte[] {'[', ']'});
        InvalidFile.throwIf(
                records[0] != '[' || Stream.of("records", "atEnd", "problem").noneMatch(members::containsKey),
                "This is neither a record nor a page of records; " + AS_VALUES,
                VALUES);
        // a later page continues at the cursor
        endsEarly = members.containsKey("problem")
                || members.containsKey("unavailable")
                || members.getOrDefault("atEnd", records)[0] == 'f';
        page.addAll(RawJson.items(records));
    }

    /** kcat writes binary data as it is, so the record is read with one character for each byte. */
    private static FileRecord ofBinary(byte[] json) {
        FileRecord read = record(object(new String(json, ISO_8859_1).getBytes(UTF_8)));
        UnaryOperator<byte[]> asBytes = text -> new String(text, UTF_8).getBytes(ISO_8859_1);
        Function<FileRecord.Part, FileRecord.Part> part =
                one -> one.bytes() == null ? one : new FileRecord.Part(asBytes.apply(one.bytes()), one.kind());
        return new FileRecord(
                part.apply(read.key()),
                part.apply(read.value()),
                read.headers().stream()
                        .map(header -> new RecordHeader(
                                new String(header.name().getBytes(ISO_8859_1), UTF_8),
                                header.value() == null ? null : ISO_8859_1.encode(UTF_8.decode(header.value()))))
                        .toList(),
                read.partition(),
                read.timestampMs(),
                read.partitionCount());
    }

    private static Map<String, byte[]> object(byte[] json) {
        Map<String, byte[]> members = RawJson.members(json);
        InvalidFile.throwIf(
                json[0] != '{', "Expected JSON objects such as {\"key\":\"a\",\"value\":1}; " + AS_VALUES, VALUES);
        return members;
    }

    private static FileRecord record(Map<String, byte[]> members) {
        InvalidFile.throwIf(
                members.containsKey("valueTruncated") || members.containsKey("unreadable"),
                "The dump does not have the whole record.");
        boolean isOfKcat = members.containsKey("payload") && members.containsKey("offset");
        requireKnown(members, isOfKcat ? OF_KCAT : MEMBERS, "a record", "; " + AS_VALUES, VALUES);
        boolean isSaved = members.containsKey("offset");
        FileRecord record = new FileRecord(
                part(members, "key", isSaved),
                part(members, isOfKcat ? "payload" : "value", isSaved),
                isOfKcat ? headers(members.get("headers")) : headersWithTypes(members),
                (int) number(members, "partition", Integer.MAX_VALUE),
                timeMs(members, isOfKcat ? "ts" : "timestampMs"),
                isSaved
                        ? (int) Math.max(FileRecord.UNKNOWN_COUNT, number(members, "partitionCount", Integer.MAX_VALUE))
                        : FileRecord.NOT_SAVED);
        boolean isTombstone = members.containsKey("tombstone") && members.get("tombstone")[0] == 't';
        InvalidFile.throwIf(isTombstone && record.value().bytes() != null, "A tombstone cannot have a value.");
        // a saved tombstone may lack the member
        InvalidFile.throwIf(
                !isSaved
                        && !isTombstone
                        && !members.containsKey("value")
                        && record.value().bytes() == null,
                "The record has no 'value'. To delete its key, give null or \"tombstone\":true.");
        return record;
    }

    /** Adds the headers that a read leaves out. {@link JsonPrinter} prints all headers, no scalar, and no tree as a string. */
    private static List<RecordHeader> headersWithTypes(Map<String, byte[]> members) {
        List<RecordHeader> headers = new ArrayList<>(headers(members.get("headers")));
        for (RecordPart part : List.of(RecordPart.VALUE, RecordPart.KEY)) {
            byte[] json = members.get(part.text());
            byte[] data = RawJson.text(json);
            if (json != null && data != null && RawJson.isNull(members.get(part.text() + "SchemaId"))) {
                RecordHeader type = (json[0] == '"' ? JsonPrinter.isTree(data) : json[0] != '{' && json[0] != '[')
                        ? TypeHeaders.needed(part, ByteBuffer.wrap(data), json[0] != '"', headers, RawJson.MAX_DEPTH)
                        : null;
                if (type != null) {
                    headers.addFirst(type);
                }
            }
        }
        return headers;
    }

    /** A record that was not saved from a topic has no bytes to keep, so the schema of this topic encodes it. */
    private static FileRecord.Part part(Map<String, byte[]> members, String name, boolean isSaved) {
        int schemaId = (int) number(members, name + "SchemaId", Integer.MAX_VALUE);
        byte[] json = members.get(name);
        byte[] message = members.get(name + "Message");
        byte[] named = members.get(name + "SchemaGuid");
        UUID guid = named == null ? null : DumpSchemas.guid(RawJson.string(named));
        if (schemaId >= 0 && !RawJson.isNull(json)) {
            return new FileRecord.Part(
                    json, FileRecord.Kind.DECODED, schemaId, message == null ? null : RawJson.string(message), guid);
        }
        byte[] bytes = bytes(members, name);
        if (isSaved || guid != null || json == null || bytes == null) {
            return FileRecord.Part.stored(bytes, guid);
        }
        return new FileRecord.Part(
                bytes, name.equals("value") && json[0] == '"' ? FileRecord.Kind.TEXT : FileRecord.Kind.PLAIN);
    }

    private static void requireKnown(
            Map<String, byte[]> members, List<String> known, String what, String advice, String... suggestions) {
        for (String name : members.keySet()) {
            if (!known.contains(name)) {
                throw new InvalidFile(
                        "Unknown member '" + Parameters.abbreviate(name) + "'; " + what + " can have "
                                + String.join(", ", known) + advice,
                        suggestions);
            }
        }
    }

    private static void requireOne(Map<String, byte[]> members, String name, String other) {
        if (members.containsKey(name) && members.containsKey(other)) {
            throw new InvalidFile("Only one of '" + name + "' and '" + other + "' may be given.");
        }
    }

    private static long timeMs(Map<String, byte[]> members, String inMs) {
        requireOne(members, "timestamp", inMs);
        byte[] text = RawJson.text(members.get("timestamp"));
        return text == null ? number(members, inMs, Long.MAX_VALUE) : timeMs(new String(text, UTF_8));
    }

    static long timeMs(String text) {
        try {
            long ms = Instant.parse(text).toEpochMilli();
            InvalidFile.throwIf(ms < 0, "'timestamp' must not be before 1970.");
            return ms;
        } catch (DateTimeException | ArithmeticException noTime) {
            throw new InvalidFile("'timestamp' must be a time such as 2026-01-31T08:00:00Z, not "
                    + Parameters.abbreviate(text) + ".");
        }
    }

    /** Returns -1 if the member is absent, null or negative, like the time of a record without one. */
    private static long number(Map<String, byte[]> members, String name, long max) {
        byte[] json = members.get(name);
        if (json == null || RawJson.isNull(json)) {
            return -1;
        }
        long number = NumberParser.parseLong(new String(json, UTF_8)).orElse(Long.MAX_VALUE);
        if (number == Long.MAX_VALUE || number > max) {
            throw new InvalidFile("'" + name + "' must be an integer, not " + RawJson.quote(json) + ".");
        }
        return Math.max(-1, number);
    }

    private static byte @Nullable [] bytes(Map<String, byte[]> members, String name) {
        requireOne(members, name, name + "Base64");
        byte[] base64 = members.get(name + "Base64");
        return base64 == null || RawJson.isNull(base64)
                ? RawJson.text(members.get(name))
                : base64(name + "Base64", RawJson.string(base64));
    }

    static byte[] base64(String name, String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException invalid) {
            throw new InvalidFile("'" + name + "' is not Base64.");
        }
    }

    /** Objects with a name and a value, names and values in turn as kcat prints them, or the members of an object. */
    static List<RecordHeader> headers(byte @Nullable [] json) {
        if (json == null || RawJson.isNull(json)) {
            return List.of();
        } else if (json[0] == '{') {
            return RawJson.members(json).entrySet().stream()
                    .map(member -> header(member.getKey(), RawJson.text(member.getValue())))
                    .toList();
        }
        List<byte[]> items = json[0] == '[' ? RawJson.items(json) : List.of();
        boolean hasPairs = !items.isEmpty() && items.getFirst()[0] == '"';
        if (json[0] != '[' || (hasPairs && items.size() % 2 != 0)) {
            throw new InvalidFile(
                    "'headers' must be an array of objects with name and value, not " + RawJson.quote(json) + ".");
        }
        return hasPairs
                ? IntStream.range(0, items.size() / 2)
                        .mapToObj(i -> header(RawJson.string(items.get(2 * i)), RawJson.text(items.get(2 * i + 1))))
                        .toList()
                : items.stream().map(JsonDump::object).map(JsonDump::header).toList();
    }

    private static RecordHeader header(Map<String, byte[]> members) {
        requireKnown(members, List.of("name", "key", "value", "valueBase64"), "a header", ".");
        requireOne(members, "name", "key");
        byte[] name = members.getOrDefault("name", members.get("key"));
        if (name == null) {
            throw new InvalidFile("A header has no name.");
        }
        return header(RawJson.string(name), bytes(members, "value"));
    }

    private static RecordHeader header(String name, byte @Nullable [] value) {
        return new RecordHeader(name, value == null ? null : ByteBuffer.wrap(value));
    }

    @Override
    public boolean endsEarly() {
        return endsEarly;
    }

    @Override
    public long line() {
        return texts.line();
    }
}
