package io.jofka.node.registry.catalog;

import io.jofka.node.common.Clock;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Reads the registry from this node's metadata, and never reports as missing what the node may not know yet. Thread-safe. */
public record RegistryReads(MetadataImages images, Clock clock) {
    private static final int ATTEMPT_MS = 1_000;
    private static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    public RegistryState state() {
        return new RegistryState(images.current().table(FeatureTable.SCHEMAS));
    }

    /** For answers that never change. Catches up only to confirm a refusal. */
    public <T> T local(Function<RegistryState, T> read) {
        try {
            return read.apply(state());
        } catch (RegistryError perhapsStale) {
            return read.apply(confirmed());
        }
    }

    /** Catches up first. Without a controller, it still answers with what it finds. */
    public <T> T recent(Function<RegistryState, T> read) {
        return catchUp() ? read.apply(state()) : local(read);
    }

    /** A state with all changes that were committed before the call. Waits for an election, and then gives 503. */
    public RegistryState confirmed() {
        long began = clock.nanos();
        while (!catchUp()) {
            if (isCutOff() || Thread.currentThread().isInterrupted() || clock.nanos() - began > ELECTION_NANOS) {
                throw RegistryError.unavailable(
                        "This node cannot reach the active controller, so its schemas may be out of date. Try again.");
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return state();
    }

    private boolean isCutOff() {
        return images.contact() == MetadataImages.ControllerContact.LOST;
    }

    private boolean catchUp() {
        try {
            return !isCutOff() && images.catchUp(ATTEMPT_MS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
