/** Routes the requests of the REST data path, which bypass JAX-RS. Handlers run on virtual threads and may block. */
@NullMarked
package io.jofka.node.rest.data;

import org.jspecify.annotations.NullMarked;
