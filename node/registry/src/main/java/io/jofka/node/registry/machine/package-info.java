/**
 * The state of the registry as rows of a metadata table ({@code RegistryState}), and the decisions that change it
 * ({@code RegistryMachine}). Pure; schemas are opaque here.
 */
@NullMarked
package io.jofka.node.registry.machine;

import org.jspecify.annotations.NullMarked;
