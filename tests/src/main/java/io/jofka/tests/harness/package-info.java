/**
 * Starts servers as child processes and puts faults on the connections between them. Start with {@link
 * io.jofka.tests.harness.TestCluster}, or {@link io.jofka.tests.harness.TestNode} for a single node.
 */
@NullMarked
package io.jofka.tests.harness;

import org.jspecify.annotations.NullMarked;
