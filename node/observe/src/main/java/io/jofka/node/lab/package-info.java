/**
 * The failure lab: temporary faults, caused on purpose by a request to any node. Available only where it is enabled.
 */
@NullMarked
package io.jofka.node.lab;

import org.jspecify.annotations.NullMarked;
