@NullMarked
package io.jofka.node.coordinator;

import org.jspecify.annotations.NullMarked;
