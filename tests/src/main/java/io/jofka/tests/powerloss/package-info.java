/**
 * Builds the folders that a crash could leave, from the recorded file operations of a real node.
 * Start with {@link io.jofka.tests.powerloss.PowerCut}.
 */
@NullMarked
package io.jofka.tests.powerloss;

import org.jspecify.annotations.NullMarked;
