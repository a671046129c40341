package io.jofka.node.queues.push;

import io.helidon.http.DateTime;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What matters of the response of an endpoint.
 *
 * @param retryAfterMs 0 if it names no time
 * @param body of a failure, as far as it was read
 */
record WebhookResponse(int status, long retryAfterMs, boolean keepsConnection, String body) {
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.([01]) ([1-5]\\d\\d)( .*)?");
    private static final int MAX_LINE = 16 << 10;
    private static final int MAX_HEADERS = 200;
    private static final int MAX_BODY_BYTES = 64 << 10;
    private static final long MAX_RETRY_MS = TimeUnit.DAYS.toMillis(1);

    /** @param followsAnother whether stray bytes of an earlier response may have arrived late */
    static WebhookResponse read(InputStream in, long nowMs, boolean followsAnother) throws IOException {
        while (true) {
            Matcher line = STATUS.matcher(line(in));
            for (int i = 0; followsAnother && i < MAX_HEADERS && !line.find(0); i++) {
                line = STATUS.matcher(line(in));
            }
            if (!(followsAnother ? line.find(0) : line.matches())) {
                throw new IOException("the response is not HTTP/1.1");
            }
            int status = Integer.parseInt(line.group(2));
            Map<String, String> headers = headers(in);
            if (status >= 200) {
                boolean closes = !line.group(1).equals("1")
                        || headers.getOrDefault("connection", "")
                                .toLowerCase(Locale.ROOT)
                                .contains("close");
                boolean isSuccess = status / 100 == 2;
                ByteArrayOutputStream body = new ByteArrayOutputStream(0);
                boolean isRead = (status == 204 || status == 304)
                        ? (!headers.containsKey("transfer-encoding")
                                && headers.getOrDefault("content-length", "0").equals("0"))
                        : (!(closes && isSuccess) && readBody(in, headers, closes, body));
                return new WebhookResponse(
                        status,
                        retryAfterMs(headers.getOrDefault("retry-after", "0"), nowMs),
                        isRead && !closes,
                        isSuccess ? "" : body.toString(StandardCharsets.UTF_8));
            }
        }
    }

    private static Map<String, String> headers(InputStream in) throws IOException {
        Map<String, String> headers = new HashMap<>();
        for (int i = 0; i < MAX_HEADERS; i++) {
            String[] parts = line(in).split(":", 2);
            if (parts[0].isEmpty()) {
                return headers;
            }
            String name = parts[0].toLowerCase(Locale.ROOT);
            if (parts.length == 2
                    && Set.of("connection", "content-length", "transfer-encoding", "retry-after")
                            .contains(name)) {
                headers.put(name, parts[1].strip());
            }
        }
        throw new IOException("the response has too many headers");
    }

    /** Returns whether the next response can follow. The status counts even if the body is broken. */
    private static boolean readBody(
            InputStream in, Map<String, String> headers, boolean closes, ByteArrayOutputStream body) {
        try {
            if (!headers.containsKey("transfer-encoding")) {
                String length =
                        headers.getOrDefault("content-length", closes ? Integer.toString(MAX_BODY_BYTES) : "-1");
                return copy(in, Integer.parseInt(length), MAX_BODY_BYTES, body);
            }
            for (int left = MAX_BODY_BYTES; ; ) {
                int size = Integer.parseInt(line(in).split(";", 2)[0].strip(), 16);
                if (!copy(in, size, left, body) || !line(in).isEmpty()) {
                    return false;
                } else if (size == 0) {
                    return true;
                }
                left -= size;
            }
        } catch (IOException | NumberFormatException broken) {
            return false;
        }
    }

    private static boolean copy(InputStream in, int bytes, int max, ByteArrayOutputStream body) throws IOException {
        byte[] read = in.readNBytes(bytes >= 0 && bytes <= max ? bytes : 0);
        body.writeBytes(read);
        return read.length == bytes;
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection was closed");
            } else if (line.length() == MAX_LINE) {
                throw new IOException("a line of the response is too long");
            } else if (next != '\r') {
                line.append((char) next);
            }
        }
        return line.toString();
    }

    private static long retryAfterMs(String text, long nowMs) {
        try {
            long ms = text.matches("\\d{1,12}")
                    ? TimeUnit.SECONDS.toMillis(Long.parseLong(text))
                    : DateTime.parse(text).toInstant().toEpochMilli() - nowMs;
            return Math.clamp(ms, 0, MAX_RETRY_MS);
        } catch (DateTimeException unreadable) {
            return 0;
        }
    }
}
