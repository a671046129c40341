/** An example of a feature, with every kind of extension. {@code ExampleFeatureIT} adds it to a node. */
@NullMarked
package io.jofka.node.counters;

import org.jspecify.annotations.NullMarked;
