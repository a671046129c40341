@NullMarked
package io.jofka.node.rest.body;

import org.jspecify.annotations.NullMarked;
