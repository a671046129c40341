/** Object stores: S3-compatible buckets and folders. Start with {@code ObjectStore}. */
@NullMarked
package io.jofka.node.tier.store;

import org.jspecify.annotations.NullMarked;
