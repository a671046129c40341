/** The schema registry, typed topics and search. */
@NullMarked
package io.jofka.tests.schemas;

import org.jspecify.annotations.NullMarked;
