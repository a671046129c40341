package io.jofka.node.registry.typed;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.json.JsonText;
import io.jofka.node.common.DeadLetterOrigin;
import io.jofka.node.registry.catalog.SchemaCatalog.Version;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.VersionPin;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decodes for one reader. What it remembers of topics and rights lasts until the metadata changes. Not thread-safe. */
final class PlainJsonDecoder implements RecordDecoder {

    private static final int MAX_RIGHTS = 256;

    private final SchemaLookup lookup;
    private final Predicate<String> mayDescribe;
    private final WireFormat wire = new WireFormat();
    private final Map<RecordPart, SchemaLookup.Subjects> recent = new EnumMap<>(RecordPart.class);
    private final Map<TopicSchema, Boolean> rights = new HashMap<>();
    /** A reader has the same class for all its keys, and for all its values. */
    private final Map<Written, ClassProjection> readings = new HashMap<>();

    private final Map<Written, VersionProjection> projections = new HashMap<>();
    private final Map<String, FieldRules> untyped = new HashMap<>();

    private record Written(TopicSchema schema, String recordName) {}

    private Optional<Boolean> isExact = Optional.empty();
    private long index = -1;
    private boolean hasSkippedId;
    private Optional<String> message = Optional.empty();

    PlainJsonDecoder(SchemaLookup lookup, Predicate<String> mayDescribe) {
        this.lookup = lookup;
        this.mayDescribe = mayDescribe;
    }

    @Override
    public int decode(String topic, RecordPart part, LogRecord record, boolean anyId, JsonView view, JsonOut out) {
        ByteBuffer data = part == RecordPart.KEY ? record.key() : record.value();
        hasSkippedId = false;
        if (data == null || !wire.read(data, part.idIn(record.headers()))) {
            return data != null && part == RecordPart.VALUE && view.reader().isKnown()
                    ? decodePlain(topic, data, record.headers(), view, out)
                    : NO_SCHEMA;
        }
        int length = out.length();
        boolean hasSizeOfLong = data.remaining() == Long.BYTES && part.idIn(record.headers()) == null;
        boolean mayBeNumber = part == RecordPart.KEY && data.remaining() == Long.BYTES;
        boolean isGuess = mayBeNumber;
        hasSkippedId = !mayBeNumber && (wire.isGuid ? part.idIn(record.headers()) != null : wire.low > 0);
        try {
            SchemaLookup.Subjects subjects = subjects(topic, part);
            boolean isExpected = (anyId || subjects.rule.isTyped()) && !mayBeNumber;
            TopicSchema schema =
                    subjects.revision == 0 && !isExpected ? null : find(subjects, record, anyId, mayBeNumber);
            if (schema == null && isExpected) {
                throw new InvalidValue("Schema " + wire.idText() + " is unknown.");
            } else if (schema == null || (hasSizeOfLong && !schema.belongsToTopic && !anyId && !isExpected)) {
                return NO_SCHEMA;
            }
            // bytes that do not fit a foreign schema may only look like an id
            isGuess = mayBeNumber
                    ? !(schema.belongsToTopic && subjects.rule.isTyped())
                    : !(schema.belongsToTopic || isExpected);
            return write(schema, data, part == RecordPart.KEY ? view.as(VersionPin.AUTO) : view, out);
        } catch (InvalidValue invalid) {
            out.length(length);
            if (isGuess) {
                return NO_SCHEMA;
            }
            throw invalid;
        } finally {
            wire.release();
        }
    }

    @Override
    public boolean hasSkippedId() {
        return hasSkippedId;
    }

    /** Completes JSON from before its topic, or the original topic of a dead letter, became typed. */
    private int decodePlain(String topic, ByteBuffer data, List<RecordHeader> headers, JsonView view, JsonOut out) {
        String origin =
                DeadLetterOrigin.of(headers).map(DeadLetterOrigin::topic).orElse(topic);
        TopicRule rule = subjects(origin, RecordPart.VALUE).rule;
        byte[] json = new byte[data.remaining()];
        data.get(data.position(), json);
        List<Version> versions =
                rule.isTyped() && rule.hasOneSubject() ? lookup.catalog.versions(rule.subject()) : List.of();
        if (versions.isEmpty() || !JsonText.isJson(json, 0, json.length, ParsedSchema.MAX_DEPTH)) {
            return NO_SCHEMA;
        } else if (!mayDescribe.test(origin)) {
            throw new InvalidValue("Its defaults require the right to describe subject '" + rule.subject() + "'.");
        }
        ByteBuffer completed = untyped.computeIfAbsent(
                        origin,
                        _ -> ClassProjection.forUntyped(
                                versions.stream()
                                        .flatMap(version -> lookup.catalog.parsed(version.id()).stream())
                                        .toList(),
                                view.reader()))
                .apply(ByteBuffer.wrap(json));
        out.raw(completed.array(), completed.position(), completed.limit());
        isExact = Optional.empty();
        return versions.getFirst().id();
    }

    private SchemaLookup.Subjects subjects(String topic, RecordPart part) {
        long now = lookup.images.current().index();
        if (now != index || Math.max(rights.size(), readings.size()) > MAX_RIGHTS) {
            index = now;
            recent.clear();
            rights.clear();
            readings.clear();
            projections.clear();
            untyped.clear();
        }
        SchemaLookup.Subjects known = recent.get(part);
        if (known == null || !known.rule.topic().equals(topic)) {
            known = lookup.subjects(lookup.rule(topic, part));
            recent.put(part, known);
        }
        return known;
    }

    private @Nullable TopicSchema find(
            SchemaLookup.Subjects subjects, LogRecord record, boolean anyId, boolean mayBeNumber) {
        TopicSchema schema = subjects.find(wire);
        if (schema != null && (schema.belongsToTopic || anyId)) {
            return schema;
        }
        Optional<TopicSchema> original = DeadLetterOrigin.of(record.headers())
                .map(origin -> lookup.subjects(lookup.rule(origin.topic(), subjects.rule.part()))
                        .find(wire))
                .filter(found -> found.belongsToTopic);
        if (original.isPresent()) {
            return original.get();
        }
        boolean isLikely = subjects.rule.isTyped()
                || subjects.newest.isPresent()
                || (!mayBeNumber && (anyId || !subjects.isUnused));
        return subjects.isUnused && mayBeNumber ? null : subjects.search(wire, schema, isLikely);
    }

    /** Returns the id of the schema that describes the JSON. */
    private int write(TopicSchema schema, ByteBuffer data, JsonView view, JsonOut out) {
        if (!rights.computeIfAbsent(schema, one -> lookup.catalog.mayRead(one.id, mayDescribe))) {
            throw InvalidValue.forbidden(
                    "Decoding with schema " + schema.id + " requires the right to describe one of its subjects.");
        }
        ParsedSchema parsed = schema.parsed();
        wire.load(data, data.position(), data.remaining(), schema.type);
        isExact = Optional.empty();
        if (!view.version().isAuto()) {
            return writeAsVersion(schema, view, out);
        } else if (view.reader().isKnown()) {
            String name = schema.type == SchemaType.JSON
                    ? ""
                    : parsed.recordName(wire.array, wire.from, wire.to).orElse("");
            ClassProjection reading = readings.computeIfAbsent(
                    new Written(schema, name),
                    _ -> new ClassProjection(lookup.catalog, schema, name, view.reader(), mayDescribe));
            reading.write(wire, view, out);
            isExact = Optional.of(reading.isExact());
        } else {
            parsed.toJson(wire.array, wire.from, wire.to, view, out);
        }
        message = schema.type == SchemaType.PROTOBUF && wire.to > wire.from && wire.array[wire.from] != 0
                ? parsed.recordName(wire.array, wire.from, wire.to)
                        .filter(name -> !name.equals(parsed.recordNames().getFirst()))
                : Optional.empty();
        return schema.id;
    }

    private int writeAsVersion(TopicSchema schema, JsonView view, JsonOut out) {
        String name = schema.parsed().recordName(wire.array, wire.from, wire.to).orElse("");
        VersionProjection reading = projections.computeIfAbsent(new Written(schema, name), _ -> {
            VersionProjection found = VersionProjection.of(lookup.catalog, schema, name, view.version());
            if (!lookup.catalog.mayRead(found.id(), mayDescribe)) {
                throw new InvalidValue("readerVersion requires the right to describe the subject.");
            }
            return found;
        });
        reading.write(schema.parsed(), wire, view, out);
        message = Optional.of(name)
                .filter(_ -> schema.type == SchemaType.PROTOBUF
                        && !name.equals(reading.reader().recordNames().getFirst()));
        return reading.id();
    }

    @Override
    public Optional<Boolean> isExactFit() {
        return isExact;
    }

    @Override
    public Optional<String> message() {
        return message;
    }
}
