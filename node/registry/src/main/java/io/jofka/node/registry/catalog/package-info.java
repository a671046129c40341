/** Reads and changes the schemas of the cluster, and keeps those parsed that are in use. */
@NullMarked
package io.jofka.node.registry.catalog;

import org.jspecify.annotations.NullMarked;
