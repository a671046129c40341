package io.jofka.node.records.read;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** Prints each value as a line of plain text. */
final class ValueLines implements RecordPrinter {
    private static final Header TYPE = HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "text/plain; charset=utf-8");
    private static final List<String> UNSUPPORTED_PARAMETERS =
            List.of("keyFormat", "maxValueBytes", "progress", "origin");

    private final String topic;
    private final RecordFormat format;
    private final RecordDecoder decoder;
    private final int maxJsonDepth;

    ValueLines(DataContext context, String topic, RecordFormat format) {
        this.topic = topic;
        this.format = format;
        this.decoder = context.schemas().decoder(RecordWriter.mayDescribe());
        this.maxJsonDepth = context.limits().maxJsonDepth();
    }

    static void check(Parameters params) {
        UNSUPPORTED_PARAMETERS.stream().filter(params::has).findFirst().ifPresent(name -> {
            throw ProblemException.parameter(name, "'" + name + "' does not apply to plain lines.");
        });
    }

    @Override
    public void setHeaders(ServerResponse response) {
        response.header(TYPE);
    }

    @Override
    public void print(int partition, LogRecord record, JsonOut out) {
        ByteBuffer value = record.value();
        if (value != null && !decode(partition, record, out)) {
            write(value, record.headers(), out);
        }
        out.raw('\n');
    }

    /** Returns false for a value without a schema. */
    private boolean decode(int partition, LogRecord record, JsonOut out) {
        boolean anyId = format.value() == RecordFormat.Style.SCHEMA;
        try {
            return (anyId || format.value() == RecordFormat.Style.AUTO)
                    && decoder.decode(topic, RecordPart.VALUE, record, anyId, format.view(), out)
                            != RecordDecoder.NO_SCHEMA;
        } catch (InvalidValue invalid) {
            throw new ProblemException(
                    Fault.INVALID_RECORD,
                    "The value at offset " + record.offset() + " of partition " + partition
                            + " cannot be decoded; format=base64 returns its bytes. " + RecordWriter.reason(invalid));
        }
    }

    private void write(ByteBuffer value, List<RecordHeader> headers, JsonOut out) {
        byte[] bytes = MemberWriter.array(value);
        int from = MemberWriter.from(value);
        int to = from + value.remaining();
        if (format.value() == RecordFormat.Style.BASE64) {
            byte[] encoded = Base64.getEncoder().encode(Arrays.copyOfRange(bytes, from, to));
            out.raw(encoded, 0, encoded.length);
        } else if (format.value() != RecordFormat.Style.TEXT
                && TypeHeaders.isJson(RecordPart.VALUE, value, headers, maxJsonDepth)) {
            out.oneLine(bytes, from, to);
        } else {
            out.raw(bytes, from, to);
        }
    }
}
