/** The verbs of plans, one in each file. {@link io.jofka.tests.product.actions.Action} says how to add one. */
@NullMarked
package io.jofka.tests.product.actions;

import org.jspecify.annotations.NullMarked;
