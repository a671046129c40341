package io.jofka.node.queues.coordinator;

import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * The due times of a cron expression in a time zone. An expression for every hour follows the elapsed time. For others, a local time that
 * occurs twice is due the first time, and those that a change of the clocks skips are due once, at that change. Immutable.
 */
public final class CronTimes implements LongUnaryOperator {
    private static final CronParser PARSER = new CronParser(CronDefinitionBuilder.defineCron()
            .withSeconds()
            .withValidRange(0, 59)
            .withStrictRange()
            .and()
            .withMinutes()
            .withValidRange(0, 59)
            .withStrictRange()
            .and()
            .withHours()
            .withValidRange(0, 23)
            .withStrictRange()
            .and()
            .withDayOfMonth()
            .withValidRange(1, 31)
            .supportsL()
            .withStrictRange()
            .and()
            .withMonth()
            .withValidRange(1, 12)
            .withStrictRange()
            .and()
            .withDayOfWeek()
            .withValidRange(0, 7)
            .withMondayDoWValue(1)
            .withIntMapping(7, 0)
            .withStrictRange()
            .and()
            .instance());
    private static final Map<String, String> NICKNAMES = Map.of(
            "@hourly",
            "0 * * * *",
            "@daily",
            "0 0 * * *",
            "@weekly",
            "0 0 * * 0",
            "@monthly",
            "0 0 1 * *",
            "@yearly",
            "0 0 1 1 *");

    /** A few kilobytes each. Most schedules share their expression with others. */
    private static final LoadingCache<List<String>, CronTimes> PARSED = CacheBuilder.newBuilder()
            .maximumSize(1_000)
            .build(CacheLoader.from(key -> new CronTimes(key.getFirst(), ZoneId.of(key.getLast()))));

    private final List<ExecutionTime> localTimes;
    private final ZoneRules zone;
    private final boolean isHourly;

    /** @throws IllegalArgumentException if the expression is not valid */
    public CronTimes(String expression, ZoneId zone) {
        List<String> fields = new ArrayList<>(
                List.of(NICKNAMES.getOrDefault(expression, expression).strip().split("\\s+", -1)));

        if (fields.size() == 5) {
            fields.addFirst("0");
        } else if (fields.size() != 6) {
            throw new IllegalArgumentException("It needs five fields, or six with the seconds first.");
        }
        List.of(3, 5).forEach(day -> fields.set(day, fields.get(day).equals("?") ? "*" : fields.get(day)));
        // the parser takes Sunday for 7, with which no range can begin
        fields.set(5, fields.get(5).replaceAll("(?i)SUN-", "0-"));
        // the library ignores L in a list
        String days = fields.get(3).toUpperCase(Locale.ROOT);
        if (days.matches(".*[^,]L.*")) {
            throw new IllegalArgumentException("L is the last day of the month, and takes no number before it.");
        }
        this.localTimes = (days.contains("L") ? Stream.of(days.split(",", -1)) : Stream.of(days))
                .distinct()
                .map(day -> {
                    fields.set(3, day);
                    return ExecutionTime.forCron(PARSER.parse(String.join(" ", fields)));
                })
                .toList();
        this.zone = zone.getRules();
        this.isHourly = Set.of("*", "*/1", "0-23").contains(fields.get(2));
    }

    /** For an expression and a zone that were checked. */
    public static CronTimes of(String expression, String zone) {
        return PARSED.getUnchecked(List.of(expression, zone));
    }

    /** The first due time after this one; {@link Long#MAX_VALUE} if there is none. */
    @Override
    public long applyAsLong(long afterMs) {
        Instant after = Instant.ofEpochSecond(Math.floorDiv(afterMs, 1_000));
        ZoneOffset offset = zone.getOffset(after);
        ZoneOffsetTransition change = zone.nextTransition(after);
        while (true) {
            ZonedDateTime from = LocalDateTime.ofInstant(after, offset).atZone(ZoneOffset.UTC);
            LocalDateTime local = localTimes.stream()
                    .flatMap(times -> times.nextExecution(from).stream())
                    .map(ZonedDateTime::toLocalDateTime)
                    .min(Comparator.naturalOrder())
                    .orElse(null);
            if (local == null) {
                return Long.MAX_VALUE;
            }
            after = local.toInstant(offset);
            if (change == null || after.isBefore(change.getInstant())) {
                if (isHourly || zone.getValidOffsets(local).getFirst().equals(offset)) {
                    return after.toEpochMilli();
                }
            } else if (!isHourly && local.isBefore(change.getDateTimeAfter())) {
                return change.getInstant().toEpochMilli();
            } else {
                after = change.getInstant().minusSeconds(1);
                offset = change.getOffsetAfter();
                change = zone.nextTransition(change.getInstant());
            }
        }
    }
}
