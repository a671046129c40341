/** Runs the machines of transactions, writes their markers, and finds those that hang. */
@NullMarked
package io.jofka.node.transactions.coordinator;

import org.jspecify.annotations.NullMarked;
