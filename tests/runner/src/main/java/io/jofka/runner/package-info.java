/**
 * The program behind {@code ./jofka test}. It builds first, and then lets a few long-lived JVMs take test classes from one
 * queue, so that no module waits for the tests of another and every failure is reported. Start reading at {@link
 * io.jofka.runner.Main}.
 */
@NullMarked
package io.jofka.runner;

import org.jspecify.annotations.NullMarked;
