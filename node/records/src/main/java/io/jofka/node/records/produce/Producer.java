package io.jofka.node.records.produce;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.ServerRequestHeaders;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.NumberParser;
import io.jofka.node.rest.ProblemException;
import org.jspecify.annotations.Nullable;

/**
 * Identity of an idempotent producer (KIP-98). The fields go into the batch header, and the log uses them to detect
 * duplicates.
 */
public record Producer(long id, short epoch, int sequence) {
    private static final HeaderName ID = HeaderNames.create("Producer-Id");
    private static final HeaderName EPOCH = HeaderNames.create("Producer-Epoch");
    private static final HeaderName SEQUENCE = HeaderNames.create("Producer-Seq");

    /**
     * Reads the three producer headers; null if none is present. Responds with 400 if some are missing or out of range.
     */
    static @Nullable Producer of(ServerRequestHeaders headers) {
        boolean id = headers.contains(ID);
        boolean epoch = headers.contains(EPOCH);
        boolean sequence = headers.contains(SEQUENCE);
        if (!id && !epoch && !sequence) {
            return null;
        }
        if (!id || !epoch || !sequence) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER, "Producer-Id, Producer-Epoch and Producer-Seq must be sent together.");
        }
        return new Producer(number(headers, ID, Long.MAX_VALUE), (short) number(headers, EPOCH, Short.MAX_VALUE), (int)
                number(headers, SEQUENCE, Integer.MAX_VALUE));
    }

    private static long number(ServerRequestHeaders headers, HeaderName name, long max) {
        String text = headers.get(name).get();
        long value = headers.get(name).valueCount() == 1
                ? NumberParser.parseLong(text).orElse(-1)
                : -1;
        if (value < 0 || value > max) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "Header " + name.defaultCase() + " must be one whole number from 0 to " + max + ".");
        }
        return value;
    }
}
