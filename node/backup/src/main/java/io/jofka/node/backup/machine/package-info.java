/** The controller's decisions on restores. Pure. */
@NullMarked
package io.jofka.node.backup.machine;

import org.jspecify.annotations.NullMarked;
