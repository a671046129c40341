/**
 * The state of the registry as rows of a metadata table ({@link io.jofka.node.registry.machine.RegistryState}), and the decisions that change it
 * ({@link io.jofka.node.registry.machine.RegistryMachine}). Pure; schemas are opaque here.
 */
@NullMarked
package io.jofka.node.registry.machine;

import org.jspecify.annotations.NullMarked;
