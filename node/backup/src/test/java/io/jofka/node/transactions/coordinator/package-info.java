@NullMarked
package io.jofka.node.transactions.coordinator;

import org.jspecify.annotations.NullMarked;
