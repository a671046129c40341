package io.jofka.node.records.produce;

import io.jofka.api.batch.RecordHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.records.read.TypeHeaders;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.schema.RecordEncoder;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The record currently being read; reused for the next one. Buffers are views of the request body. */
public final class RecordFields {
    @Nullable
    ByteBuffer key;

    @Nullable
    ByteBuffer value;

    final PartInput keyInput = new PartInput(RecordPart.KEY);
    final PartInput valueInput = new PartInput(RecordPart.VALUE);

    /** Empty if not specified; only in requests for several topics. */
    public String topic = "";

    /** -1 if not specified. */
    int partition;

    /** -1 if not specified. */
    long timestampMs;

    /** When queues may deliver the record; both are -1 if not specified. */
    long delayMs;

    long deliverAtMs;

    /** Whether the request neither gives a value nor asks for a tombstone. */
    boolean lacksValue;

    private @Nullable List<RecordHeader> headers;
    private int headerBytes;

    public void clear() {
        key = null;
        value = null;
        keyInput.clear();
        valueInput.clear();
        topic = "";
        partition = -1;
        timestampMs = -1;
        delayMs = -1;
        deliverAtMs = -1;
        lacksValue = false;
        headers = null;
        headerBytes = 0;
    }

    /** Sets bytes that are stored as they are. The numbers are -1 if they are not specified. */
    public void setBytes(@Nullable ByteBuffer keyBytes, @Nullable ByteBuffer valueBytes, int number, long timeMs) {
        key = keyBytes;
        value = valueBytes;
        partition = number;
        timestampMs = timeMs;
    }

    /** Says how to encode the key or the value. The schema is {@link RecordEncoder#DEFAULT_SCHEMA} if none is named. */
    public void setInput(RecordPart part, PartInput.Form form, int schemaId, @Nullable String message) {
        PartInput input = input(part);
        input.form = form;
        input.schemaId = schemaId;
        input.message = message;
    }

    PartInput input(RecordPart part) {
        return part == RecordPart.KEY ? keyInput : valueInput;
    }

    @Nullable
    ByteBuffer data(RecordPart part) {
        return part == RecordPart.KEY ? key : value;
    }

    void setData(RecordPart part, @Nullable ByteBuffer data) {
        key = part == RecordPart.KEY ? data : key;
        value = part == RecordPart.VALUE ? data : value;
    }

    /** Whether the request has headers for the record, if only an empty list. */
    boolean namesHeaders() {
        return headers != null;
    }

    void setHeaders(List<RecordHeader> all) {
        headers = new ArrayList<>(all.size());
        headerBytes = 0;
        all.forEach(one -> header(one.name(), one.value()));
    }

    /** Throws a problem if the headers exceed a limit. */
    public void addHeader(String name, @Nullable ByteBuffer headerValue, DataLimits limits) {
        header(name, headerValue);
        RawRecord.requireHeaderLimits(this, limits);
    }

    List<RecordHeader> headers() {
        return headers == null ? List.of() : headers;
    }

    void header(String name, @Nullable ByteBuffer headerValue) {
        if (headers == null) {
            headers = new ArrayList<>(4);
        }
        headers.add(new RecordHeader(name, headerValue));
        headerBytes += name.length() + (headerValue == null ? 0 : headerValue.remaining());
    }

    void headerIfAbsent(RecordHeader header) {
        if (headers().stream().noneMatch(one -> one.name().equals(header.name()))) {
            header(header.name(), header.value());
        }
    }

    /** Adds a header if a read would otherwise return the part, which has no schema, as another JSON type than it was posted. */
    void keepType(PartInput input, int maxJsonDepth) {
        ByteBuffer data = data(input.part);
        boolean isJson = input.form == PartInput.Form.JSON;
        if (data == null || !input.isPosted || !(isJson || input.form == PartInput.Form.STRING)) {
            return;
        }
        RecordHeader type = TypeHeaders.needed(input.part, data, isJson, headers(), maxJsonDepth);
        if (type != null) {
            header(type.name(), type.value());
            Collections.rotate(headers(), 1);
        }
    }

    /** Returns false after reporting that the record would delete its key without saying so. */
    boolean requireValue(RecordLocation location, RecordErrors errors) {
        if (lacksValue) {
            errors.add(
                    Fault.INVALID_RECORD,
                    location.pointer("/value"),
                    "The record needs value or valueBase64. To delete its key, send \"tombstone\":true.");
        }
        return !lacksValue;
    }

    void replaceHeader(String name, ByteBuffer headerValue) {
        if (headers != null) {
            headers.replaceAll(one -> one.name().equals(name) ? new RecordHeader(name, headerValue) : one);
        }
    }

    int headerBytes() {
        return headerBytes;
    }

    /** Approximate size of the record in a batch. */
    public int sizeBytes() {
        return 12 + (key == null ? 0 : key.remaining()) + (value == null ? 0 : value.remaining()) + headerBytes;
    }
}
