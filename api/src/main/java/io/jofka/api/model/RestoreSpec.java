package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/** What to restore from the store at {@code url}. {@code acceptLoss} goes on although objects are missing or damaged. */
public record RestoreSpec(
        String url, @Nullable String generation, @Nullable Boolean acceptLoss) {}
