package io.jofka.runner;

/** Ends a run before its tests, with a message for the user. */
final class RunFailure extends RuntimeException {
    RunFailure(String message) {
        super(message);
    }
}
