package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * The key and value of a record after encoding or decoding. A part without a schema is null, and so are all after an error.
 *
 * @param valueFit if the value was read for a class: {@code exact} if the class has all its fields, otherwise {@code partial}
 */
public record ConvertedRecord(
        @Nullable String keyBase64,
        @Nullable String valueBase64,
        @Nullable String keyJson,
        @Nullable String valueJson,
        @Nullable String keyFit,
        @Nullable String valueFit,
        @Nullable String error) {}
