package io.jofka.api.model;

import java.util.List;

/**
 * Which copies are deleted and copied again.
 *
 * @param topics their names
 */
public record LinkReset(List<String> topics) {}
