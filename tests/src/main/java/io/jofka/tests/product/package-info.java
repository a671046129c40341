/** Runs plans against real nodes and compares what users see with one model. Start with {@link io.jofka.tests.product.PlanRun}. */
@NullMarked
package io.jofka.tests.product;

import org.jspecify.annotations.NullMarked;
