/**
 * Live events, metrics and record flow of the whole cluster. Start with {@link io.jofka.node.live.LivePlane}, which
 * creates everything below: {@code monitor} collects from all nodes, {@code events} and {@code metrics} say what it
 * means, and {@code feed} sends it to the readers of this node.
 *
 * <p>Threads: one monitors the cluster, one measures topics and groups, and each reader follows feeds on its own. None
 * of the packages below uses this one.
 */
@NullMarked
package io.jofka.node.live;

import org.jspecify.annotations.NullMarked;
