package io.jofka.cli;

import io.jofka.api.Units;
import java.time.Duration;
import picocli.CommandLine;

/** Reads a duration; a number without a unit is in seconds. */
final class Seconds implements CommandLine.ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        try {
            Usage.rejectIf(text.startsWith("-"), "'" + text + "' is negative");
            return Duration.ofMillis(Units.durationMs(text.matches("[\\d.]+") ? text + "s" : text));
        } catch (IllegalArgumentException e) {
            throw new CommandLine.TypeConversionException(e.getMessage());
        }
    }
}
