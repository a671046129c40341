package io.jofka.node.queues.push;

import com.google.common.io.ByteStreams;
import io.helidon.http.DateTime;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.concurrent.TimeUnit;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.protocol.HttpCoreContext;

/**
 * What matters of the response of an endpoint.
 *
 * @param retryAfterMs 0 if it names no time
 * @param body of a failure, as far as it was read
 */
record WebhookResponse(int status, long retryAfterMs, String body) {
    private static final int MAX_BODY_BYTES = 64 << 10;
    private static final long MAX_RETRY_MS = TimeUnit.DAYS.toMillis(1);

    /** Reads the body of a success only so that its connection can be used again. */
    static WebhookResponse read(ClassicHttpResponse response, long nowMs) {
        boolean isSuccess = response.getCode() / 100 == 2;
        boolean isWanted = !isSuccess
                || DefaultConnectionReuseStrategy.INSTANCE.keepAlive(null, response, HttpCoreContext.create());
        HttpEntity entity = response.getEntity();
        ByteArrayOutputStream body = new ByteArrayOutputStream(0);
        if (isWanted && entity != null && entity.getContentLength() <= MAX_BODY_BYTES) {
            try {
                ByteStreams.limit(entity.getContent(), MAX_BODY_BYTES).transferTo(body);
            } catch (IOException _) {
                // the status counts even if the body is broken
            }
        }
        Header retryAfter = response.getLastHeader("Retry-After");
        return new WebhookResponse(
                response.getCode(),
                retryAfter == null ? 0 : retryAfterMs(retryAfter.getValue(), nowMs),
                isSuccess ? "" : body.toString(StandardCharsets.UTF_8));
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
