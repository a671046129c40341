/** Runs the machines of groups. Others use only {@link io.jofka.node.groups.coordinator.ConsumerGroups}. */
@NullMarked
package io.jofka.node.groups.coordinator;

import org.jspecify.annotations.NullMarked;
