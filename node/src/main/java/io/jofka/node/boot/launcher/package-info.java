/** The commands of the launcher that run a cluster of processes on one machine. Start reading at {@code Launcher}. */
@NullMarked
package io.jofka.node.boot.launcher;

import org.jspecify.annotations.NullMarked;
