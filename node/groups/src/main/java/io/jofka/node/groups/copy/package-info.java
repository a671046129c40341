/** Decides how the offsets of a group in another cluster, or in a backup, become those of a group here. Links and restores use it. */
@NullMarked
package io.jofka.node.groups.copy;

import org.jspecify.annotations.NullMarked;
