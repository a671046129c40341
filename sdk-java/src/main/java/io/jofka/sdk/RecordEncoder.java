package io.jofka.sdk;

import io.jofka.api.batch.Partitioner;
import io.jofka.api.model.ConvertedRecord;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.produce.BatchEncoder;
import io.jofka.sdk.produce.PendingRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Has the nodes encode the plain keys and values of a producer for typed topics. Thread-safe; blocks. */
record RecordEncoder(ClientContext context, Serde<?> keys, Serde<?> values) implements BatchEncoder {
    /** The parts to encode, as in the request. */
    Map<String, Object> members(PendingRecord record) {
        List<Header> names = record.headers().stream()
                .map(header -> new Header(header.name(), null))
                .toList();
        return members(record.key(), record.value(), names);
    }

    private Map<String, Object> members(byte @Nullable [] key, byte @Nullable [] value, List<Header> names) {
        Map<String, Object> members = new HashMap<>();
        if (key != null && keys.form().isPlain() && !TypedRequest.namesSchema("key", key, names)) {
            members.put(
                    keys.form() == Serde.Form.TEXT ? "keyText" : "keyJson", new String(key, StandardCharsets.UTF_8));
        }
        if (value != null && values.form().isPlain() && !TypedRequest.namesSchema("value", value, names)) {
            members.put("valueJson", new String(value, StandardCharsets.UTF_8));
        }
        return members;
    }

    /** Returns the results of the first records, at least one. */
    List<ConvertedRecord> request(String topic, List<Map<String, Object>> members) {
        return context.schemas().encode(topic, SchemaConversions.body(members, keys, values, true));
    }

    /** @throws DataException if the record does not fit */
    static PendingRecord encoded(String topic, PendingRecord plain, ConvertedRecord result) {
        requireFit(topic, result);
        return new PendingRecord(
                plain.timestampMs(),
                bytes(result.keyBase64(), plain.key()),
                bytes(result.valueBase64(), plain.value()),
                plain.headers(),
                plain.callback());
    }

    private static void requireFit(String topic, ConvertedRecord result) {
        if (result.error() != null) {
            throw new DataException(
                    "The record does not fit the schema of topic '" + topic + "'. " + result.error(), null);
        }
    }

    private static byte @Nullable [] bytes(@Nullable String base64, byte @Nullable [] otherwise) {
        return base64 == null ? otherwise : Base64.getDecoder().decode(base64);
    }

    /** @throws DataException if the record does not fit */
    ProducerRecord<byte[], byte[]> encode(ProducerRecord<byte[], byte[]> plain) {
        ConvertedRecord result = request(plain.topic(), List.of(members(plain.key(), plain.value(), plain.headers())))
                .getFirst();
        requireFit(plain.topic(), result);
        return new ProducerRecord<>(
                plain.topic(),
                plain.partition(),
                plain.timestamp(),
                bytes(result.keyBase64(), plain.key()),
                bytes(result.valueBase64(), plain.value()),
                plain.headers());
    }

    @Override
    public List<Result> encode(String topic, int partition, List<PendingRecord> records) {
        context.schemas().invalidate(topic);
        List<Map<String, Object>> members = records.stream().map(this::members).toList();
        if (members.stream().allMatch(Map::isEmpty)) {
            return List.of();
        }
        List<ConvertedRecord> converted = new ArrayList<>();
        while (converted.size() < records.size()) {
            converted.addAll(request(topic, members.subList(converted.size(), requestEnd(records, converted.size()))));
        }
        if (converted.stream()
                .allMatch(one -> one.error() == null && one.keyBase64() == null && one.valueBase64() == null)) {
            return List.of();
        }
        return IntStream.range(0, records.size())
                .mapToObj(i -> result(topic, partition, records.get(i), converted.get(i)))
                .toList();
    }

    private static int requestEnd(List<PendingRecord> records, int from) {
        int limit = Math.min(records.size(), from + SchemaConversions.MAX_RECORDS);
        long bytes = 0;
        for (int end = from; end < limit; end++) {
            bytes += records.get(end).maxBytes();
            if (end > from && bytes > SchemaConversions.MAX_BYTES) {
                return end;
            }
        }
        return limit;
    }

    private Result result(String topic, int partition, PendingRecord plain, ConvertedRecord converted) {
        try {
            PendingRecord encoded = encoded(topic, plain, converted);
            if (partitionOf(topic, plain.key()) == partition && partitionOf(topic, encoded.key()) != partition) {
                throw new DataException(
                        "The keys of topic '" + topic
                                + "' have become typed, which moves this one to another partition. Send the record again.",
                        null);
            }
            return new Result(encoded, null);
        } catch (DataException e) {
            return new Result(plain, e);
        }
    }

    private int partitionOf(String topic, byte @Nullable [] key) {
        return key == null
                ? -1
                : Partitioner.forKey(key, context.topics().of(topic).partitions());
    }
}
