package io.jofka.api.model;

import java.util.List;

/**
 * The damage in the replicas of a partition.
 *
 * @param givenUp the offsets whose loss this request has accepted
 */
public record DamageReport(String topic, int partition, List<ReplicaDamage> replicas, List<DamagedOffsets> givenUp) {}
