package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One node, or all nodes of a rack.
 *
 * @param rack null for a single node
 * @param survivable whether the cluster survives its loss
 */
public record FailureDomain(@Nullable String rack, List<Integer> nodes, boolean survivable) {}
