package io.jofka.api.model;

import java.util.List;

/**
 * How far a group or queue has come in a partition.
 *
 * @param offset the committed offset, or the first that a queue has not taken
 * @param open opaque pages with the earlier records of a queue that are not done
 */
public record CutPosition(String name, String topic, int partition, long offset, List<String> open) {}
