package io.jofka.node.records.convert;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.json.JsonText;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.records.convert.ConversionBody.Item;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.ClassFields;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordEncoder;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.SchemaChoices;
import io.jofka.node.rest.data.schema.VersionPin;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Serves {@code encodeRecords} and {@code decodeRecords}. A record that does not fit fails alone. Thread-safe. */
public record ConversionRoutes(DataContext context, MetadataImages images) {
    /** A response ends after the result with which it exceeds this size. */
    private static final int RESPONSE_LIMIT_BYTES = 2 << 20;

    private static final List<String> JSON_ONLY = List.of(MediaTypes.JSON);

    /** Writes the members of a result for one part, each followed by a comma. */
    @FunctionalInterface
    private interface Conversion {
        void write(Item item, RecordPart part, ClassFields fields, JsonOut out);
    }

    public void encode(ServerRequest request, ServerResponse response, String topic) {
        SchemaChoices choices = new SchemaChoices(Map.of(), true);
        Map<RecordPart, RecordEncoder> encoders = new EnumMap<>(RecordPart.class);
        serve(request, response, topic, List.of("keyText", "keyJson", "valueJson"), (item, part, fields, out) -> {
            RecordEncoder encoder = encoders.computeIfAbsent(
                    part, _ -> context.schemas().encoder(topic, part, RecordWriter.mayDescribe(), choices));
            ByteBuffer text = item.members().get(part.text() + "Text");
            ByteBuffer json = text == null ? item.members().get(part.text() + "Json") : quoted(text);
            if (json != null && encoder.isTyped()) {
                ByteBuffer data = encoder.encodeFor(fields, requireJson(json), text != null)
                        .data();
                int from = data.arrayOffset() + data.position();
                out.string(part.text() + "Base64").raw(':');
                out.base64(data.array(), from, from + data.remaining()).raw(',');
            }
        });
    }

    private static ByteBuffer quoted(ByteBuffer text) {
        JsonOut quoted = new JsonOut(text.remaining() + 2).string(JsonText.string(text));
        return ByteBuffer.wrap(quoted.array(), 0, quoted.length());
    }

    private ByteBuffer requireJson(ByteBuffer json) {
        int from = json.arrayOffset() + json.position();
        if (!JsonText.isJson(
                json.array(), from, from + json.remaining(), context.limits().maxJsonDepth())) {
            throw new InvalidValue("The text is not JSON.");
        }
        return json;
    }

    public void decode(ServerRequest request, ServerResponse response, String topic) {
        RecordDecoder decoder = context.schemas().decoder(RecordWriter.mayDescribe());
        VersionPin version = Parameters.of(request)
                .text("readerVersion")
                .map(text -> VersionPin.ofParameter("readerVersion", text))
                .orElse(VersionPin.AUTO);
        JsonOut plain = new JsonOut(1 << 10);
        serve(request, response, topic, List.of("keyBase64", "valueBase64", "headers"), (item, part, fields, out) -> {
            LogRecord record = new LogRecord(
                    0, -1, item.members().get("keyBase64"), item.members().get("valueBase64"), item.headers());
            plain.length(0);
            JsonView view = new JsonView(null, JsonView.Longs.USUAL, fields).as(version);
            if (decoder.decode(topic, part, record, false, view, plain) != RecordDecoder.NO_SCHEMA) {
                out.string(part.text() + "Json").raw(':');
                if (!out.tryString(plain.array(), 0, plain.length())) {
                    throw new InvalidValue("The data is not UTF-8.");
                }
                out.raw(',');
                decoder.isExactFit()
                        .ifPresent(isExact ->
                                out.string(part.text() + "Fit").ascii(isExact ? ":\"exact\"," : ":\"partial\","));
            }
        });
    }

    private void serve(
            ServerRequest request, ServerResponse response, String topic, List<String> members, Conversion conversion) {
        MediaTypes.ofResponse(request.headers(), JSON_ONLY);
        MediaTypes.ofBody(request.headers(), JSON_ONLY);
        Parameters.of(request);
        TopicLookup.find(images, topic);
        context.admission().requests().admit(() -> {
            AdmissionLimit memory = context.admission().expansion();
            try (RequestBody body = RequestBody.records(request, context)) {
                // copies without escapes, and a response that is about as large as the body
                long reservedBytes = 3L * body.length();
                memory.acquire(0);
                memory.forceAcquire(reservedBytes);
                try {
                    JsonOut out = results(ConversionBody.read(body.array(), body.length(), members), conversion);
                    memory.forceAcquire(out.length());
                    reservedBytes += out.length();
                    context.responses().json(response, out);
                } finally {
                    memory.release(reservedBytes);
                }
            }
        });
    }

    private static JsonOut results(ConversionBody.Request request, Conversion conversion) {
        List<Item> items = request.items();
        JsonOut out = new JsonOut(1 << 10).ascii("{\"results\":[");
        for (int i = 0; i < items.size() && out.length() < RESPONSE_LIMIT_BYTES; i++) {
            int start = out.ascii(i == 0 ? "{" : ",{").length();
            for (RecordPart part : RecordPart.values()) {
                try {
                    conversion.write(
                            items.get(i),
                            part,
                            request.fields().getOrDefault(part.text() + "Fields", ClassFields.UNKNOWN),
                            out);
                } catch (InvalidValue invalid) {
                    out.length(start);
                    out.ascii("\"error\":").string(invalid.describe(part)).raw(',');
                    break;
                }
            }
            out.length(Math.max(start, out.length() - 1));
            out.raw('}');
        }
        return out.ascii("]}");
    }
}
