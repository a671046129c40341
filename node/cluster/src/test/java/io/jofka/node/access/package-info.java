@NullMarked
package io.jofka.node.access;

import org.jspecify.annotations.NullMarked;
