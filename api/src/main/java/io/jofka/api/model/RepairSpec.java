package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * Either {@code scrub}, which checks all replicas of a partition in the background, or {@code acceptLoss}, which gives
 * up the damaged records that no running replica has.
 */
public record RepairSpec(@Nullable Boolean scrub, @Nullable Boolean acceptLoss) {}
