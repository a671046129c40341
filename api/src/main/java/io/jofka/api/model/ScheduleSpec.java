package io.jofka.api.model;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A record that is produced at each time of a cron expression.
 *
 * @param cron five fields, or six with the seconds first
 * @param timeZone such as {@code Europe/Berlin}; UTC by default
 * @param missed {@code all} by default, or {@code latest} to produce only one record for the times of an outage
 * @param topic required if the queue has several
 * @param value text, or other JSON as maps and lists
 * @param since in RFC 3339: the times after it fire; now by default. A schedule that has begun keeps its start
 * @param paused without it, a schedule stays paused or running
 * @param overlap {@code allow} by default, or {@code skip} to skip a time while the last job is unfinished
 */
public record ScheduleSpec(
        String cron,
        @Nullable String timeZone,
        @Nullable String missed,
        @Nullable String topic,
        @Nullable String key,
        @Nullable Object value,
        @Nullable Map<String, String> headers,
        @Nullable String since,
        @Nullable Boolean paused,
        @Nullable String overlap) {
    public static ScheduleSpec of(String cron, String timeZone, Object value) {
        return new ScheduleSpec(cron, timeZone, null, null, null, value, null, null, null, null);
    }
}
