package io.jofka.node.proxy.produce;

import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonFault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceOutcome.Appended;
import io.jofka.node.proxy.exchange.EmbeddedFormat;
import io.jofka.node.proxy.exchange.ProxyCall;
import io.jofka.node.proxy.exchange.ProxyError;
import io.jofka.node.records.produce.BatchCollector;
import io.jofka.node.records.produce.ProduceCall;
import io.jofka.node.records.produce.ProduceResults;
import io.jofka.node.records.produce.RecordErrors;
import io.jofka.node.records.produce.RecordFields;
import io.jofka.node.records.produce.RecordLocation;
import io.jofka.node.records.produce.RecordSource;
import io.jofka.node.registry.rest.CallerSchemas.SubjectSchema;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The body and the response of a produce request of v2. An invalid record rejects the whole request. Belongs to one request. */
final class V2Records implements RecordSource {
    private static final List<String> BODY_MEMBERS =
            List.of("records", "key_schema", "key_schema_id", "value_schema", "value_schema_id");
    private static final List<String> RECORD_MEMBERS = List.of("key", "value", "partition");
    private static final int NOT_RETRIABLE = 1;
    private static final int RETRIABLE = 2;

    private final ProduceCall call;
    private final EmbeddedFormat format;
    private final SchemaResolver resolver;
    private final DataLimits limits;
    private final Map<RecordPart, String> schemaTexts = new EnumMap<>(RecordPart.class);
    private final Map<RecordPart, Integer> schemaIds = new EnumMap<>(RecordPart.class);
    private final RecordFields fields = new RecordFields();
    private final RecordErrors errors = new RecordErrors();
    private Map<RecordPart, SubjectSchema> schemas = Map.of();
    /** The array, which is read after the schemas. */
    private JsonInput.@Nullable Data deferred;

    private JsonInput.@Nullable Data key;
    private JsonInput.@Nullable Data value;
    private int partition;

    V2Records(ProduceCall call, EmbeddedFormat format, SchemaResolver resolver, DataLimits limits) {
        this.call = call;
        this.format = format;
        this.resolver = resolver;
        this.limits = limits;
    }

    @Override
    public void read(RequestBody body, BatchCollector into) {
        try {
            JsonInput in = new JsonInput(body.array(), 0, body.length(), limits.maxJsonDepth());
            in.object("The body", BODY_MEMBERS, name -> member(in, name, into));
            in.expectEnd();
            JsonInput.Data array = deferred;
            if (array != null) {
                readWithSchemas(array, into);
            }
        } catch (JsonFault fault) {
            throw JsonInput.malformed(
                    "The body is not valid JSON: " + fault.getMessage() + " (at byte " + fault.position() + ").");
        }
        if (into.size() == 0) {
            throw noRecords();
        }
    }

    private static ProblemException noRecords() {
        return new ProblemException(Fault.INVALID_BODY, "'records' must have at least one record.");
    }

    private void member(JsonInput in, String name, BatchCollector into) {
        if (in.takeNull()) {
            return;
        }
        boolean hasSchemas = format.schemaType().isPresent();
        RecordPart part = name.startsWith("key") ? RecordPart.KEY : RecordPart.VALUE;
        if (name.equals("records")) {
            if (hasSchemas) {
                deferred = in.data();
            } else {
                readRecords(in, () -> add(into));
            }
        } else if (!hasSchemas) {
            // some clients send these members with every format
            var _ = in.data();
        } else if (name.endsWith("_id")) {
            int id = in.number(name);
            if (id != JsonInput.ABSENT) {
                schemaIds.put(part, id);
            }
        } else {
            String text = Objects.requireNonNull(in.text(name));
            if (!text.isEmpty()) {
                schemaTexts.put(part, text);
            }
        }
    }

    private void readWithSchemas(JsonInput.Data array, BatchCollector into) {
        List<SchemaChoice> choices = new ArrayList<>();
        for (RecordPart part : RecordPart.values()) {
            int id = schemaIds.getOrDefault(part, JsonInput.ABSENT);
            // clients may keep sending the text once they know the id
            String text = id == JsonInput.ABSENT ? schemaTexts.get(part) : null;
            if (id != JsonInput.ABSENT || text != null) {
                choices.add(new SchemaChoice(
                        part,
                        format.schemaType().orElseThrow(),
                        text,
                        id,
                        JsonInput.ABSENT,
                        null,
                        SchemaChoice.Strategy.TOPIC_NAME));
            }
        }
        schemas = resolver.resolve(
                choices,
                (part, schema) -> readRecords(reread(array), () -> {
                    JsonInput.Data data = part == RecordPart.KEY ? key : value;
                    if (data != null) {
                        var _ = DataEncoder.encode(data, schema, part);
                    }
                }));
        readRecords(reread(array), () -> add(into));
    }

    private JsonInput reread(JsonInput.Data array) {
        return new JsonInput(array.bytes(), array.from(), array.to(), limits.maxJsonDepth());
    }

    /** @param use is called while {@link #key}, {@link #value} and {@link #partition} are those of a record */
    private void readRecords(JsonInput in, Runnable use) {
        Consumer<String> member = name -> {
            switch (name) {
                case "key" -> key = present(in.data(), RecordPart.KEY);
                case "value" -> value = present(in.data(), RecordPart.VALUE);
                default -> partition = in.number(name);
            }
        };
        int count = in.array("records", index -> {
            try {
                if (index >= limits.maxRecordsPerRequest()) {
                    throw new ProblemException(
                            Fault.BODY_TOO_LARGE,
                            "A request may have at most " + limits.maxRecordsPerRequest() + " records.");
                }
                key = null;
                value = null;
                partition = JsonInput.ABSENT;
                in.object("A record", RECORD_MEMBERS, member);
                if (partition != JsonInput.ABSENT) {
                    var _ = ProxyError.requirePartition(call.target().topic(), partition);
                }
                use.run();
            } catch (ProblemException rejection) {
                Problem problem = rejection.problem();
                throw new ProblemException(Problem.of(problem.fault(), "records[" + index + "]: " + problem.detail())
                        .extra(problem.extra()));
            }
        });
        if (count == 0) {
            throw noRecords();
        }
    }

    /** Throws a problem if the data needs a schema that the request does not name. */
    private JsonInput.@Nullable Data present(JsonInput.@Nullable Data data, RecordPart part) {
        if (data != null && deferred != null && !schemaIds.containsKey(part) && !schemaTexts.containsKey(part)) {
            throw (part == RecordPart.KEY ? ProxyError.KEY_SCHEMA_MISSING : ProxyError.VALUE_SCHEMA_MISSING)
                    .of("The record has a " + part.text() + ", but the request has neither " + part.text()
                            + "_schema nor " + part.text() + "_schema_id.");
        }
        return data;
    }

    private void add(BatchCollector into) {
        fields.clear();
        fields.setBytes(encode(key, RecordPart.KEY), encode(value, RecordPart.VALUE), partition, -1);
        into.add(fields, RecordLocation.DOCUMENT, errors);
        errors.rejectIfAny();
    }

    private @Nullable ByteBuffer encode(JsonInput.@Nullable Data data, RecordPart part) {
        if (data == null) {
            return null;
        }
        SubjectSchema schema = schemas.get(part);
        ByteBuffer stored = schema == null
                ? DataEncoder.encode(data, format, part)
                : schema.withId(DataEncoder.encode(data, schema.parsed(), part));
        if (stored.remaining() > data.length()) {
            call.encoding().charge(stored.remaining() - data.length());
        }
        return stored;
    }

    /** @param outcomes in the order of {@link BatchCollector#batches} */
    void respond(ProxyCall to, BatchCollector records, List<ProduceOutcome> outcomes) {
        JsonOut out = to.out().ascii("{\"offsets\":");
        to.array(() -> IntStream.range(0, records.size()).iterator(), (Integer slot) -> {
            ProduceOutcome outcome = outcomes.get(records.batchOf(slot));
            if (outcome instanceof Appended appended) {
                out.ascii("{\"partition\":")
                        .number(records.batches().get(records.batchOf(slot)).partition());
                out.ascii(",\"offset\":").number(appended.baseOffset() + records.indexOf(slot));
                out.ascii(",\"error_code\":null,\"error\":null}");
            } else {
                Problem problem = ProduceResults.recordProblem(outcome, records.indexOf(slot));
                out.ascii("{\"partition\":null,\"offset\":null,\"error_code\":")
                        .number(problem.fault().retriable() ? RETRIABLE : NOT_RETRIABLE);
                out.ascii(",\"error\":").string(problem.detail()).raw('}');
            }
        });
        for (RecordPart part : RecordPart.values()) {
            SubjectSchema schema = schemas.get(part);
            out.ascii(",\"")
                    .ascii(part.text())
                    .ascii("_schema_id\":")
                    .ascii(schema == null ? "null" : Integer.toString(schema.id()));
        }
        out.raw('}');
        to.send();
    }
}
