@NullMarked
package io.jofka.node.transactions.machine;

import org.jspecify.annotations.NullMarked;
