package io.jofka.api.model;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where a queue posts its records.
 *
 * @param url required for a new push
 * @param body {@code value}, or {@code record} for the record as JSON
 * @param rotateSecret whether to replace the secret; the old one goes on signing for a day
 * @param secret one that the endpoint already has, as {@code whsec_} and Base64
 * @param headers all that each request gets in addition
 * @param where a condition as in searches; empty to post all records
 * @param disableAfterMs the time without a success after which the push is disabled; 0 for never
 * @param headerPrefix of the three headers of the signature: {@code webhook}, or such as {@code svix}
 */
public record PushSpec(
        @Nullable String url,
        @Nullable Integer concurrency,
        @Nullable Integer timeoutMs,
        @Nullable String body,
        @Nullable Boolean rotateSecret,
        @Nullable String secret,
        @Nullable Map<String, String> headers,
        @Nullable String where,
        @Nullable Long disableAfterMs,
        @Nullable String headerPrefix) {
    /** Without the secret and the headers. */
    @Override
    public String toString() {
        return "PushSpec[url=" + url + ", where=" + where + "]";
    }
}
