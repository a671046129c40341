/**
 * Who may do what: users with their SCRAM credentials, the server side of SCRAM, and Kafka's model of ACLs. {@link
 * io.jofka.node.access.AccessRules} decides requests by the ACLs of an {@link io.jofka.node.access.AclIndex}. Pure.
 */
@NullMarked
package io.jofka.node.access;

import org.jspecify.annotations.NullMarked;
