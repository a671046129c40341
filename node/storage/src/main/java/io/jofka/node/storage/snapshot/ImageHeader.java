package io.jofka.node.storage.snapshot;

/**
 * What an image contains: all metadata up to and including {@code index}, written in {@code term}.
 *
 * @param schemaVersion version of the tables
 */
public record ImageHeader(long index, int term, String clusterId, int schemaVersion) {}
