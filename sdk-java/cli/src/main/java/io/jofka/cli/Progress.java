package io.jofka.cli;

import io.jofka.api.VisibleText;
import java.io.PrintStream;
import java.util.Locale;

/** A progress line at the bottom of the terminal. Prints nothing if there is no terminal. Not thread-safe. */
final class Progress implements AutoCloseable {
    private static final int BAR = 20;
    /** The terminal cuts a long line; if it wrapped, each update would leave a line behind. */
    private static final String NO_WRAP = "\u001B[?7l";

    private static final String WRAP = "\u001B[?7h";
    private static final String CLEAR = "\r\u001B[K";

    private final PrintStream err;
    private final boolean isTerminal;
    private boolean shown;

    Progress(PrintStream err, boolean isTerminal) {
        this.err = err;
        this.isTerminal = isTerminal;
    }

    /** Shows a bar for {@code done} of {@code all}. */
    void show(long done, long all, String words) {
        int filled = all <= 0 ? 0 : (int) Math.min(BAR, done * BAR / all);
        show(String.format(
                Locale.ROOT,
                "[%s%s] %3d %%  %,d of %,d %s",
                "#".repeat(filled),
                ".".repeat(BAR - filled),
                all <= 0 ? 0 : Math.min(100, done * 100 / all),
                done,
                all,
                words));
    }

    void show(String line) {
        if (isTerminal) {
            err.print(CLEAR + NO_WRAP + VisibleText.of(line) + WRAP);
            err.flush();
            shown = true;
        }
    }

    /** Makes room for a message. */
    void clear() {
        if (isTerminal) {
            err.print(CLEAR);
            err.flush();
        }
    }

    @Override
    public void close() {
        if (shown) {
            clear();
        }
    }
}
