@NullMarked
package io.jofka.node.sim;

import org.jspecify.annotations.NullMarked;
