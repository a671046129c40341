/** Links from Kafka and between clusters. */
@NullMarked
package io.jofka.tests.links;

import org.jspecify.annotations.NullMarked;
