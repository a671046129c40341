@NullMarked
package io.jofka.node.live.metrics;

import org.jspecify.annotations.NullMarked;
