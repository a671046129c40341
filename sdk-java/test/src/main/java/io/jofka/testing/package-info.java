/**
 * Nodes and clusters that run inside the JVM of a test. Start with {@link io.jofka.testing.JofkaTest} or, without
 * JUnit, {@link io.jofka.testing.EmbeddedNode}. All types are
 * thread-safe.
 */
@NullMarked
package io.jofka.testing;

import org.jspecify.annotations.NullMarked;
