/** Tests that run the command line in their own process. */
@NullMarked
package io.jofka.cli;

import org.jspecify.annotations.NullMarked;
