package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * A configuration in effect: its value as text, and where it was set.
 *
 * @param unit milliseconds, minutes, hours or bytes; null if the value has none
 * @param validValues the values that it takes, in words
 */
public record ConfigEntry(
        String name,
        String value,
        String type,
        String source,
        boolean isDefault,
        String defaultValue,
        boolean readOnly,
        boolean sensitive,
        String documentation,
        @Nullable String unit,
        @Nullable String validValues) {}
