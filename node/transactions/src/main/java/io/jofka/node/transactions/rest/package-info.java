/** Transactions over REST: in one request, or in several. */
@NullMarked
package io.jofka.node.transactions.rest;

import org.jspecify.annotations.NullMarked;
