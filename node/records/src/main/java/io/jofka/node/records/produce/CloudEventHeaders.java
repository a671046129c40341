package io.jofka.node.records.produce;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.ServerRequestHeaders;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.HeaderText;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * CloudEvents 1.0 in binary mode: attributes arrive as {@code ce-*} HTTP headers (percent-encoded, HTTP binding
 * 3.1.3.2) and become {@code ce_*} record headers (Kafka binding 3.2.3). {@code partitionkey} becomes the record key.
 */
final class CloudEventHeaders {
    private static final HeaderName SPEC_VERSION = HeaderNames.create("ce-specversion");
    private static final HeaderName CONTENT_TYPE = HeaderNames.create("ce-datacontenttype");
    static final String PREFIX = "ce-";
    private static final List<String> REQUIRED = List.of("ce-id", "ce-source", "ce-type");

    private CloudEventHeaders() {}

    static boolean isBinaryMode(ServerRequestHeaders headers) {
        return headers.contains(SPEC_VERSION);
    }

    /** Responds with 422 if a required attribute is missing or the version is not supported. */
    static void copy(ServerRequestHeaders headers, RecordFields record) {
        String version = HeaderText.unquoted(headers.get(SPEC_VERSION).get());
        if (!version.equals("1.0")) {
            throw new ProblemException(Fault.INVALID_RECORD, "ce-specversion must be 1.0.");
        }
        for (String name : REQUIRED) {
            if (!headers.contains(HeaderNames.create(name))) {
                throw new ProblemException(Fault.INVALID_RECORD, "A CloudEvent requires the header " + name + ".");
            }
        }
        if (headers.contains(CONTENT_TYPE)) {
            throw new ProblemException(
                    Fault.INVALID_RECORD, "Specify the type of the data in Content-Type, not in ce-datacontenttype.");
        }
        for (Header header : headers) {
            String name = header.headerName().lowerCase();
            if (name.startsWith(PREFIX)) {
                ByteBuffer value = HeaderText.attribute(name, header.get());
                if (!value.hasRemaining() && REQUIRED.contains(name)) {
                    throw new ProblemException(Fault.INVALID_RECORD, "Header " + name + " must not be empty.");
                }
                record.header("ce_" + name.substring(PREFIX.length()), value);
                if (name.equals("ce-partitionkey") && record.key == null) {
                    record.key = value.duplicate();
                }
            }
        }
    }
}
