/** The feature of groups and committed offsets. */
@NullMarked
package io.jofka.node.groups;

import org.jspecify.annotations.NullMarked;
