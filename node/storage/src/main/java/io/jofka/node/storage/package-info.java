/**
 * The interface of logs on disk: {@link io.jofka.node.storage.Log}, its settings and its failures. Implemented in
 * {@code storage.log}.
 */
@NullMarked
package io.jofka.node.storage;

import org.jspecify.annotations.NullMarked;
