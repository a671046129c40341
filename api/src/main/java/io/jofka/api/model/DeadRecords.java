package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects dead records of a queue: either all, or those listed. */
public record DeadRecords(@Nullable Boolean all, @Nullable List<RecordAddress> records) {}
