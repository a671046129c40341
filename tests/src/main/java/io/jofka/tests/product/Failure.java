package io.jofka.tests.product;

import io.jofka.tests.product.plan.Plan;
import io.jofka.tests.product.site.Transcript;

/**
 * How a run has failed.
 *
 * @param plan its steps up to the one that has failed
 * @param rule the name of the broken rule, or the type of an unexpected exception
 */
public record Failure(Plan plan, String rule, String message, Transcript transcript) {}
