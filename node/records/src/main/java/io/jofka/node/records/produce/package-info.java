/**
 * Converts request bodies to record batches and appends them: JSON, NDJSON, CloudEvents, raw values and binary batches.
 * Start with {@link io.jofka.node.records.produce.ProduceRoutes}. All writes go through {@code
 * broker.ProduceService}.
 */
@NullMarked
package io.jofka.node.records.produce;

import org.jspecify.annotations.NullMarked;
