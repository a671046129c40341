package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;

/** Converts record batches from and to JSON. A scenario can set every field of a batch, also to a wrong value. */
final class BatchJson {
    /** The timestamp of records that state none, and {@code $time} in scenarios: an hour before the tests began. */
    static final long TIME = System.currentTimeMillis() - 3_600_000;

    private static final int HEADER = 61;
    private static final int CRC = 17;
    private static final int ATTRIBUTES = 21;
    private static final List<String> FIELDS = List.of(
            "values",
            "keys",
            "headers",
            "timestamps",
            "offsetDeltas",
            "compression",
            "transactional",
            "attributes",
            "baseOffset",
            "length",
            "leaderEpoch",
            "magic",
            "crc",
            "lastOffsetDelta",
            "maxTimestamp",
            "producerId",
            "producerEpoch",
            "baseSequence",
            "count",
            "cut");

    private BatchJson() {}

    static byte[] write(JsonNode batches) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        batches.forEach(batch -> out.writeBytes(batch.has("hex") ? MessageWriter.bytes(batch) : batch(batch)));
        return out.toByteArray();
    }

    private static byte[] batch(JsonNode batch) {
        if (!batch.propertyStream().allMatch(given -> FIELDS.contains(given.getKey()))) {
            throw new IllegalArgumentException("a batch has the fields " + FIELDS + ", not " + Json.text(batch));
        }
        Compression compression =
                Compression.of(batch.path("compression").asText("none")).build();
        ByteBuffer records = records(batch, compression);
        int count = batch.path("values").size();
        long newest = batch.path("timestamps")
                .valueStream()
                .mapToLong(JsonNode::asLong)
                .max()
                .orElse(TIME);
        int attributes = compression.type().id
                | (batch.path("transactional").asBoolean() ? 0x10 : 0)
                | batch.path("attributes").asInt();
        ByteBuffer out = ByteBuffer.allocate(HEADER + records.remaining());
        out.putLong(batch.path("baseOffset").asLong())
                .putInt(batch.path("length").asInt(out.capacity() - 12))
                .putInt(batch.path("leaderEpoch").asInt(-1))
                .put((byte) batch.path("magic").asInt(2))
                .putInt(0)
                .putShort((short) attributes)
                .putInt(batch.path("lastOffsetDelta").asInt(count - 1))
                .putLong(timestamp(batch, 0))
                .putLong(batch.path("maxTimestamp").asLong(newest))
                .putLong(batch.path("producerId").asLong(-1))
                .putShort((short) batch.path("producerEpoch").asInt(batch.has("producerId") ? 0 : -1))
                .putInt(batch.path("baseSequence").asInt(batch.has("producerId") ? 0 : -1))
                .putInt(batch.path("count").asInt(count))
                .put(records);
        CRC32C crc = new CRC32C();
        crc.update(out.array(), ATTRIBUTES, out.capacity() - ATTRIBUTES);
        out.putInt(CRC, batch.path("crc").asInt((int) crc.getValue()));
        return Arrays.copyOf(out.array(), out.capacity() - batch.path("cut").asInt());
    }

    private static ByteBuffer records(JsonNode batch, Compression compression) {
        Header[] headers = batch.path("headers")
                .propertyStream()
                .map(header -> new RecordHeader(header.getKey(), MessageWriter.bytes(header.getValue())))
                .toArray(Header[]::new);
        ByteBufferOutputStream buffer = new ByteBufferOutputStream(256);
        try (DataOutputStream out = new DataOutputStream(compression.wrapForOutput(buffer, (byte) 2))) {
            for (int i = 0; i < batch.path("values").size(); i++) {
                DefaultRecord.writeTo(
                        out,
                        batch.path("offsetDeltas").path(i).asInt(i),
                        timestamp(batch, i) - timestamp(batch, 0),
                        buffer(batch.path("keys").path(i)),
                        buffer(batch.path("values").path(i)),
                        headers);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return buffer.buffer().flip();
    }

    private static long timestamp(JsonNode batch, int index) {
        return batch.path("timestamps").path(index).asLong(TIME);
    }

    private static @Nullable ByteBuffer buffer(JsonNode value) {
        return value.isNull() || value.isMissingNode() ? null : ByteBuffer.wrap(MessageWriter.bytes(value));
    }

    /** Reads the whole batches; clients ignore a partial one at the end. */
    static ArrayNode read(ByteBuffer bytes) {
        ArrayNode batches = Json.NODES.arrayNode();
        for (RecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
            batch.ensureValid();
            ObjectNode json = batches.addObject()
                    .put("offsets", batch.baseOffset() + "-" + batch.lastOffset())
                    .put("leaderEpoch", batch.partitionLeaderEpoch())
                    .put("maxTimestamp", batch.maxTimestamp());
            if (batch.hasProducerId()) {
                json.put("producerId", batch.producerId())
                        .put("producerEpoch", batch.producerEpoch())
                        .put("baseSequence", batch.baseSequence());
            }
            String flags = (batch.isCompressed() ? batch.compressionType().name + " " : "")
                    + (batch.isTransactional() ? "transactional " : "")
                    + (batch.isControlBatch() ? "control " : "")
                    + (batch.deleteHorizonMs().isPresent() ? "deleteHorizon " : "")
                    + (batch.timestampType() == TimestampType.LOG_APPEND_TIME ? "logAppendTime" : "");
            if (!flags.isEmpty()) {
                json.put("flags", flags.strip());
            }
            ArrayNode records = json.putArray("records");
            batch.forEach(record -> {
                ObjectNode one = records.addObject().put("offset", record.offset());
                if (record.timestamp() != batch.maxTimestamp()) {
                    one.put("timestamp", record.timestamp());
                }
                if (record.hasKey()) {
                    one.set("key", MessageReader.bytes(record.key()));
                }
                if (record.hasValue()) {
                    one.set("value", MessageReader.bytes(record.value()));
                }
                for (Header header : record.headers()) {
                    one.withArray("headers")
                            .add(header.key())
                            .add(MessageReader.bytes(ByteBuffer.wrap(header.value())));
                }
            });
        }
        return batches;
    }
}
