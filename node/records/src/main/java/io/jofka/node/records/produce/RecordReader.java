package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.schema.RecordEncoder;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a single record object of a produce request. A string is stored as its UTF-8 text and any other JSON exactly as
 * it was sent; {@code null} is null, and so is an absent key. Invalid content is collected with its location; invalid syntax
 * stops reading. Stateless apart from the limits.
 */
public final class RecordReader {
    /** 31 December 9999, the latest time that RFC 3339 can represent. */
    public static final long MAX_TIMESTAMP_MS = 253_402_300_799_999L;

    private static final int KEY = 1;
    private static final int KEY_BASE64 = 2;
    private static final int VALUE = 4;
    private static final int VALUE_BASE64 = 8;
    private static final int HEADERS = 16;
    private static final int TIMESTAMP = 32;
    private static final int TIMESTAMP_MS = 64;
    private static final int PARTITION = 128;
    private static final int NAME = 256;
    private static final int TOPIC = 512;
    private static final int OFFSET = 1_024;
    private static final int DELAY_MS = 2_048;
    private static final int DELIVER_AT = 4_096;
    private static final int KEY_SCHEMA_ID = 1 << 13;
    private static final int VALUE_SCHEMA_ID = 1 << 14;
    private static final int KEY_MESSAGE = 1 << 15;
    private static final int VALUE_MESSAGE = 1 << 16;
    private static final int TOMBSTONE = 1 << 17;
    private static final int IGNORED = 1 << 18;
    static final int MAX_MESSAGE = 1_000;

    /** Returned instead of a number for null, or after reporting a fault. */
    private static final long ABSENT = Long.MIN_VALUE;

    private static final String RECORD_MEMBERS =
            "key, keyBase64, value, valueBase64, tombstone, headers, timestamp, timestampMs, partition, delayMs,"
                    + " deliverAt, keySchemaId, keyMessage, valueSchemaId, valueMessage";

    /** Reads and queues add these members. Ignoring them lets their records be posted again. */
    private static final List<String> MEMBERS_OF_READS = List.of(
            "keyError",
            "valueError",
            "origin",
            "receipt",
            "deliveryCount",
            "runAlone",
            "lockedUntil",
            "state",
            "reason",
            "since");

    private final DataLimits limits;
    private final boolean withTopics;
    private final boolean readsDumps;

    RecordReader(DataLimits limits) {
        this(limits, false);
    }

    /** @param withTopics whether each record names its topic */
    public RecordReader(DataLimits limits, boolean withTopics) {
        this(limits, withTopics, false);
    }

    private RecordReader(DataLimits limits, boolean withTopics, boolean readsDumps) {
        this.limits = limits;
        this.withTopics = withTopics;
        this.readsDumps = readsDumps;
    }

    /** For lines, which may be those of a dump. These have a topic and an offset, and may leave out the value of a tombstone. */
    static RecordReader ofLines(DataLimits limits) {
        return new RecordReader(limits, false, true);
    }

    /** Reads the record at the scanner's position. The result is in {@code into}, unless faults were reported. */
    void read(JsonScanner json, byte[] body, RecordFields into, RecordLocation location, RecordErrors errors) {
        into.clear();
        if (json.peek() != '{') {
            json.value();
            errors.add(Fault.INVALID_RECORD, location.pointer(""), "A record must be an object.");
            return;
        }
        json.expect('{');
        if (json.take('}')) {
            into.lacksValue = true;
            return;
        }
        int seen = 0;
        int notNull = 0;
        boolean isTombstone = false;
        do {
            json.name();
            int member = recordMember(json);
            if (member == 0) {
                reportUnknownField(json, location, (withTopics ? "topic, " : "") + RECORD_MEMBERS, errors);
                json.value();
                continue;
            }
            if ((seen & member) != 0 && member != IGNORED) {
                reportDuplicateField(json, location, errors);
            }
            seen |= member;
            notNull |= json.peek() == 'n' ? 0 : member;
            if (member == TOMBSTONE) {
                isTombstone = tombstone(json, location, errors);
            } else {
                member(json, body, member, into, location, errors);
            }
        } while (json.more('}'));
        boolean hasValue = (notNull & (VALUE | VALUE_BASE64)) != 0;
        if (isTombstone && hasValue) {
            errors.add(Fault.INVALID_RECORD, location.pointer("/tombstone"), "A tombstone cannot have a value.");
        } else if (isTombstone) {
            // with an original, a part without bytes or form would be that of the original
            into.valueInput.form = PartInput.Form.JSON;
        } else if ((notNull & TOMBSTONE) != 0) {
            into.lacksValue = !hasValue;
        } else {
            boolean isOfDump = readsDumps && (notNull & (TOPIC | OFFSET)) == (TOPIC | OFFSET);
            into.lacksValue = !hasValue && (seen & VALUE) == 0 && !isOfDump;
        }
        checkExclusive(seen, KEY | KEY_BASE64, "key and keyBase64", location, errors);
        checkExclusive(seen, VALUE | VALUE_BASE64, "value and valueBase64", location, errors);
        checkExclusive(seen, DELAY_MS | DELIVER_AT, "delayMs and deliverAt", location, errors);
        checkExclusive(seen, TIMESTAMP | TIMESTAMP_MS, "timestamp and timestampMs", location, errors);
    }

    private static boolean tombstone(JsonScanner json, RecordLocation location, RecordErrors errors) {
        int first = json.peek();
        json.value();
        if (first != 't' && first != 'f' && first != 'n') {
            errors.add(Fault.INVALID_RECORD, location.pointer("/tombstone"), "The value must be true or false.");
        }
        return first == 't';
    }

    private void member(
            JsonScanner json,
            byte[] body,
            int member,
            RecordFields into,
            RecordLocation location,
            RecordErrors errors) {
        switch (member) {
            case KEY -> into.key = content(json, body, into.keyInput);
            case VALUE -> into.value = content(json, body, into.valueInput);
            case KEY_SCHEMA_ID -> into.keyInput.schemaId = schemaId(json, body, location, "/keySchemaId", errors);
            case VALUE_SCHEMA_ID -> into.valueInput.schemaId = schemaId(json, body, location, "/valueSchemaId", errors);
            case KEY_MESSAGE -> into.keyInput.message = message(json, location, "/keyMessage", errors);
            case VALUE_MESSAGE -> into.valueInput.message = message(json, location, "/valueMessage", errors);
            case IGNORED -> json.value();
            case TOPIC -> {
                String topic = topic(json, location, errors);
                if (withTopics) {
                    into.topic = topic;
                }
            }
            case OFFSET -> {
                long _ = number(json, body, location, "/offset", Fault.INVALID_RECORD, errors);
            }
            case KEY_BASE64 -> into.key = base64(json, location, "/keyBase64", errors);
            case VALUE_BASE64 -> into.value = base64(json, location, "/valueBase64", errors);
            case TIMESTAMP -> into.timestampMs = timestamp(json, location, "/timestamp", errors);
            case DELIVER_AT -> into.deliverAtMs = timestamp(json, location, "/deliverAt", errors);
            case DELAY_MS -> {
                long ms = number(json, body, location, "/delayMs", Fault.INVALID_RECORD, errors);
                if (ms != ABSENT && ms < 0) {
                    errors.add(Fault.INVALID_RECORD, location.pointer("/delayMs"), "A delay must not be negative.");
                }
                into.delayMs = Math.max(-1, ms);
            }
            case TIMESTAMP_MS -> {
                long ms = number(json, body, location, "/timestampMs", Fault.INVALID_TIMESTAMP, errors);
                into.timestampMs = checkedTime(ms, location, "/timestampMs", errors);
            }
            case PARTITION -> {
                long number = number(json, body, location, "/partition", Fault.INVALID_PARTITION, errors);
                if (number == ABSENT) {
                    return;
                }
                if (number < 0 || number > Integer.MAX_VALUE) {
                    errors.add(
                            Fault.INVALID_PARTITION, location.pointer("/partition"), "The partition does not exist.");
                } else {
                    into.partition = (int) number;
                }
            }
            default -> headers(json, body, into, location, errors);
        }
    }

    private static String topic(JsonScanner json, RecordLocation location, RecordErrors errors) {
        if (json.peek() == '"') {
            json.string();
            return JsonText.string(json.text());
        }
        json.value();
        errors.add(Fault.INVALID_RECORD, location.pointer("/topic"), "The topic must be a string.");
        return "";
    }

    private static int recordMember(JsonScanner json) {
        int member = usedMember(json);
        return member == 0 && MEMBERS_OF_READS.stream().anyMatch(json::tokenIs) ? IGNORED : member;
    }

    private static int usedMember(JsonScanner json) {
        return switch (json.tokenLength()) {
            case 3 -> json.tokenIs("key") ? KEY : 0;
            case 5 -> json.tokenIs("value") ? VALUE : json.tokenIs("topic") ? TOPIC : 0;
            case 6 -> json.tokenIs("offset") ? OFFSET : 0;
            case 7 -> json.tokenIs("headers") ? HEADERS : json.tokenIs("delayMs") ? DELAY_MS : 0;
            case 9 ->
                json.tokenIs("partition")
                        ? PARTITION
                        : json.tokenIs("keyBase64")
                                ? KEY_BASE64
                                : json.tokenIs("timestamp")
                                        ? TIMESTAMP
                                        : json.tokenIs("deliverAt")
                                                ? DELIVER_AT
                                                : json.tokenIs("tombstone") ? TOMBSTONE : 0;
            case 11 ->
                json.tokenIs("valueBase64")
                        ? VALUE_BASE64
                        : json.tokenIs("timestampMs") ? TIMESTAMP_MS : json.tokenIs("keySchemaId") ? KEY_SCHEMA_ID : 0;
            case 10 -> json.tokenIs("keyMessage") ? KEY_MESSAGE : 0;
            case 12 -> json.tokenIs("valueMessage") ? VALUE_MESSAGE : 0;
            case 13 -> json.tokenIs("valueSchemaId") ? VALUE_SCHEMA_ID : 0;
            default -> 0;
        };
    }

    static @Nullable ByteBuffer content(JsonScanner json, byte[] body, PartInput input) {
        input.form = json.peek() == '"' ? PartInput.Form.STRING : PartInput.Form.JSON;
        input.isPosted = true;
        return anyValue(json, body);
    }

    private static int schemaId(
            JsonScanner json, byte[] body, RecordLocation location, String member, RecordErrors errors) {
        long id = number(json, body, location, member, Fault.INVALID_RECORD, errors);
        if (id >= 0 && id <= Integer.MAX_VALUE) {
            return (int) id;
        }
        if (id != ABSENT) {
            errors.add(Fault.INVALID_RECORD, location.pointer(member), "A schema id must be 0 to 2147483647.");
        }
        return RecordEncoder.DEFAULT_SCHEMA;
    }

    private static @Nullable String message(
            JsonScanner json, RecordLocation location, String member, RecordErrors errors) {
        int first = json.peek();
        if (first == '"') {
            json.string();
            if (json.tokenLength() > 0 && json.tokenLength() <= MAX_MESSAGE) {
                return JsonText.string(json.text());
            }
        } else {
            json.value();
        }
        if (first != 'n') {
            errors.add(
                    Fault.INVALID_RECORD,
                    location.pointer(member),
                    "The name must be a string of 1 to " + MAX_MESSAGE + " characters.");
        }
        return null;
    }

    /** Reads any value: the text of a string, the bytes of other JSON, or null for {@code null}. */
    static @Nullable ByteBuffer anyValue(JsonScanner json, byte[] body) {
        int first = json.peek();
        if (first == '"') {
            json.string();
            return json.text();
        }
        json.verbatimValue();
        return first == 'n' ? null : ByteBuffer.wrap(body, json.tokenStart(), json.tokenLength());
    }

    static @Nullable ByteBuffer base64(JsonScanner json, RecordLocation location, String member, RecordErrors errors) {
        int first = json.peek();
        if (first == '"') {
            json.string();
            try {
                return Base64.getDecoder().decode(json.text());
            } catch (IllegalArgumentException notBase64) {
                errors.add(Fault.INVALID_RECORD, location.pointer(member), "The text is not valid base64.");
                return null;
            }
        }
        json.value();
        if (first != 'n') {
            errors.add(Fault.INVALID_RECORD, location.pointer(member), "The base64 value must be a string.");
        }
        return null;
    }

    /** Reads a whole number. Returns {@link #ABSENT} for null, and for anything else after reporting a fault. */
    private static long number(
            JsonScanner json, byte[] body, RecordLocation location, String member, Fault fault, RecordErrors errors) {
        json.value();
        if (body[json.tokenStart()] == 'n') {
            return ABSENT;
        }
        if (!JsonText.isWholeNumber(body, json.tokenStart(), json.tokenEnd())) {
            errors.add(fault, location.pointer(member), "The value must be a whole number.");
            return ABSENT;
        }
        return JsonText.wholeNumber(body, json.tokenStart(), json.tokenEnd());
    }

    private static long checkedTime(long ms, RecordLocation location, String member, RecordErrors errors) {
        if (ms == ABSENT) {
            return -1;
        }
        if (ms < 0 || ms > MAX_TIMESTAMP_MS) {
            errors.add(
                    Fault.INVALID_TIMESTAMP, location.pointer(member), "The time must be in the years 1970 to 9999.");
            return -1;
        }
        return ms;
    }

    private static long timestamp(JsonScanner json, RecordLocation location, String member, RecordErrors errors) {
        int first = json.peek();
        if (first != '"') {
            json.value();
            if (first != 'n') {
                errors.add(
                        Fault.INVALID_TIMESTAMP,
                        location.pointer(member),
                        "The time must be a string in RFC 3339 format; use "
                                + (member.equals("/timestamp") ? "timestampMs" : "delayMs") + " for a number.");
            }
            return -1;
        }
        json.string();
        try {
            long ms = Instant.parse(JsonText.string(json.text())).toEpochMilli();
            return checkedTime(ms, location, member, errors);
        } catch (DateTimeException | ArithmeticException notTime) {
            errors.add(
                    Fault.INVALID_TIMESTAMP,
                    location.pointer(member),
                    "The time must be in RFC 3339 format, for example 2026-01-01T00:00:00Z.");
            return -1;
        }
    }

    private void headers(
            JsonScanner json, byte[] body, RecordFields into, RecordLocation location, RecordErrors errors) {
        int first = json.peek();
        if (first != '[') {
            json.value();
            if (first != 'n') {
                errors.add(Fault.INVALID_RECORD, location.pointer("/headers"), "Headers must be an array.");
            }
            return;
        }
        json.expect('[');
        if (json.take(']')) {
            into.setHeaders(List.of());
            return;
        }
        int index = 0;
        do {
            header(json, body, into, location.header(index), errors);
            index++;
        } while (json.more(']'));
        if (index > limits.maxHeadersPerRecord() || into.headerBytes() > limits.maxHeaderBytesPerRecord()) {
            errors.add(
                    Fault.INVALID_RECORD,
                    location.pointer("/headers"),
                    "A record may have at most " + limits.maxHeadersPerRecord() + " headers with a total of "
                            + limits.maxHeaderBytesPerRecord() + " bytes.");
        }
    }

    private void header(
            JsonScanner json, byte[] body, RecordFields into, RecordLocation location, RecordErrors errors) {
        if (json.peek() != '{') {
            json.value();
            errors.add(Fault.INVALID_RECORD, location.pointer(""), "A header must be an object.");
            return;
        }
        json.expect('{');
        String name = null;
        ByteBuffer value = null;
        int seen = 0;
        if (!json.take('}')) {
            do {
                json.name();
                int member = json.tokenIs("name")
                        ? NAME
                        : json.tokenIs("value") ? VALUE : json.tokenIs("valueBase64") ? VALUE_BASE64 : 0;
                if ((seen & member) != 0) {
                    reportDuplicateField(json, location, errors);
                }
                seen |= member;
                if (member == NAME && json.peek() == '"') {
                    json.string();
                    name = JsonText.string(json.text());
                } else if (member == VALUE) {
                    value = anyValue(json, body);
                } else if (member == VALUE_BASE64) {
                    value = base64(json, location, "/valueBase64", errors);
                } else {
                    if (member == 0) {
                        reportUnknownField(json, location, "name, value, valueBase64", errors);
                    }
                    json.value();
                }
            } while (json.more('}'));
        }
        checkExclusive(seen, VALUE | VALUE_BASE64, "value and valueBase64", location, errors);
        if (name == null) {
            errors.add(
                    Fault.INVALID_RECORD,
                    location.pointer("/name"),
                    "A header must have a name, which must be a string.");
        } else if (into.headers().size() <= limits.maxHeadersPerRecord()) {
            into.header(name, value);
        }
    }

    private static void reportUnknownField(
            JsonScanner json, RecordLocation location, String known, RecordErrors errors) {
        errors.add(
                Fault.INVALID_RECORD,
                location.pointer("/" + RecordLocation.escaped(JsonText.string(json.text()))),
                "Unknown field; valid fields are " + known + ".");
    }

    private static void reportDuplicateField(JsonScanner json, RecordLocation location, RecordErrors errors) {
        errors.add(
                Fault.INVALID_RECORD,
                location.pointer("/" + RecordLocation.escaped(JsonText.string(json.text()))),
                "The field is repeated.");
    }

    private static void checkExclusive(
            int seen, int members, String names, RecordLocation location, RecordErrors errors) {
        if ((seen & members) == members) {
            errors.add(Fault.INVALID_RECORD, location.pointer(""), "Only one of " + names + " may be given.");
        }
    }
}
