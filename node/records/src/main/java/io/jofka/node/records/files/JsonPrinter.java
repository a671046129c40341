package io.jofka.node.records.files;

import com.google.common.primitives.Bytes;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.json.JsonText;
import io.jofka.node.records.read.RecordPrinter;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Prints each record as a line of JSON, from which {@link JsonDump} restores it. Objects and arrays are included as stored, other
 * text as a string, and other bytes as Base64.
 */
record JsonPrinter(RecordContents contents) implements RecordPrinter {
    @Override
    public void setHeaders(ServerResponse response) {
        SaveRoute.setFileHeaders(response, MediaTypes.NDJSON, contents.topic() + ".ndjson");
    }

    @Override
    public void print(int partition, LogRecord record, JsonOut out) {
        out.ascii("{\"topic\":")
                .string(contents.topic())
                .ascii(",\"partition\":")
                .number(partition);
        out.ascii(",\"offset\":")
                .number(record.offset())
                .ascii(",\"timestampMs\":")
                .number(record.timestampMs());
        if (!record.headers().isEmpty()) {
            var _ = headers(record, out.ascii(",\"headers\":"));
        }
        for (RecordPart part : RecordPart.values()) {
            contents.of(part, record).ifPresent(content -> print(part.text(), content, out));
        }
        if (record.value() == null) {
            out.ascii(",\"value\":null");
        }
        if (record.key() != null) {
            out.ascii(",\"partitionCount\":").number(contents.partitionCount());
        }
        out.ascii("}\n");
    }

    private static void print(String name, RecordContents.Content content, JsonOut out) {
        byte[] bytes = content.bytes();
        if (content.isDecoded() || isTree(bytes)) {
            out.ascii(",\"" + name + "\":").raw(bytes, 0, bytes.length);
        } else {
            text(name, bytes, out);
        }
        if (content.isDecoded()) {
            out.ascii(",\"" + name + "SchemaId\":").number(content.schemaId());
            content.message()
                    .ifPresent(message -> out.ascii(",\"" + name + "Message\":").string(message));
        }
        content.guid().ifPresent(guid -> out.ascii(",\"" + name + "SchemaGuid\":\"" + guid + '"'));
    }

    /** Whether the bytes can be included as stored. Surrounding spaces and line breaks would be lost. */
    static boolean isTree(byte[] bytes) {
        return bytes.length > 1
                && (bytes[0] == '{' || bytes[0] == '[')
                && bytes[bytes.length - 1] > ' '
                && Bytes.indexOf(bytes, (byte) '\n') < 0
                && Bytes.indexOf(bytes, (byte) '\r') < 0
                && JsonText.isJson(bytes, 0, bytes.length, RawJson.MAX_DEPTH / 2);
    }

    private static void text(String name, byte[] bytes, JsonOut out) {
        int start = out.length();
        if (!out.ascii(",\"" + name + "\":").tryString(bytes, 0, bytes.length)) {
            out.length(start);
            out.ascii(",\"" + name + "Base64\":").base64(bytes, 0, bytes.length);
        }
    }

    /** Requires at least one header. */
    static JsonOut headers(LogRecord record, JsonOut out) {
        String before = "[{\"name\":";
        for (RecordHeader header : record.headers()) {
            out.ascii(before).string(header.name());
            Optional.ofNullable(header.value()).ifPresent(value -> text("value", array(value), out));
            before = "},{\"name\":";
        }
        return out.ascii("}]");
    }

    static byte[] array(ByteBuffer data) {
        byte[] bytes = new byte[data.remaining()];
        data.get(data.position(), bytes);
        return bytes;
    }
}
