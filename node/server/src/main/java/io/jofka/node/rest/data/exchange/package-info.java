/**
 * Request bodies, responses, limits and media types of the data path. Start with {@link
 * io.jofka.node.rest.data.exchange.RequestBody} and {@link io.jofka.node.rest.data.exchange.ResponseSender}. {@link
 * io.jofka.node.rest.data.exchange.DataLimits} lists all limits.
 */
@NullMarked
package io.jofka.node.rest.data.exchange;

import org.jspecify.annotations.NullMarked;
