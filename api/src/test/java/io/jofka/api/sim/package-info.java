/** Chooses the seeds of simulations and other random tests, for all modules. */
@NullMarked
package io.jofka.api.sim;

import org.jspecify.annotations.NullMarked;
