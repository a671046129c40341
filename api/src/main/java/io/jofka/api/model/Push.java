package io.jofka.api.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The webhook of a queue.
 *
 * @param secret only in the response that creates it
 * @param state {@code active}, {@code probing} while the endpoint fails, {@code failing} while it rejects all records, {@code throttled}, {@code stopped} or {@code disabled}
 * @param failures requests that have failed in a row
 * @param lastError of the last request that failed, or why it is stopped
 * @param failingSince the first failure of the present outage
 */
public record Push(
        String url,
        int concurrency,
        int timeoutMs,
        String body,
        @Nullable String secret,
        String state,
        int failures,
        @Nullable String lastError,
        @Nullable Instant lastSuccess,
        @Nullable Instant throttledUntil,
        @Nullable List<String> headerNames,
        @Nullable String where,
        @Nullable Instant failingSince,
        @Nullable Long disableAfterMs,
        @Nullable String headerPrefix) {}
