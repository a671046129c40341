/** Queues with all kinds of workers. */
@NullMarked
package io.jofka.tests.queues;

import org.jspecify.annotations.NullMarked;
