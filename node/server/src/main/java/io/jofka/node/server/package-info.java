/**
 * The seam between the platform and the features. A feature is a {@link io.jofka.node.server.FeatureType}: it gets a
 * {@link io.jofka.node.server.FeatureContext} and registers what it serves with {@link
 * io.jofka.node.server.Extensions}. docs/internals/architecture.md has the steps.
 */
@NullMarked
package io.jofka.node.server;

import org.jspecify.annotations.NullMarked;
