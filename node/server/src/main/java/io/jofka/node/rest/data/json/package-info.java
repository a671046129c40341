/**
 * Reads and writes JSON as UTF-8 bytes without an object per value, so that record values are preserved byte for byte.
 * Start with {@link io.jofka.api.json.JsonScanner} and {@link io.jofka.node.rest.data.json.JsonOut}. Used
 * only for records; JSON-B binds small bodies.
 */
@NullMarked
package io.jofka.node.rest.data.json;

import org.jspecify.annotations.NullMarked;
