/** The applications of a plan. They call REST, Kafka's clients or the SDK, and tell the model what they have seen. */
@NullMarked
package io.jofka.tests.product.clients;

import org.jspecify.annotations.NullMarked;
