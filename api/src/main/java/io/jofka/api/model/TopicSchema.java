package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest schema for the keys or values of a topic. Without one, {@code id} and all members after it are null.
 *
 * @param validation off, id or full
 */
public record TopicSchema(
        String validation,
        @Nullable String subject,
        @Nullable Integer id,
        @Nullable Integer version,
        @Nullable String schemaType,
        @Nullable List<String> messages,
        @Nullable String exampleJson) {}
