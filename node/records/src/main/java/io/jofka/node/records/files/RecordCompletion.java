package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.batch.RecordHeader;
import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonText;
import io.jofka.node.records.produce.ChunkedProduce;
import io.jofka.node.records.produce.PartInput;
import io.jofka.node.records.produce.RecordFields;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.schema.Columns;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordEncoder;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the records of a file into those of its topic, with the parameters that apply to all of them. Not thread-safe. */
final class RecordCompletion {
    private final DataLimits limits;
    private final ChunkedProduce produce;
    private final DumpPartitions partitions;
    private final DumpSchemas schemas;
    private final byte @Nullable [] key;
    private final List<RecordHeader> headers;
    private final int partition;
    private final boolean sendsTombstones;
    private final int schemaId;
    private final @Nullable String message;

    /** The node decides by the original record whether an edit of it is encoded. */
    private final boolean isEdit;

    /** Null until a value has been encoded. */
    private @Nullable PossibleMessages messages;

    /** Throws a problem for invalid parameters. */
    RecordCompletion(DataContext context, ChunkedProduce produce, Parameters params, Notes notes) {
        this.limits = context.limits();
        this.produce = produce;
        partitions =
                new DumpPartitions(produce.target(), params.flag("repartition").orElse(null), notes);
        schemas = new DumpSchemas(
                context.schemas(),
                produce.target().topic().name(),
                !params.flag("encode").orElse(true));
        key = params.text("key").map(text -> text.getBytes(UTF_8)).orElse(null);
        List<RecordHeader> added =
                params.all("header").stream().map(RecordCompletion::header).toList();
        headers = Stream.concat(
                        produce.original().filter(_ -> !added.isEmpty()).stream()
                                .flatMap(original -> original.headers().stream())
                                .filter(kept -> added.stream()
                                        .noneMatch(one -> one.name().equals(kept.name()))),
                        added.stream())
                .toList();
        partition = params.integer("partition", 0, Integer.MAX_VALUE, -1);
        sendsTombstones = params.flag("tombstones").orElse(false);
        schemaId = params.integer("valueSchemaId", 0, Integer.MAX_VALUE, RecordEncoder.DEFAULT_SCHEMA);
        message = params.text("valueMessage", 1_000).orElse(null);
        isEdit = params.has("original");
        if (partition >= 0) {
            produce.target().requirePartition(partition);
        }
        if (message != null && !encodesValues()) {
            throw FileOptions.invalid(
                            "valueMessage", "It needs a topic whose values have a schema, or the id of a schema.")
                    .suggest("valueSchemaId");
        }
    }

    private static RecordHeader header(String pair) {
        int equals = pair.indexOf('=');
        if (equals < 1) {
            throw ProblemException.parameter(
                    "header", "The header '" + Parameters.abbreviate(pair) + "' is not of the form NAME=VALUE.");
        }
        return new RecordHeader(
                pair.substring(0, equals),
                ByteBuffer.wrap(pair.substring(equals + 1).getBytes(UTF_8)));
    }

    /** See {@link DumpSchemas#translate}. */
    FileRecord withSchemasOfCluster(FileRecord record) {
        return schemas.translate(record);
    }

    boolean encodesValues() {
        return schemaId != RecordEncoder.DEFAULT_SCHEMA
                || produce.encoder(RecordPart.VALUE).isTyped();
    }

    /** The problem of a value, with the advice to store it as it is unless the topic requires its schema. */
    Problem withAdviceToSkipSchema(Problem problem) {
        RecordEncoder values = produce.encoder(RecordPart.VALUE);
        return values.isTyped() && !values.isRequired()
                ? problem.advise("It can be stored without the schema.", "encode=false")
                : problem;
    }

    /** The fields of the values. A schema that cannot be used has none; encoding a record tells why. */
    Columns columns() {
        try {
            RecordEncoder values = produce.encoder(RecordPart.VALUE);
            return produce.original()
                    .map(original -> original.columns(values, schemaId, message))
                    .orElseGet(() -> encodesValues() ? values.columns(schemaId, message) : Columns.NONE);
        } catch (InvalidValue unusable) {
            return Columns.NONE;
        }
    }

    /** Throws a problem if the request names no Protobuf message, and the value fits another one than the default too. */
    void requireOneMessage(FileRecord.Part value) {
        byte[] json = value.bytes();
        boolean isRow = value.kind() == FileRecord.Kind.ROW;
        if (json != null
                && message == null
                && !isEdit
                && encodesValues()
                && (isRow || value.kind() == FileRecord.Kind.PLAIN)) {
            if (messages == null) {
                messages = new PossibleMessages(produce.encoder(RecordPart.VALUE), schemaId);
            }
            messages.requireOnlyDefault(json, isRow);
        }
    }

    /** The value that the node gets to encode. Its kind is {@code STORED} if there is nothing to encode. */
    FileRecord.Part value(FileRecord record, CellReader cells, FileFormat format) {
        FileRecord.Part value = record.value();
        byte[] bytes = value.bytes();
        // a table tells its tombstones from empty text in quotes itself
        if (bytes == null || (sendsTombstones && bytes.length == 0 && !format.isTable())) {
            return new FileRecord.Part(null, FileRecord.Kind.STORED);
        } else if (value.kind() == FileRecord.Kind.STORED || value.kind() == FileRecord.Kind.DECODED) {
            return value;
        } else if (isEdit
                ? !JsonText.isJson(bytes, 0, bytes.length, limits.maxJsonDepth())
                : !encodesValues() || namesSchema(bytes, RecordPart.VALUE)) {
            return new FileRecord.Part(bytes, isEdit ? FileRecord.Kind.TEXT : FileRecord.Kind.STORED);
        } else if (value.kind() == FileRecord.Kind.ROW || value.kind() == FileRecord.Kind.TEXT) {
            return new FileRecord.Part(bytes, value.kind(), schemaId, message);
        }
        try {
            bytes = RawJson.value(bytes);
        } catch (InvalidFile notJson) {
            throw new ProblemException(withAdviceToSkipSchema(
                    Problem.of(Fault.INVALID_RECORD, notJson.problem().detail())));
        }
        return new FileRecord.Part(
                RawJson.isNull(bytes) ? null : format == FileFormat.WHOLE ? bytes : cells.readMembers(bytes),
                value.kind(),
                schemaId,
                message);
    }

    private boolean namesSchema(byte[] bytes, RecordPart part) {
        return (bytes.length > Integer.BYTES && (bytes[0] & ~1) == 0) || part.idIn(headers) != null;
    }

    /** @param value see {@link #value} */
    RecordFields fields(FileRecord record, FileRecord.Part value) {
        FileRecord.Part usedKey = record.key().bytes() == null && key != null
                ? new FileRecord.Part(key, FileRecord.Kind.PLAIN)
                : record.key();
        byte[] keyBytes = usedKey.bytes();
        if (usedKey.kind() == FileRecord.Kind.PLAIN) {
            usedKey = new FileRecord.Part(
                    keyBytes,
                    keyBytes == null || namesSchema(keyBytes, RecordPart.KEY)
                            ? FileRecord.Kind.STORED
                            : FileRecord.Kind.TEXT);
        }
        RecordFields fields = new RecordFields();
        fields.clear();
        fields.setBytes(
                wrap(keyBytes),
                wrap(value.bytes()),
                partition >= 0 ? partition : partitions.of(record),
                record.timestampMs());
        fields.setInput(RecordPart.KEY, form(usedKey), usedKey.schemaId(), usedKey.message());
        // with an original, a part without bytes or form would be that of the original
        fields.setInput(
                RecordPart.VALUE,
                value.bytes() == null ? PartInput.Form.JSON : form(value),
                value.schemaId(),
                value.message());
        record.headers().forEach(header -> fields.addHeader(header.name(), header.value(), limits));
        headers.forEach(header -> fields.addHeader(header.name(), header.value(), limits));
        return fields;
    }

    private static PartInput.Form form(FileRecord.Part part) {
        return switch (part.kind()) {
            case STORED -> PartInput.Form.BYTES;
            case TEXT -> PartInput.Form.TEXT;
            case ROW -> PartInput.Form.ROW;
            case PLAIN, DECODED -> PartInput.Form.JSON;
        };
    }

    private static @Nullable ByteBuffer wrap(byte @Nullable [] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }
}
