package io.jofka.api.model;

/** The newest schemas for the keys and values of a topic. */
public record TopicSchemas(TopicSchema key, TopicSchema value) {}
