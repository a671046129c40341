/** Metadata snapshots as H2 databases that can be queried with SQL; the only package that uses H2. */
@NullMarked
package io.jofka.node.storage.snapshot;

import org.jspecify.annotations.NullMarked;
