/**
 * Protects the HTTP listener against malicious and slow clients: limits for the web server, and a guard over its
 * connections.
 */
@NullMarked
package io.jofka.node.rest.transport;

import org.jspecify.annotations.NullMarked;
