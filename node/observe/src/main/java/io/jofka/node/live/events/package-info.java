/**
 * Events of the cluster, and the incidents that they add up to. Start with {@link io.jofka.node.live.events.EventLog}, to
 * which the whole node publishes; {@link io.jofka.node.live.events.Incidents} measures how the cluster recovers from a
 * failure.
 *
 * <p>Threads: events come from any thread; incidents are owned by the thread of {@code monitor}. Uses {@code feed} and
 * {@code metrics}.
 */
@NullMarked
package io.jofka.node.live.events;

import org.jspecify.annotations.NullMarked;
