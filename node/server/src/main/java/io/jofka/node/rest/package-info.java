/**
 * Shared by all HTTP services: problems (RFC 9457), query parameters, paging, request ids, logins, and host and origin
 * checks. Start with {@link io.jofka.node.rest.ProblemWriter} and {@link io.jofka.node.rest.RequestFilter}.
 */
@NullMarked
package io.jofka.node.rest;

import org.jspecify.annotations.NullMarked;
