@NullMarked
package io.jofka.node.metadata.decide;

import org.jspecify.annotations.NullMarked;
