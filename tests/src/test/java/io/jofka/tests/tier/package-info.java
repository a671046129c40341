/** Tiered storage with real nodes and stores. */
@NullMarked
package io.jofka.tests.tier;

import org.jspecify.annotations.NullMarked;
