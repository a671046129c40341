package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.records.idempotency.KeyEntry;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordEncoder;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.SchemaChoices;
import io.jofka.node.rest.data.schema.TopicSchemas;
import io.jofka.node.rest.data.schema.VersionPin;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the records of one request with the schemas of their topics. The bytes that encoding adds count against the node's
 * memory until {@link #close}. Used by the thread of the request.
 */
public final class RequestEncoding implements AutoCloseable {
    /** Slow readers share the limit, and must not stop requests that grow only by their schema ids. */
    private static final int ALWAYS_ADMITTED_BYTES = 64 << 10;

    private final DataContext context;
    private final TopicSchemas schemas;
    private final boolean coerce;
    private final Map<RecordPart, VersionPin> pins;
    private final boolean usesSubjects;
    private @Nullable OriginalRecord original;
    private SchemaChoices choices;
    private long addedBytes;
    private boolean hasRejected;

    public RequestEncoding(DataContext context) {
        this(context, Parameters.NONE);
    }

    /** For requests whose only parameter about schemas is {@code encode}. */
    public RequestEncoding(DataContext context, Parameters params) {
        this(context, context.schemas(), false, Map.of(), usesSubjects(params));
    }

    private static boolean usesSubjects(Parameters params) {
        return params.flag("encode").orElse(true);
    }

    /** For records that are encoded already. */
    static RequestEncoding none(DataContext context) {
        return new RequestEncoding(context, TopicSchemas.NONE, false, Map.of(), false);
    }

    /** With the parameters of a produce request. Throws a problem if they name a version for a part without a schema. */
    static RequestEncoding of(DataContext context, Parameters params, TopicTarget target) {
        boolean coerce = params.flag("coerce").orElse(false);
        boolean usesSubjects = usesSubjects(params);
        if (!params.has("keyVersion") && !params.has("valueVersion")) {
            return new RequestEncoding(context, context.schemas(), coerce, Map.of(), usesSubjects);
        }
        Map<RecordPart, VersionPin> pins = new EnumMap<>(RecordPart.class);
        for (RecordPart part : RecordPart.values()) {
            String name = part.text() + "Version";
            String config = "schema." + part.text();
            params.text(name).ifPresent(text -> pins.put(part, VersionPin.ofParameter(name, text)));
            if (!pins.getOrDefault(part, VersionPin.AUTO).isAuto()
                    && target.topic()
                            .configs()
                            .getOrDefault(config, "off")
                            .strip()
                            .equals("off")
                    && !(usesSubjects && hasSubject(context.schemas(), target, part))) {
                throw ProblemException.parameter(
                        name, "'" + name + "' needs a typed topic, but " + config + " is off.");
            }
        }
        return new RequestEncoding(context, context.schemas(), coerce, pins, usesSubjects);
    }

    private static boolean hasSubject(TopicSchemas schemas, TopicTarget target, RecordPart part) {
        String topic = target.topic().name();
        return schemas.hasSubject(topic, part) || (schemas.catchUp() && schemas.hasSubject(topic, part));
    }

    private RequestEncoding(
            DataContext context,
            TopicSchemas schemas,
            boolean coerce,
            Map<RecordPart, VersionPin> pins,
            boolean usesSubjects) {
        this.pins = pins;
        this.usesSubjects = usesSubjects;
        this.choices = new SchemaChoices(pins, usesSubjects);
        this.context = context;
        this.schemas = schemas;
        this.coerce = coerce;
    }

    /** Makes all records edits of this one. */
    Optional<OriginalRecord> original() {
        return Optional.ofNullable(original);
    }

    void setOriginal(OriginalRecord record) {
        original = record;
    }

    /** Learns of a subject that was just registered at another node. Too slow for frequent requests. */
    void catchUp() {
        var _ = usesSubjects && choices.catchUp(schemas::catchUp);
    }

    public ForTopic of(TopicTarget target) {
        return new ForTopic(target, true);
    }

    /** For one batch of a stream, which limits its memory itself and follows changes of the schemas. */
    ForTopic ofNextBatch(TopicTarget target) {
        choices = new SchemaChoices(pins, usesSubjects);
        return new ForTopic(target, false);
    }

    /** See {@link SchemaChoices#text}. */
    public String choices() {
        return choices.text();
    }

    /** See {@link SchemaChoices#olderSchema}. */
    OptionalInt olderSchema() {
        return choices.olderSchema();
    }

    /** From now on, encodes as the first request with this idempotency key did. */
    public void reuseSchemasOf(KeyEntry first) {
        close();
        choices = SchemaChoices.ofRetry(first.schemas());
    }

    /** Whether a record was rejected that may have fitted the schemas of an earlier time. */
    boolean hasRejected() {
        return hasRejected;
    }

    /** Reads a request that may repeat one from before a change of the schemas. */
    public <T> T readKeyed(Supplier<Optional<KeyEntry>> firstRequest, Supplier<T> read) {
        try {
            return read.get();
        } catch (ProblemException invalid) {
            Optional<KeyEntry> first = hasRejected ? firstRequest.get() : Optional.empty();
            reuseSchemasOf(first.orElseThrow(() -> invalid));
        }
        try {
            return read.get();
        } catch (ProblemException again) {
            throw again.problem().fault() != Fault.INVALID_RECORD
                    ? again
                    : new ProblemException(
                            Fault.KEY_REUSED,
                            "This idempotency key was used for another request, or with a schema that no longer exists. "
                                    + again.problem().detail());
        }
    }

    /** Counts bytes that encoding has added, or throws a problem. */
    public void charge(int bytes) {
        int limit = context.limits().maxBodyBytes();
        if (addedBytes + bytes > limit) {
            hasRejected = true;
            throw new ProblemException(
                    Fault.BODY_TOO_LARGE,
                    "Encoding adds more than the limit of " + limit
                            + " bytes to the records. Send fewer in one request.");
        }
        if (addedBytes + bytes < ALWAYS_ADMITTED_BYTES) {
            context.admission().expansion().forceAcquire(bytes);
        } else {
            context.admission().expansion().acquire(bytes);
        }
        addedBytes += bytes;
    }

    @Override
    public void close() {
        if (addedBytes > 0) {
            context.admission().expansion().release(addedBytes);
            addedBytes = 0;
        }
    }

    /** Creates no encoder for a topic without schemas. */
    public final class ForTopic implements RecordEncoding {
        private final TopicTarget target;
        private final boolean isCharged;
        private final boolean mayBeTyped;
        private final Map<RecordPart, RecordEncoder> encoders = new EnumMap<>(RecordPart.class);

        private ForTopic(TopicTarget target, boolean isCharged) {
            this.target = target;
            this.isCharged = isCharged;
            this.mayBeTyped = choices.isRetry()
                    || (usesSubjects && schemas.hasSubject(target.topic().name()))
                    || schemas.isTyped(target.topic().name());
        }

        /** See {@link RecordEncoder#hasChangedSince}. */
        boolean hasChangedSince(RecordPart part, long index) {
            return encoders.getOrDefault(part, RecordEncoder.NONE).hasChangedSince(index);
        }

        RecordEncoder encoder(RecordPart part) {
            RecordEncoder known = encoders.get(part);
            if (known == null) {
                CallerAccess caller = CallerAccess.current();
                known = schemas.encoder(
                        target.topic().name(),
                        part,
                        name -> caller.isVisible(AclOperation.DESCRIBE, ResourceType.TOPIC, name),
                        choices);
                encoders.put(part, known);
            }
            return known;
        }

        @Override
        public boolean hasTypedValues() {
            return mayBeTyped && encoder(RecordPart.VALUE).isTyped();
        }

        @Override
        public boolean apply(RecordFields record, RecordLocation location, RecordErrors errors) {
            if (original != null) {
                original.applyTo(record, target, this::encoder, pins.keySet());
            }
            int before = errors.count();
            if (mayBeTyped || record.keyInput.namesSchema() || record.valueInput.namesSchema()) {
                record.key = encodeOrReport(record.key, record.keyInput, record, location, errors);
                record.value = encodeOrReport(record.value, record.valueInput, record, location, errors);
            }
            record.keepType(record.valueInput, context.limits().maxJsonDepth());
            record.keepType(record.keyInput, context.limits().maxJsonDepth());
            return errors.count() == before;
        }

        private @Nullable ByteBuffer encodeOrReport(
                @Nullable ByteBuffer given,
                PartInput input,
                RecordFields record,
                RecordLocation location,
                RecordErrors errors) {
            try {
                return given == null ? null : encode(given, input, record);
            } catch (InvalidValue invalid) {
                hasRejected |= mayBeTyped || schemas.isUsed();
                input.report(invalid, location, errors);
                return given;
            }
        }

        private ByteBuffer encode(ByteBuffer given, PartInput input, RecordFields record) {
            RecordEncoder encoder = encoder(input.part);
            if (!encoder.isTyped() && !input.namesSchema()) {
                return given;
            }
            ByteBuffer idHeader = input.part.idIn(record.headers());
            if (input.form == PartInput.Form.BYTES || input.isEncodedText(given)) {
                if (input.namesSchema()) {
                    String member = input.part.text();
                    throw new InvalidValue(
                            "Bytes are stored as they are; omit " + member + "SchemaId and " + member + "Message.");
                }
                encoder.check(given, idHeader);
                input.form = PartInput.Form.BYTES;
                return given;
            }
            ByteBuffer json = input.json(given);
            RecordEncoder.Encoded encoded =
                    encoder.encode(json, input.schemaId, input.message, coerce || input.hasCells(), idHeader);
            if (encoded.idHeader() != null) {
                record.replaceHeader(input.part.idHeader(), encoded.idHeader());
            }
            if (isCharged && encoded.data().remaining() > json.remaining()) {
                charge(encoded.data().remaining() - json.remaining());
            }
            input.form = PartInput.Form.BYTES;
            return encoded.data();
        }
    }
}
