package io.jofka.spring;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * A listener or a worker that can be started any number of times.
 *
 * @param name the bean and its method, such as {@code billing.bill}
 */
record Endpoint(String name, Supplier<Running> start) {
    /** What listeners and workers have in common once they are started. */
    record Running(Supplier<Optional<String>> problem, Runnable close) {}
}
