package io.jofka.cli;

/**
 * Whether input and messages are connected to a terminal. The launcher finds out, since Java cannot check each stream.
 */
final class Terminal {
    private static final String KNOWN = System.getProperty("jofka.terminal", "");

    private Terminal() {}

    /** Whether the input is typed by a user. */
    static boolean isStdinTerminal() {
        return KNOWN.contains("in");
    }

    /** Whether a user sees the messages. */
    static boolean isStderrTerminal() {
        return KNOWN.contains("err");
    }

    /** Whether a user sees the output. */
    static boolean isStdoutTerminal() {
        return KNOWN.contains("out");
    }
}
