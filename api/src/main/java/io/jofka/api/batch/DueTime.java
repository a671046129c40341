package io.jofka.api.batch;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The header with the time from which queues deliver a record: milliseconds since 1970, as decimal text. */
public final class DueTime {
    public static final String HEADER = "jofka-deliver-at";
    public static final long MAX_DELAY_MS = 366 * 86_400_000L;

    /** The end of the year 9999. */
    private static final long LATEST_MS = 253_402_300_799_999L;

    private DueTime() {}

    public static ByteBuffer value(long timeMs) {
        return ByteBuffer.wrap(Long.toString(timeMs).getBytes(StandardCharsets.US_ASCII));
    }

    /** Reads the last such header; 0 if there is none or it is not a number. */
    public static long of(LogRecord record) {
        return of(record, HEADER);
    }

    /** Reads a time in the same format from another header. */
    public static long of(LogRecord record, String name) {
        for (int i = record.headers().size() - 1; i >= 0; i--) {
            RecordHeader header = record.headers().get(i);
            if (header.name().equals(name)) {
                ByteBuffer text = header.value();
                return text == null ? 0 : parse(text);
            }
        }
        return 0;
    }

    private static long parse(ByteBuffer text) {
        long ms = 0;
        boolean isFraction = false;
        for (int i = text.position(); i < text.limit(); i++) {
            int digit = text.get(i) - '0';
            if (text.get(i) == '.' && !isFraction) {
                isFraction = true;
            } else if (digit < 0 || digit > 9) {
                return 0;
            } else if (!isFraction) {
                ms = Math.min(10 * ms + digit, LATEST_MS);
            }
        }
        return ms;
    }
}
