package io.jofka.node.rest.data.schema;

/** The parts of a record that can have a schema. */
public enum RecordPart {
    KEY,
    VALUE
}
