/** Copies a schema registry through its REST API. */
@NullMarked
package io.jofka.cli.registry;

import org.jspecify.annotations.NullMarked;
