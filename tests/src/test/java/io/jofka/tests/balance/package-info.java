/** Clusters that grow, shrink and lose brokers. */
@NullMarked
package io.jofka.tests.balance;

import org.jspecify.annotations.NullMarked;
