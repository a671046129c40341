@NullMarked
package io.jofka.node.broker.replica;

import org.jspecify.annotations.NullMarked;
