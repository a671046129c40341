package io.jofka.sdk;

import org.jspecify.annotations.Nullable;

/**
 * How {@link TypedTopic} has records encoded.
 *
 * @param schemaId the schema of the values; null to let the node select a version of the topic's subject
 * @param message the Protobuf message of the values; null for the first
 */
public record JsonEncoding(
        Input input, @Nullable Integer schemaId, @Nullable String message, ProducerConfig.Acks acks) {
    public static final JsonEncoding DEFAULT = new JsonEncoding(Input.JSON, null, null, ProducerConfig.Acks.ALL);

    /** What the keys and values are. */
    public enum Input {
        /** Plain JSON. */
        JSON,
        /** Objects with a string for each cell of a row, which the node converts to the type of its field. */
        CELLS,
        /** Encoded already; the node only checks them. */
        STORED
    }
}
