package io.jofka.node.records.produce;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.DeadLetterOrigin;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.read.RecordLookup;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.Columns;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordEncoder;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The stored record that a request sends again after an edit. The new record keeps its format, schema, message, key bytes,
 * headers and partition, unless the request changes them or the target does not accept them. Immutable.
 */
public final class OriginalRecord {
    private static final Pattern ADDRESS = Pattern.compile("(?:([^:]+):)?(\\d{1,9}):(\\d{1,18})");

    private record Decoded(
            ByteBuffer json, int schemaId, @Nullable String message) {}

    private final String topic;
    private final UUID topicId;
    private final Consumer<CopiedRecord> onSent;
    private final int partition;
    private final LogRecord record;
    private final int maxJsonDepth;
    private final Map<RecordPart, Decoded> decoded = new EnumMap<>(RecordPart.class);

    private OriginalRecord(
            DataContext context, TopicImage source, int partition, LogRecord record, Consumer<CopiedRecord> onSent) {
        this.topic = source.name();
        this.topicId = source.id();
        this.onSent = onSent;
        this.partition = partition;
        this.record = record;
        this.maxJsonDepth = context.limits().maxJsonDepth();
        RecordDecoder decoder = context.schemas().decoder(RecordWriter.mayDescribe());
        for (RecordPart part : RecordPart.values()) {
            JsonOut json = new JsonOut(0);
            try {
                int id = decoder.decode(topic, part, record, false, JsonView.PLAIN, json);
                if (id != RecordDecoder.NO_SCHEMA) {
                    decoded.put(
                            part,
                            new Decoded(
                                    ByteBuffer.wrap(json.array(), 0, json.length()),
                                    id,
                                    decoder.message().orElse(null)));
                }
            } catch (InvalidValue undecodable) {
                // reads show its bytes, so there is no encoding to keep
            }
        }
    }

    /**
     * Reads the record at {@code [TOPIC:]PARTITION:OFFSET}, or throws a problem.
     *
     * @param onSent gets a dead letter once its edit is stored
     */
    static OriginalRecord read(
            RecordLookup records, MetadataImages images, String address, String target, Consumer<CopiedRecord> onSent) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            throw ProblemException.parameter(
                    "original", "'original' must be PARTITION:OFFSET or TOPIC:PARTITION:OFFSET.");
        }
        String topic = Objects.requireNonNullElse(parts.group(1), target);
        int partition = Integer.parseInt(parts.group(2));
        CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic);
        TopicImage source = TopicLookup.find(images, topic);
        LogRecord record = records.require(source, partition, Long.parseLong(parts.group(3)), "?original");
        return new OriginalRecord(records.context(), source, partition, record, onSent);
    }

    /** Call when the edit is stored, before the response, so that no later copy sends a dead letter again. May throw a problem. */
    public void markAsSent() {
        if (DeadLetterOrigin.of(record.headers())
                .filter(origin -> !origin.topic().equals(topic))
                .isPresent()) {
            onSent.accept(new CopiedRecord(new TopicPartition(topicId, partition), record, -1));
        }
    }

    public List<RecordHeader> headers() {
        return record.headers();
    }

    /** The fields of an edited value, unless the request names another schema or message. Text that stays text has none. */
    public Columns columns(RecordEncoder encoder, int schemaId, @Nullable String message) {
        Decoded before = decoded.get(RecordPart.VALUE);
        boolean namesId = schemaId != RecordEncoder.DEFAULT_SCHEMA;
        if (before == null) {
            return namesId || encoder.isRequired() ? encoder.columns(schemaId, message) : Columns.NONE;
        }
        return encoder.columns(
                namesId ? schemaId : before.schemaId(), namesId || message != null ? message : before.message());
    }

    /**
     * Completes a record before it is encoded.
     *
     * @param pinned the parts for which the request names a version
     */
    void applyTo(
            RecordFields edited,
            TopicTarget target,
            Function<RecordPart, RecordEncoder> encoders,
            Set<RecordPart> pinned) {
        edited.lacksValue = false;
        if (!edited.namesHeaders()) {
            edited.setHeaders(record.headers());
        }
        boolean keepsKey =
                keep(RecordPart.KEY, edited, encoders.apply(RecordPart.KEY), pinned.contains(RecordPart.KEY));
        var _ = keep(RecordPart.VALUE, edited, encoders.apply(RecordPart.VALUE), pinned.contains(RecordPart.VALUE));
        String name = target.topic().name();
        if (keepsKey && edited.partition < 0) {
            edited.partition = name.equals(topic)
                    ? partition
                    : DeadLetterOrigin.partitionIn(name, target.partitions(), record.headers());
        }
    }

    /** Returns whether the part is as it was. */
    private boolean keep(RecordPart part, RecordFields edited, RecordEncoder encoder, boolean isPinned) {
        ByteBuffer stored = part == RecordPart.KEY ? record.key() : record.value();
        Decoded before = decoded.get(part);
        PartInput input = edited.input(part);
        if (edited.data(part) == null && input.form == PartInput.Form.BYTES && stored != null) {
            edited.setData(
                    part, before == null ? stored.duplicate() : before.json().duplicate());
            input.form = before == null ? PartInput.Form.STRING : PartInput.Form.JSON;
        }
        ByteBuffer given = edited.data(part);
        if (given == null || input.form == PartInput.Form.BYTES) {
            return Objects.equals(given, stored);
        } else if (before != null && (isPinned || input.namesSchema())) {
            input.message = input.message == null && input.schemaId == RecordEncoder.DEFAULT_SCHEMA
                    ? before.message()
                    : input.message;
            removeIdHeader(edited, part);
            return false;
        } else if (before != null) {
            return keepSchema(edited, input, before, encoder, given, Objects.requireNonNull(stored));
        }
        PartInput original = new PartInput(part);
        original.setByContent(Objects.requireNonNullElse(stored, given), record.headers(), maxJsonDepth);
        boolean wasText = stored != null && original.form != PartInput.Form.BYTES;
        if (wasText && !encoder.isRequired() && !input.namesSchema() && !isPinned) {
            input.form = PartInput.Form.BYTES;
        } else if (input.form == PartInput.Form.STRING) {
            input.setByContent(given, edited.headers(), maxJsonDepth);
        }
        return given.equals(stored);
    }

    private boolean keepSchema(
            RecordFields edited,
            PartInput input,
            Decoded before,
            RecordEncoder encoder,
            ByteBuffer given,
            ByteBuffer stored) {
        RecordPart part = input.part;
        ByteBuffer json = input.json(given);
        ByteBuffer idHeader = part.idIn(edited.headers());
        Optional<RecordEncoder.Encoded> unedited =
                encoder.tryEncode(before.json(), before.schemaId(), before.message(), false, idHeader);
        Optional<RecordEncoder.Encoded> now =
                encoder.tryEncode(json, before.schemaId(), before.message(), input.hasCells(), idHeader);
        boolean isSame = now.isPresent() ? now.equals(unedited) : json.equals(before.json());
        if (isSame && now.isPresent() && Objects.equals(idHeader, part.idIn(record.headers()))) {
            edited.setData(part, stored.duplicate());
            input.form = PartInput.Form.BYTES;
            return true;
        }
        input.message = before.message();
        boolean needsOtherVersion = now.isEmpty()
                && encoder.isTyped()
                && (unedited.isEmpty()
                        || encoder.tryEncode(
                                        json, RecordEncoder.DEFAULT_SCHEMA, before.message(), input.hasCells(), null)
                                .isPresent());
        if (needsOtherVersion) {
            removeIdHeader(edited, part);
        } else {
            input.schemaId = before.schemaId();
        }
        return isSame;
    }

    /** It would select the schema of the original. */
    private static void removeIdHeader(RecordFields edited, RecordPart part) {
        edited.setHeaders(edited.headers().stream()
                .filter(header -> !header.name().equals(part.idHeader()))
                .toList());
    }
}
