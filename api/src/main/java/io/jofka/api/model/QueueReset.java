package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a queue continues.
 *
 * @param to for all partitions: {@code earliest}, {@code latest} or a time in RFC 3339
 * @param offsets for single partitions instead
 */
public record QueueReset(@Nullable String to, @Nullable List<RecordAddress> offsets) {}
