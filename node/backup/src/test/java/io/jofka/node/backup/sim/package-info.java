@NullMarked
package io.jofka.node.backup.sim;

import org.jspecify.annotations.NullMarked;
