package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a queue continues.
 *
 * @param to for all partitions: {@code earliest}, {@code latest} or a time in RFC 3339
 * @param offsets for single partitions instead
 * @param includeCancelled whether going back also delivers cancelled records
 * @param force with offsets: forgets the states of all records of those partitions, as a restore needs it
 */
public record QueueReset(
        @Nullable String to,
        @Nullable List<RecordAddress> offsets,
        @Nullable Boolean includeCancelled,
        @Nullable Boolean force) {}
