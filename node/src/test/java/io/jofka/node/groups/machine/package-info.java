@NullMarked
package io.jofka.node.groups.machine;

import org.jspecify.annotations.NullMarked;
