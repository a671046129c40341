package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/** The key and value of a record after encoding or decoding. A part without a schema is null, and so are all after an error. */
public record ConvertedRecord(
        @Nullable String keyBase64,
        @Nullable String valueBase64,
        @Nullable String keyJson,
        @Nullable String valueJson,
        @Nullable String error) {}
