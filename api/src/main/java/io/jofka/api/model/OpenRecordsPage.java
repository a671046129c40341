package io.jofka.api.model;

/**
 * Records of a queue that are not done.
 *
 * @param open a page from a cut
 */
public record OpenRecordsPage(String topic, int partition, String open) {}
