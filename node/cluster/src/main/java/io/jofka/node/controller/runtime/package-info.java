/**
 * Manages the cluster metadata on every node. Start with {@link io.jofka.node.controller.runtime.MetadataPlane}: its {@link
 * io.jofka.node.controller.runtime.ControllerLoop} applies committed records to the image that all threads read and, on the
 * active controller, decides commands with the pure state machine in {@code metadata}.
 *
 * <p>Threads: the loop owns all state; other threads submit commands and receive futures. Uses {@code consensus},
 * {@code metadata} and the snapshots of {@code storage}.
 */
@NullMarked
package io.jofka.node.controller.runtime;

import org.jspecify.annotations.NullMarked;
