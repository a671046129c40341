/**
 * Keeps the libraries of embedded nodes apart from those of the application, and from the state that a JVM has only once.
 * Not for use by applications.
 */
@NullMarked
package io.jofka.testing.isolation;

import org.jspecify.annotations.NullMarked;
