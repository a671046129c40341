/** The feature that produces and reads records. */
@NullMarked
package io.jofka.node.records;

import org.jspecify.annotations.NullMarked;
