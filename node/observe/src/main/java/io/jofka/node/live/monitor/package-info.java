/**
 * Exchanges events and metrics between nodes. Start with {@link io.jofka.node.live.monitor.ClusterMonitor}: it polls all
 * other nodes with long polls, which their {@link io.jofka.node.live.monitor.NodeReportServer} answers.
 *
 * <p>Threads: one thread owns the state of the monitor; a virtual one measures topics and groups, because that waits for
 * other nodes. Uses {@code feed}, {@code events} and {@code metrics}.
 */
@NullMarked
package io.jofka.node.live.monitor;

import org.jspecify.annotations.NullMarked;
