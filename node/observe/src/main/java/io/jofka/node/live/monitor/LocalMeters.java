package io.jofka.node.live.monitor;

import io.jofka.node.live.metrics.ClientGroups;
import io.jofka.node.live.metrics.LoadMeter;
import io.jofka.node.live.metrics.TrafficMeter;

/**
 * Measures this node.
 *
 * @param groups names the groups of the clients in {@code traffic}
 */
public record LocalMeters(TrafficMeter traffic, LoadMeter load, ClientGroups groups) {}
