package io.jofka.node.rest.data.schema;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/** The schemas of topics. The default methods are those of a node without a registry. Thread-safe. */
public interface TopicSchemas {
    TopicSchemas NONE = new TopicSchemas() {};

    /** @param mayDescribe whether the reader may describe a topic, and so read the schemas of its subjects */
    default RecordDecoder decoder(Predicate<String> mayDescribe) {
        return RecordDecoder.NONE;
    }

    /** Whether any schema was ever registered. */
    default boolean isUsed() {
        return false;
    }

    /** Whether the topic requires a schema for keys or values. Quick. */
    default boolean isTyped(String topic) {
        return false;
    }

    /** What identifies a schema in all clusters. */
    default Optional<UUID> guid(int id) {
        return Optional.empty();
    }

    /** The id of the schema with this GUID; of several, one that the topic accepts. May block to fetch metadata, or throw a problem. */
    default Optional<Integer> id(String topic, RecordPart part, UUID guid) {
        return Optional.empty();
    }

    /** Whether the topic has a subject for its keys or values, as far as this node knows. Quick. */
    default boolean hasSubject(String topic) {
        return hasSubject(topic, RecordPart.VALUE) || hasSubject(topic, RecordPart.KEY);
    }

    default boolean hasSubject(String topic, RecordPart part) {
        return false;
    }

    /** Waits until this node knows all schemas that are registered, and returns whether it does. */
    default boolean catchUp() {
        return true;
    }

    /** @param choices shared by the encoders of a request */
    default RecordEncoder encoder(String topic, RecordPart part, Predicate<String> mayDescribe, SchemaChoices choices) {
        return RecordEncoder.NONE;
    }

    /**
     * The bytes as which producers may have stored a key, with each version of the topic's key schema that it fits,
     * newest first. Empty if the topic has no key schema.
     *
     * @param key JSON, or the text of a string without quotes
     */
    default List<byte[]> keyEncodings(String topic, String key) {
        return List.of();
    }

    /** The error for a key without encodings, with the expected form. Empty unless the keys of the topic are typed. */
    default Optional<String> keyMismatch(String topic) {
        return Optional.empty();
    }
}
