@NullMarked
package io.jofka.node.live.monitor;

import org.jspecify.annotations.NullMarked;
