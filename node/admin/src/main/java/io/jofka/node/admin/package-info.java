/** The feature that manages topics, nodes, users, ACLs and quotas. */
@NullMarked
package io.jofka.node.admin;

import org.jspecify.annotations.NullMarked;
