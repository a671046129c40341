/** What JAX-RS resources share: reading bodies, mapping faults, and waiting for changes of the metadata. */
@NullMarked
package io.jofka.node.rest.resource;

import org.jspecify.annotations.NullMarked;
