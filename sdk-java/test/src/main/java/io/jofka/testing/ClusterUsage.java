package io.jofka.testing;

import java.util.HashSet;
import java.util.Set;

/**
 * The tests that use a cluster at the moment. A test that has failed halfway must not fail those after it, but a test that runs
 * beside it may have stopped a node on purpose. Thread-safe.
 */
final class ClusterUsage {
    private final Set<String> tests = new HashSet<>();
    private boolean needsCleanup;

    /** Waits for a cleanup that is in progress. */
    synchronized void begin(String test) {
        tests.add(test);
    }

    /** Runs the cleanup if a test has failed and no test uses the cluster any more, also in a thread that is interrupted. */
    synchronized void end(String test, boolean hasFailed, Runnable cleanup) {
        tests.remove(test);
        needsCleanup |= hasFailed;
        if (needsCleanup && tests.isEmpty()) {
            needsCleanup = false;
            boolean wasInterrupted = Thread.interrupted();
            try {
                cleanup.run();
            } finally {
                if (wasInterrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
