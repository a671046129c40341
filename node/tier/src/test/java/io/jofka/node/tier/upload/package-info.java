/** Tests of uploads, retention and cleanup. */
@NullMarked
package io.jofka.node.tier.upload;

import org.jspecify.annotations.NullMarked;
