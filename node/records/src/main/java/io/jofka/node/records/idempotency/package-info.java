/**
 * Makes a REST produce request with an {@code Idempotency-Key} take effect once. Begin at {@link
 * io.jofka.node.records.idempotency.IdempotencyService}. Keys are records of an internal topic; each node keeps a {@link io.jofka.node.records.idempotency.KeyIndex}
 * of them, and {@link io.jofka.node.records.idempotency.IdempotencyMachine} decides by the records of a key.
 */
@NullMarked
package io.jofka.node.records.idempotency;

import org.jspecify.annotations.NullMarked;
