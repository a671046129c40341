package io.jofka.node.lab;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Faults of a node that shares its process, which must be neither killed nor suspended. */
record EmbeddedFaults(Runnable stop) implements ProcessFaults {
    @Override
    public void kill() {
        CompletableFuture.delayedExecutor(GRACE_MS, TimeUnit.MILLISECONDS).execute(stop);
    }

    @Override
    public boolean canPause() {
        return false;
    }

    @Override
    public void pause(long ttlMs) {
        throw new IllegalStateException("an embedded node cannot be paused");
    }

    @Override
    public void resumed() {
        // it has never been paused
    }
}
