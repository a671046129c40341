package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/** One of the first records of a file, before a schema encodes it. Long texts are cut off. */
public record LoadSample(
        long line, @Nullable String key, @Nullable String value) {}
