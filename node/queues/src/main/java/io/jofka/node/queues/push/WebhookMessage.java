package io.jofka.node.queues.push;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.jofka.api.batch.DueTime;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.json.Utf8;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.coordinator.Deliveries;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.ScheduledRecords;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.records.read.TypeHeaders;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The headers and body with which a record is posted. */
record WebhookMessage(Map<String, String> headers, ByteBuffer body) {
    private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+-]+/[\\w.+-]+( ?;[ -~]*)?");
    private static final int MAX_MEDIA_TYPE = 200;
    private static final int ID_DIGITS = 32;
    private static final int MAX_DEPTH = 64;
    private static final Pattern ATTRIBUTE = Pattern.compile("ce_[a-z0-9]+");
    private static final Set<String> TRACE = Set.of("traceparent", "tracestate");
    private static final RecordFormat FORMAT =
            new RecordFormat(RecordFormat.Style.AUTO, RecordFormat.Style.AUTO, JsonView.SAFE, -1, false);

    static WebhookMessage of(QueueRef queue, Deliveries.Delivery delivery, RecordDecoder decoder, long nowMs) {
        PushTarget target = queue.definition().getPush();
        LogRecord record = delivery.record();
        TopicPartition partition = delivery.partition();
        ByteBuffer body = Objects.requireNonNullElse(record.value(), ByteBuffer.allocate(0));
        JsonOut out = new JsonOut(256);
        if (target.getWholeRecord()) {
            new RecordWriter(out, FORMAT, MAX_DEPTH, decoder, true)
                    .write(delivery.topic(), partition.partition(), record);
        } else if (record.value() != null) {
            try {
                int _ = decoder.decode(delivery.topic(), RecordPart.VALUE, record, false, JsonView.SAFE, out);
            } catch (InvalidValue undecodable) {
                // The stored bytes are posted, with their own media type.
            }
        }
        boolean isJson = out.length() > 0;
        if (isJson) {
            body = ByteBuffer.wrap(out.array(), 0, out.length());
        }
        String id = id(queue.name(), delivery.topic(), partition.partition(), record);
        WebhookMessage message =
                signed(target, id, body, nowMs, delivery.range().getDeliveries());
        message.headers.putIfAbsent("Content-Type", isJson ? MediaTypes.JSON : mediaType(record, body));
        long resentMs = Math.max(delivery.range().getResentMs(), DueTime.of(record, ScheduledRecords.RESENT_HEADER));
        if (resentMs != 0) {
            message.headers.put(
                    "Jofka-Resent-At", Instant.ofEpochMilli(resentMs).toString());
        }
        record.headers().reversed().forEach(header -> message.forward(header, !target.getWholeRecord()));
        return message;
    }

    static WebhookMessage test(PushTarget target, UUID id, long nowMs) {
        WebhookMessage message = signed(
                target,
                "msg_" + id.toString().replace("-", ""),
                StandardCharsets.UTF_8.encode("{\"type\":\"jofka.test\"}"),
                nowMs,
                1);
        message.headers.putIfAbsent("Content-Type", MediaTypes.JSON);
        return message;
    }

    private static WebhookMessage signed(PushTarget target, String id, ByteBuffer body, long nowMs, int deliveries) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.put("User-Agent", "Jofka");
        headers.putAll(target.getHeadersMap());
        headers.putAll(Signatures.headers(target, id, nowMs, body));
        headers.put("Jofka-Delivery-Count", Integer.toString(deliveries));
        return new WebhookMessage(headers, body);
    }

    /** Passes on the trace and, beside its data, the attributes of a CloudEvent. */
    private void forward(RecordHeader header, boolean isBodyTheValue) {
        ByteBuffer value = header.value();
        boolean isAttribute = isBodyTheValue && ATTRIBUTE.matcher(header.name()).matches();
        if (value != null && (isAttribute || TRACE.contains(header.name()))) {
            StringBuilder text = new StringBuilder();
            for (int i = value.position(); i < value.limit(); i++) {
                byte next = value.get(i);
                boolean isPlain = next >= ' ' && next <= '~' && !(isAttribute && " \"%".indexOf(next) >= 0);
                text.append(
                        isPlain
                                ? String.valueOf((char) next)
                                : "%" + HexFormat.of().withUpperCase().toHexDigits(next));
            }
            headers.putIfAbsent(header.name().replace('_', '-'), text.toString());
        }
    }

    /** Derives a message id that survives a restore. It includes the content, since another record may then get the offset. */
    static String id(String queue, String topic, int partition, LogRecord record) {
        Hasher hash = Hashing.sha256().newHasher();
        List<RecordHeader> headers = record.headers().stream()
                .filter(header -> !header.name().equals(ScheduledRecords.RESENT_HEADER))
                .toList();
        // a due time that fires again after a restore or rewind gets another offset
        if (headers.isEmpty() || !headers.getLast().name().equals(ScheduledRecords.DUE_TIME_HEADER)) {
            hash.putInt(partition).putLong(record.offset()).putLong(record.timestampMs());
        }
        Stream.of(queue, topic).forEach(name -> put(hash, StandardCharsets.UTF_8.encode(name)));
        put(hash, record.key());
        put(hash, record.value());
        for (RecordHeader header : headers) {
            put(hash, StandardCharsets.UTF_8.encode(header.name()));
            put(hash, header.value());
        }
        return "msg_" + hash.hash().toString().substring(0, ID_DIGITS);
    }

    private static void put(Hasher hash, @Nullable ByteBuffer bytes) {
        hash.putInt(bytes == null ? -1 : bytes.remaining());
        if (bytes != null) {
            hash.putBytes(bytes.duplicate());
        }
    }

    /** That of the record's header {@code content-type}, or else what a read takes the value for. */
    private static String mediaType(LogRecord record, ByteBuffer value) {
        for (RecordHeader header : record.headers()) {
            ByteBuffer text = header.value();
            if (header.name().equalsIgnoreCase("content-type") && text != null && text.remaining() <= MAX_MEDIA_TYPE) {
                String type =
                        StandardCharsets.ISO_8859_1.decode(text.duplicate()).toString();
                if (MEDIA_TYPE.matcher(type).matches()) {
                    return type;
                }
            }
        }
        if (TypeHeaders.isJson(RecordPart.VALUE, value, record.headers(), MAX_DEPTH)) {
            return MediaTypes.JSON;
        }
        byte[] bytes = new byte[value.remaining()];
        value.get(value.position(), bytes);
        return Utf8.isValid(bytes, 0, bytes.length) ? "text/plain; charset=utf-8" : "application/octet-stream";
    }
}
