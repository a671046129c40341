/** The JAX-RS resources of groups and offsets. */
@NullMarked
package io.jofka.node.groups.rest;

import org.jspecify.annotations.NullMarked;
