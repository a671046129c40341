@NullMarked
package io.jofka.node.live.feed;

import org.jspecify.annotations.NullMarked;
