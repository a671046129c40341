@NullMarked
package io.jofka.node.live.events;

import org.jspecify.annotations.NullMarked;
