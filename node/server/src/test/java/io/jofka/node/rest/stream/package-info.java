@NullMarked
package io.jofka.node.rest.stream;

import org.jspecify.annotations.NullMarked;
