package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * How far a search has come.
 *
 * @param remaining offsets that are not scanned yet
 * @param failed records on which the filters could not be evaluated
 * @param firstFailure position of the first such record, and the reason
 */
public record SearchProgress(
        long scanned, long remaining, long failed, @Nullable String firstFailure) {}
