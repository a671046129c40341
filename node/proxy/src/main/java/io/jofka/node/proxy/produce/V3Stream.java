package io.jofka.node.proxy.produce;

import io.jofka.api.json.JsonFault;
import io.jofka.node.common.Invariant;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.proxy.exchange.EmbeddedFormat;
import io.jofka.node.proxy.exchange.ProxyError;
import io.jofka.node.records.produce.RecordErrors;
import io.jofka.node.records.produce.RecordFields;
import io.jofka.node.records.produce.StreamFormat;
import io.jofka.node.registry.rest.CallerSchemas.SubjectSchema;
import io.jofka.node.rest.CompatibleApi;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The concatenated JSON of a produce request of v3, and its response, which has a result for each record. Belongs to one request.
 *
 * <p>A <em>line</em> is one JSON document here, wherever its line breaks are. The stream is <em>broken</em> after a document
 * that is malformed or too long: its end is then unknown, so nothing after it is read. Any other error affects one record.
 *
 * <p>Invariant: results are written in the order of their records.
 */
final class V3Stream implements StreamFormat {
    private static final String END_OF_RESULT = "\r\n";

    private final String cluster;
    private final Supplier<TopicImage> topic;
    private final String topicName;
    private final SchemaResolver resolver;
    private final DataLimits limits;
    private final DocumentEnds ends = new DocumentEnds();
    /** The records that wait for their results: those of the few batches in flight. */
    private final Deque<Pending> pending = new ArrayDeque<>();

    private List<SchemaChoice> lastChoices = List.of();
    private Map<RecordPart, SubjectSchema> lastSchemas = Map.of();
    private long lastRevision;
    private boolean isBroken;

    /** What a result says about a key or value. */
    private record Stored(
            int size, EmbeddedFormat format, @Nullable String subject, int schemaId, int schemaVersion) {}

    private record Pending(
            long line, @Nullable Stored key, @Nullable Stored value) {}

    V3Stream(String cluster, Supplier<TopicImage> topic, SchemaResolver resolver, DataLimits limits) {
        this.cluster = cluster;
        this.topic = topic;
        this.topicName = topic.get().name();
        this.resolver = resolver;
        this.limits = limits;
    }

    @Override
    public String mediaType() {
        return MediaTypes.JSON;
    }

    @Override
    public int findLineEnd(byte[] chunk, int from, int to) {
        return ends.find(chunk, from, to);
    }

    @Override
    public boolean isBroken() {
        return isBroken;
    }

    /** It may lack its end, and would then swallow all later records. */
    @Override
    public void onLongLine() {
        isBroken = true;
    }

    @Override
    public boolean read(long line, byte[] bytes, int from, int to, RecordFields into, RecordErrors errors) {
        try {
            // all syntax first: after an error in it, the next document may be only a part of this one
            JsonInput whole = new JsonInput(bytes, from, to, limits.maxJsonDepth());
            if (whole.isAtEnd()) {
                return false;
            }
            var _ = whole.data();
            whole.expectEnd();
        } catch (JsonFault fault) {
            isBroken = true;
            throw JsonInput.malformed("The record is not valid JSON: " + fault.getMessage() + " (at byte "
                    + fault.position() + "). Nothing after it is stored.");
        }
        into.clear();
        V3Record sent = V3Record.read(
                new JsonInput(bytes, from, to, limits.maxJsonDepth()),
                header -> into.addHeader(header.name(), header.value(), limits));
        if (sent.partition != JsonInput.ABSENT) {
            var _ = ProxyError.requirePartition(topic.get(), sent.partition);
        }
        Map<RecordPart, ByteBuffer> encoded = new EnumMap<>(RecordPart.class);
        Map<RecordPart, Stored> stored = new EnumMap<>(RecordPart.class);
        encode(sent, encoded, stored);
        into.setBytes(encoded.get(RecordPart.KEY), encoded.get(RecordPart.VALUE), sent.partition, sent.timestampMs);
        pending.add(new Pending(line, stored.get(RecordPart.KEY), stored.get(RecordPart.VALUE)));
        return true;
    }

    /** The formats without a schema come first, so that their errors prevent a registration. */
    private void encode(V3Record sent, Map<RecordPart, ByteBuffer> encoded, Map<RecordPart, Stored> stored) {
        List<SchemaChoice> choices = new ArrayList<>(2);
        sent.parts.forEach((part, given) -> {
            given.schemaChoice().ifPresent(choices::add);
            EmbeddedFormat format = given.plainFormat();
            JsonInput.Data data = given.data();
            if (format != null && data != null) {
                ByteBuffer bytes = DataEncoder.encode(data, format, part);
                encoded.put(part, bytes);
                stored.put(part, new Stored(bytes.remaining(), format, null, 0, 0));
            }
        });
        schemas(sent, choices).forEach((part, schema) -> {
            JsonInput.Data data = sent.data(part);
            if (data != null) {
                ByteBuffer bytes = schema.withId(DataEncoder.encode(data, schema.parsed(), part));
                encoded.put(part, bytes);
                stored.put(
                        part,
                        new Stored(
                                bytes.remaining(),
                                EmbeddedFormat.of(schema.type()),
                                schema.subject(),
                                schema.id(),
                                schema.version()));
            }
        });
    }

    /** Uses those of the previous record while the registry stays the same. */
    private Map<RecordPart, SubjectSchema> schemas(V3Record sent, List<SchemaChoice> choices) {
        if (choices.isEmpty()) {
            return Map.of();
        }
        long revision = resolver.schemas().revision();
        if (revision != lastRevision || !choices.equals(lastChoices)) {
            lastSchemas = resolver.resolve(choices, (part, schema) -> {
                JsonInput.Data data = sent.data(part);
                if (data != null) {
                    var _ = DataEncoder.encode(data, schema, part);
                }
            });
            lastChoices = choices;
            lastRevision = revision;
        }
        return lastSchemas;
    }

    @Override
    public void writeStored(JsonOut out, long line, int partition, long offset, long timestampMs) {
        Pending record = pending.remove();
        Invariant.check(
                record.line() == line, "the result of line %d follows the record of line %d", line, record.line());
        out.ascii("{\"error_code\":200,\"cluster_id\":").string(cluster);
        out.ascii(",\"topic_name\":").string(topicName);
        out.ascii(",\"partition_id\":").number(partition).ascii(",\"offset\":").number(offset);
        out.ascii(",\"timestamp\":").string(Instant.ofEpochMilli(timestampMs).toString());
        write(out, RecordPart.KEY, record.key());
        write(out, RecordPart.VALUE, record.value());
        out.raw('}').ascii(END_OF_RESULT);
    }

    private static void write(JsonOut out, RecordPart part, @Nullable Stored stored) {
        if (stored == null) {
            return;
        }
        out.raw(',')
                .string(part.text())
                .ascii(":{\"type\":")
                .string(stored.format().name());
        String subject = stored.subject();
        if (subject != null) {
            out.ascii(",\"subject\":").string(subject).ascii(",\"schema_id\":").number(stored.schemaId());
            out.ascii(",\"schema_version\":").number(stored.schemaVersion());
        }
        out.ascii(",\"size\":").number(stored.size()).raw('}');
    }

    @Override
    public void writeFailure(JsonOut out, long line, Problem problem) {
        if (!pending.isEmpty() && pending.element().line() == line) {
            pending.remove();
        }
        writeProblem(out, problem);
    }

    @Override
    public void writeProblem(JsonOut out, Problem problem) {
        byte[] error = CompatibleApi.error(CompatibleApi.PROXY_V3.errorCode(problem), problem.detail());
        out.raw(error, 0, error.length).ascii(END_OF_RESULT);
    }

    @Override
    public void writeSummary(JsonOut out, long lines) {
        // clients count the results
    }
}
