/**
 * Who callers are, what they may do and how much of it: {@link io.jofka.node.security.AccessControl} has the three
 * parts that all interfaces use. Most classes are thread-safe; there are no threads of their own.
 */
@NullMarked
package io.jofka.node.security;

import org.jspecify.annotations.NullMarked;
