/**
 * Converts records between plain JSON and the bytes of a typed topic without storing or reading any, for clients that send and
 * fetch batches themselves. Start at {@link io.jofka.node.records.convert.ConversionRoutes}.
 */
@NullMarked
package io.jofka.node.records.convert;

import org.jspecify.annotations.NullMarked;
