/** Reaches the manager of MicroProfile OpenAPI, which is private to this package. */
@NullMarked
package io.helidon.microprofile.openapi;

import org.jspecify.annotations.NullMarked;
