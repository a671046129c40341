/** The configuration keys of topics, nodes, groups and client metrics, and their valid values. */
@NullMarked
package io.jofka.node.metadata.config;

import org.jspecify.annotations.NullMarked;
