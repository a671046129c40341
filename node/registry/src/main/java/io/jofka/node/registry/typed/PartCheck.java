package io.jofka.node.registry.typed;

import io.jofka.api.batch.RecordView;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the keys or the values of one request. Throws {@link InvalidValue}, or a problem if the metadata may be too old to
 * decide. Not thread-safe.
 */
final class PartCheck {
    private static final byte[] KEY_HEADER = RecordPart.KEY.idHeader().getBytes(StandardCharsets.UTF_8);
    private static final byte[] VALUE_HEADER = RecordPart.VALUE.idHeader().getBytes(StandardCharsets.UTF_8);

    final TopicRule rule;
    /** Whether a schema was not found in the registry or in the subject. */
    boolean hasMissed;

    private final SchemaLookup lookup;
    private final BooleanSupplier catchUp;
    private final boolean isKey;
    private final boolean isFull;
    private final WireFormat wire = new WireFormat();
    private SchemaLookup.Subjects subjects;

    /** The last schema that the topic accepts for all its record names. The next record almost always has it too. */
    private @Nullable TopicSchema previous;

    /** @param catchUp waits at most once, however often it is called */
    PartCheck(SchemaLookup lookup, TopicRule rule, BooleanSupplier catchUp) {
        this.lookup = lookup;
        this.rule = rule;
        this.catchUp = catchUp;
        this.isKey = rule.part() == RecordPart.KEY;
        this.isFull = rule.isFullValidation();
        this.subjects = lookup.subjects(rule);
    }

    void check(RecordView record) {
        int length = isKey ? record.keyLength() : record.valueLength();
        if (length < 0) {
            return;
        }
        ByteBuffer data = record.data();
        int start = isKey ? record.keyStart() : record.valueStart();
        int header = record.findHeader(isKey ? KEY_HEADER : VALUE_HEADER);
        if (header < 0 && !isFull && previous != null && WireFormat.startsWithId(data, start, length, previous.id)) {
            return;
        }
        if (header < 0 ? !wire.readPrefix(data, start, length) : !wire.readHeader(data, record.headerStart(), header)) {
            throw noId(header >= 0);
        }
        checkData(data, start, length, isFull);
    }

    /** @param isEncodedHere whether only the subject needs a check */
    void check(ByteBuffer data, @Nullable ByteBuffer idHeader, boolean isEncodedHere) {
        if (!wire.read(data, idHeader)) {
            throw noId(idHeader != null);
        }
        checkData(data, data.position(), data.remaining(), isFull && !isEncodedHere);
    }

    private void checkData(ByteBuffer data, int start, int length, boolean decodes) {
        TopicSchema schema = previous;
        if (schema == null || wire.isGuid || wire.low != schema.id) {
            schema = subjects.find(wire);
            if (schema != null && schema.isAllLive) {
                previous = schema;
            } else {
                schema = requireInSubject(data, start, length);
            }
        }
        if (decodes) {
            wire.load(data, start, length, schema.type);
            schema.parsed().check(wire.array, wire.from, wire.to);
        }
    }

    /** The schema with this id, whichever subjects have it. */
    TopicSchema schema(ByteBuffer id) {
        if (!wire.readHeader(id, id.position(), id.remaining())) {
            throw noId(true);
        }
        return requireSchema();
    }

    private TopicSchema requireSchema() {
        TopicSchema schema = subjects.find(wire);
        return schema == null ? findAfterCatchUp() : schema;
    }

    private TopicSchema findAfterCatchUp() {
        hasMissed = true;
        if (!catchUp.getAsBoolean()) {
            throw SchemaLookup.metadataBehind("schema " + wire.idText());
        }
        subjects = lookup.subjects(rule);
        TopicSchema schema = subjects.find(wire);
        if (schema == null) {
            throw new InvalidValue("Schema " + wire.idText() + " does not exist.");
        }
        return schema;
    }

    private TopicSchema requireInSubject(ByteBuffer data, int start, int length) {
        TopicSchema schema = requireSchema();
        String subject = rule.subject();
        if (!rule.hasOneSubject()) {
            wire.load(data, start, length, schema.type);
            subject += schema.parsed()
                    .recordName(wire.array, wire.from, wire.to)
                    .orElseThrow(() -> new InvalidValue("The data has no record name in schema " + wire.idText()
                            + ", but schema.subjects is " + rule.strategy() + "."));
        }
        if (!schema.isLiveIn(subject) && !findAfterCatchUp().isLiveIn(subject)) {
            throw new InvalidValue("Schema " + wire.idText()
                    + (schema.belongsToTopic && !schema.isLive ? " was deleted from" : " is not a version of")
                    + " subject '"
                    + subject + "'.");
        }
        return schema;
    }

    private InvalidValue noId(boolean hasHeader) {
        return new InvalidValue(
                hasHeader
                        ? "The header " + rule.part().idHeader()
                                + " must be byte 0 and a four-byte id, or byte 1 and a GUID."
                        : "The " + rule.part().text()
                                + " has no schema id. Use a schema registry serializer, or post it as JSON.");
    }
}
