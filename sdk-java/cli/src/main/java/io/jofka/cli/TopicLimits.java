package io.jofka.cli;

import io.jofka.sdk.error.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The configs of a topic that decide whether it takes and keeps a record. They are fetched only if a record may exceed them. */
final class TopicLimits {
    private static final int LARGE_BYTES = 16 << 10;
    private static final Duration OLD = Duration.ofMinutes(10);

    private final Supplier<Map<String, String>> source;
    private final Instant now;
    private @Nullable Map<String, String> configs;

    TopicLimits(Supplier<Map<String, String>> source, Instant now) {
        this.source = source;
        this.now = now;
    }

    boolean isTooLarge(long bytes) {
        return bytes > LARGE_BYTES && exceeds(bytes, "max.message.bytes");
    }

    /** Whether retention may delete a record with this timestamp at once. */
    boolean hasExpired(Instant timestamp) {
        long ageMs = now.toEpochMilli() - timestamp.toEpochMilli();
        return ageMs > OLD.toMillis()
                && exceeds(ageMs, "retention.ms")
                && config("cleanup.policy").contains("delete")
                && !config("message.timestamp.type").equals("LogAppendTime");
    }

    private boolean exceeds(long value, String name) {
        String limit = config(name);
        return limit.matches("\\d+") && value > Long.parseLong(limit);
    }

    private String config(String name) {
        if (configs == null) {
            try {
                configs = source.get();
            } catch (ProblemException unknownOrHidden) {
                configs = Map.of();
            }
        }
        return configs.getOrDefault(name, "");
    }
}
