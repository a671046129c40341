/** Plans as text, with one action on each line, and their shrinking. Start with {@link io.jofka.tests.product.plan.Plan}. */
@NullMarked
package io.jofka.tests.product.plan;

import org.jspecify.annotations.NullMarked;
