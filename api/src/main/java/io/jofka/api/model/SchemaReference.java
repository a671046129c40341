package io.jofka.api.model;

/** A schema that another one uses. {@code name} is the Avro type, the Protobuf import or the {@code $ref}. */
public record SchemaReference(String name, String subject, int version) {}
