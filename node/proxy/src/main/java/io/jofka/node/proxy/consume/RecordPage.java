package io.jofka.node.proxy.consume;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonText;
import io.jofka.node.proxy.exchange.EmbeddedFormat;
import io.jofka.node.proxy.exchange.ProxyError;
import io.jofka.node.records.read.Position;
import io.jofka.node.records.read.RecordSink;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;

/** Writes the records of one read in the format of its consumer. Its memory counts against the node's limit until {@link #close}. Not thread-safe. */
final class RecordPage implements RecordSink, AutoCloseable {
    private final JsonOut out;
    private final EmbeddedFormat format;
    private final RecordDecoder decoder;
    private final AdmissionLimit memory;
    private final int maxJsonDepth;
    private int reservedBytes;

    /** @param out empty */
    RecordPage(DataContext data, EmbeddedFormat format, JsonOut out) {
        this.out = out.raw('[');
        this.format = format;
        this.decoder = format.schemaType().isPresent()
                ? data.schemas().decoder(RecordWriter.mayDescribe())
                : RecordDecoder.NONE;
        this.memory = data.admission().readBytes();
        this.maxJsonDepth = data.limits().maxJsonDepth();
    }

    @Override
    public void record(Position position, LogRecord record) {
        int before = out.length();
        try {
            out.ascii(before == 1 ? "{\"topic\":" : ",{\"topic\":").string(position.topic());
            write(position, record, RecordPart.KEY);
            write(position, record, RecordPart.VALUE);
            out.ascii(",\"partition\":").number(position.partition().partition());
            out.ascii(",\"offset\":").number(record.offset()).raw('}');
            if (out.array().length > reservedBytes) {
                memory.acquire((long) out.array().length - reservedBytes);
                reservedBytes = out.array().length;
            }
        } catch (ProblemException rejection) {
            out.length(before);
            out.trim();
            throw rejection;
        }
    }

    private void write(Position position, LogRecord record, RecordPart part) {
        out.ascii(",\"").ascii(part.text()).ascii("\":");
        ByteBuffer data = part == RecordPart.KEY ? record.key() : record.value();
        try {
            if (data == null) {
                out.ascii("null");
            } else if (format.schemaType().isEmpty()) {
                writePlain(data);
            } else if (decoder.decode(position.topic(), part, record, true, JsonView.STANDARD, out)
                    == RecordDecoder.NO_SCHEMA) {
                throw new InvalidValue("It does not begin with the id of a schema.");
            }
        } catch (InvalidValue invalid) {
            if (invalid.lacksRight()) {
                throw new ProblemException(Fault.FORBIDDEN, invalid.rule());
            }
            throw ProxyError.UNDECODABLE_RECORD.of("The record at offset " + record.offset() + where(position)
                    + " cannot be read as " + format.v2Name() + ". " + invalid.describe(part) + " Seek to offset "
                    + (record.offset() + 1)
                    + " to skip it, or read it as binary.");
        }
    }

    private void writePlain(ByteBuffer data) {
        byte[] bytes = new byte[data.remaining()];
        data.get(data.position(), bytes);
        if (format == EmbeddedFormat.BINARY) {
            out.base64(bytes, 0, bytes.length);
        } else if (JsonText.isJson(bytes, 0, bytes.length, maxJsonDepth)
                || JsonText.isJson(
                        JsonText.replaceUnpairedSurrogates(bytes, 0, bytes.length), 0, bytes.length, maxJsonDepth)) {
            out.raw(bytes, 0, bytes.length);
        } else {
            throw new InvalidValue("It is not JSON.");
        }
    }

    @Override
    public void unreadable(Position position, long offset, long lastOffset, String why) {
        throw ProxyError.UNDECODABLE_RECORD.of("The records from offset " + offset + where(position) + " are corrupt: "
                + why + ". Seek to offset " + (lastOffset + 1) + " to skip them.");
    }

    private static String where(Position position) {
        return " of partition " + position.partition().partition() + " of topic '" + position.topic() + "'";
    }

    /** The whole response, so that it ends with the record that reaches {@code max_bytes}. */
    @Override
    public long decodedBytes() {
        return out.length();
    }

    void end() {
        out.raw(']');
    }

    @Override
    public void close() {
        memory.release(reservedBytes);
    }
}
