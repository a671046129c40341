package io.jofka.node.records.read;

import io.jofka.api.ParsedTime;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.OffsetService.Query;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.rest.NumberParser;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Where a client wants to start reading. */
public sealed interface OffsetSpec {
    int BEFORE_ALL_EPOCHS = -1;

    Pattern BLANK_OFFSET = Pattern.compile("(?<=T[0-9:.]{5,30}) ([0-9]{2}:?[0-9]{2})$");

    /**
     * From this value (1973), a number can also be a time in milliseconds. It is treated as one if no partition has
     * such a high offset.
     */
    long FIRST_TIME_MS = 100_000_000_000L;

    record At(long offset) implements OffsetSpec {}

    /** {@code count} records before the end; 0 is the end. */
    record FromEnd(long count) implements OffsetSpec {}

    record Earliest() implements OffsetSpec {}

    record AtTime(long timestampMs) implements OffsetSpec {}

    /** Parses {@code offset=N|earliest|latest|-K} or {@code at=<time>}. Defaults to earliest. */
    static OffsetSpec of(Parameters params, long nowMs) {
        if (params.has("at")) {
            if (params.has("offset")) {
                throw ProblemException.at(Fault.INVALID_PARAMETER, "?at", "Only one of offset and at may be given.");
            }
            return new AtTime(time("at", params.text("at").orElseThrow(), nowMs));
        }
        return offset(params.text("offset").orElse("earliest"));
    }

    /** Parses the value of the parameter {@code offset}. */
    static OffsetSpec offset(String text) {
        return switch (text) {
            case "earliest" -> new Earliest();
            case "latest" -> new FromEnd(0);
            default -> {
                OptionalLong number = NumberParser.parseLong(text);
                if (number.isEmpty() || number.getAsLong() == Long.MIN_VALUE) {
                    throw ProblemException.at(
                            Fault.INVALID_PARAMETER,
                            "?offset",
                            "The value must be an offset, -K for the last K records, earliest or latest.");
                }
                long offset = number.getAsLong();
                yield offset < 0 ? new FromEnd(-offset) : new At(offset);
            }
        };
    }

    /** Parses {@code from=earliest|latest|<time>}. Defaults to {@code absent}. */
    static OffsetSpec from(Parameters params, OffsetSpec absent, long nowMs) {
        return params.text("from")
                .<OffsetSpec>map(text -> switch (text) {
                    case "earliest" -> new Earliest();
                    case "latest" -> new FromEnd(0);
                    default -> new AtTime(time("from", text, nowMs));
                })
                .orElse(absent);
    }

    /** Parses {@code earliest}, {@code latest}, an offset, or a time as text; empty if the text is none of these. */
    static Optional<OffsetSpec> parse(String text, long nowMs) {
        OptionalLong number = NumberParser.parseLong(text);
        if (number.isPresent()) {
            return number.getAsLong() < 0 ? Optional.empty() : Optional.of(new At(number.getAsLong()));
        }
        return switch (text) {
            case "earliest" -> Optional.of(new Earliest());
            case "latest" -> Optional.of(new FromEnd(0));
            default -> timeMs(text, nowMs).map(AtTime::new);
        };
    }

    /** Parses a parameter that is a time as text, or in milliseconds since 1970. A number before {@link #FIRST_TIME_MS} is rejected. */
    static long time(String parameter, String text, long nowMs) {
        OptionalLong number = NumberParser.parseLong(text);
        if (number.isPresent() && number.getAsLong() >= 0) {
            // as a start, 0 means the same in every unit
            if (number.getAsLong() < FIRST_TIME_MS && (number.getAsLong() > 0 || parameter.equals("to"))) {
                throw ProblemException.parameter(
                        parameter,
                        "In milliseconds, " + text + " is a time before 1973. Multiply seconds by 1000, or write the"
                                + " time as 2026-01-01T00:00:00Z.");
            }
            return number.getAsLong();
        }
        // In a query, a + that was not percent-encoded, as in a UTC offset, is decoded as a space.
        return timeMs(BLANK_OFFSET.matcher(text).replaceFirst("+$1"), nowMs)
                .orElseThrow(() -> ProblemException.parameter(
                        parameter,
                        "The value must be a time in RFC 3339 (2026-01-01T00:00:00Z), a date, a time ago such as -5m,"
                                + " or milliseconds since 1970."));
    }

    private static Optional<Long> timeMs(String text, long nowMs) {
        try {
            return ParsedTime.instant(text, nowMs, null).map(Instant::toEpochMilli);
        } catch (ArithmeticException tooLate) {
            return Optional.empty();
        }
    }

    /** Resolves this to the current offset in a partition. Throws a problem if the partition cannot answer. */
    default long resolve(OffsetService offsets, TopicPartition partition, Isolation isolation) {
        return switch (this) {
            case At at -> at.offset();
            case Earliest earliest ->
                Lookups.getOrThrow(offsets.find(partition, new Query.Earliest(), isolation, -1))
                        .offset();
            case FromEnd back -> {
                PartitionOffsets now = currentOffsets(offsets, partition);
                yield Math.max(now.logStartOffset(), Position.end(now, isolation) - back.count());
            }
            case AtTime at -> {
                long found = Lookups.getOrThrow(
                                offsets.find(partition, new Query.AtTime(at.timestampMs()), isolation, -1))
                        .offset();
                yield found >= 0 ? found : Position.end(currentOffsets(offsets, partition), isolation);
            }
        };
    }

    /** Like {@link #resolve}, but limited to the start and end of the log. */
    default long resolveClamped(OffsetService offsets, TopicPartition partition, Isolation isolation) {
        long offset = resolve(offsets, partition, isolation);
        if (!(this instanceof At)) {
            return offset;
        }
        PartitionOffsets now = currentOffsets(offsets, partition);
        return Math.clamp(offset, now.logStartOffset(), Position.end(now, isolation));
    }

    /** The first record that a leader of a later epoch has appended. */
    static OffsetSpec afterEpoch(OffsetService offsets, TopicPartition partition, int epoch) {
        long end = epoch == BEFORE_ALL_EPOCHS
                ? -1
                : Lookups.getOrThrow(offsets.endOffsetFor(partition, epoch, -1)).endOffset();
        return end < 0 ? new Earliest() : new At(end);
    }

    /**
     * Resolves an ambiguous number for several partitions. It is an offset if at least one partition has it. Otherwise
     * it is a time in milliseconds if it is large enough, and rejected if not.
     */
    default OffsetSpec disambiguate(OffsetService offsets, Collection<TopicPartition> partitions, Isolation isolation) {
        if (!(this instanceof At at) || partitions.isEmpty()) {
            return this;
        }
        long highest = 0;
        for (TopicPartition partition : partitions) {
            PartitionOffsets now = currentOffsets(offsets, partition);
            long end = Position.end(now, isolation);
            if (at.offset() >= now.logStartOffset() && at.offset() <= end) {
                return this;
            }
            highest = Math.max(highest, end);
        }
        if (at.offset() > highest && at.offset() >= FIRST_TIME_MS) {
            return new AtTime(at.offset());
        }
        throw ProblemException.at(
                Fault.INVALID_BODY,
                "/to",
                "No partition has offset " + at.offset()
                        + (at.offset() > highest ? "; the highest end offset is " + highest : "")
                        + ". Write a time as 2026-01-01T00:00:00Z or in milliseconds.");
    }

    private static PartitionOffsets currentOffsets(OffsetService offsets, TopicPartition partition) {
        return Lookups.getOrThrow(offsets.offsets(partition, -1));
    }
}
