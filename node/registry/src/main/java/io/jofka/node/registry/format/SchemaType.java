package io.jofka.node.registry.format;

/** The schema languages, named as in the registry's API. */
public enum SchemaType {
    AVRO,
    PROTOBUF,
    JSON
}
