/**
 * The settings of a node: what each one accepts, and their validated values. Only {@code boot} reads their sources.
 */
@NullMarked
package io.jofka.node.settings;

import org.jspecify.annotations.NullMarked;
