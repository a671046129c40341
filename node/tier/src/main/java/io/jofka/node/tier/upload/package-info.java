/** Uploads, retention and cleanup of the tiered partitions that a node leads. Start with {@code Uploader}. */
@NullMarked
package io.jofka.node.tier.upload;

import org.jspecify.annotations.NullMarked;
