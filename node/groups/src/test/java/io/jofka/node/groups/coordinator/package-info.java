@NullMarked
package io.jofka.node.groups.coordinator;

import org.jspecify.annotations.NullMarked;
