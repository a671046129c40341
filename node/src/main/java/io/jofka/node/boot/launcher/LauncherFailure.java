package io.jofka.node.boot.launcher;

/** Ends a command with a message for its user. */
final class LauncherFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    LauncherFailure(String message) {
        super(message);
    }
}
