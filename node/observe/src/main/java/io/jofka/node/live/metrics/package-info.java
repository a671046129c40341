/**
 * Measures the traffic, load, topics and groups of this node, and combines the measurements of all nodes. Start with
 * {@link io.jofka.node.live.metrics.TrafficMeter}, which counts on the path of every request, and {@link
 * io.jofka.node.live.metrics.ClusterStats}, which answers for the whole cluster.
 *
 * <p>Threads: counters may be used by any thread; each meter is read by one thread of {@code monitor}. Uses {@code feed}
 * only for JSON.
 */
@NullMarked
package io.jofka.node.live.metrics;

import org.jspecify.annotations.NullMarked;
