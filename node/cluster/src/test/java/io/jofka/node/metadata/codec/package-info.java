@NullMarked
package io.jofka.node.metadata.codec;

import org.jspecify.annotations.NullMarked;
