package io.jofka.node.records.read;

import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.node.rest.data.json.JsonOut;

/** A format without a place for errors, in which each record is a line or a row. Belongs to one response. */
public interface RecordPrinter {
    /** Sets the media type and the other headers, before the first bytes are sent. */
    void setHeaders(ServerResponse response);

    /** What comes before the first record. */
    default void heading(JsonOut out) {}

    /** Throws a problem if the format cannot hold the record. */
    void print(int partition, LogRecord record, JsonOut out);
}
