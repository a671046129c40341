@NullMarked
package io.jofka.node.groups.streams;

import org.jspecify.annotations.NullMarked;
