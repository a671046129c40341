package io.jofka.api.model;

/**
 * Offsets whose records are invalid or missing in a file; {@code endOffset} is exclusive.
 *
 * @param lost whether all other replicas have answered that they cannot repair the file
 */
public record DamagedOffsets(long startOffset, long endOffset, String file, String cause, boolean lost) {}
