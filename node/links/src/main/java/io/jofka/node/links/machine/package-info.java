/** What a leader copies next, and when it stops: {@link io.jofka.node.links.machine.CopyMachine}. No I/O, threads or clocks. */
@NullMarked
package io.jofka.node.links.machine;

import org.jspecify.annotations.NullMarked;
