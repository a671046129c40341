/**
 * Reads small JSON bodies into records: parses them strictly, checks them against the record and reports every fault
 * with its location. Begin at {@link io.jofka.node.rest.body.JsonBodies}. Bodies with records to store are read by
 * {@code rest.data.produce} instead, which keeps each value byte for byte.
 */
@NullMarked
package io.jofka.node.rest.body;

import org.jspecify.annotations.NullMarked;
