package io.jofka.node.registry.catalog;

import io.jofka.node.common.Clock;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the registry from this node's metadata, and never reports as missing what the node may not know yet. Thread-safe.
 *
 * @param sources each may copy the schema with an id or GUID from another cluster, and blocks meanwhile
 */
public record RegistryReads(MetadataImages images, Clock clock, List<Consumer<String>> sources) {
    private static final int CATCH_UP_TIMEOUT_MS = 1_000;
    private static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    public RegistryReads(MetadataImages images, Clock clock) {
        this(images, clock, new CopyOnWriteArrayList<>());
    }

    /** Has the schema with this id or GUID copied, if it is unknown and the source of a link has it. */
    public void askSources(String name) {
        if (!state().knows(name)) {
            sources.forEach(source -> source.accept(name));
        }
    }

    public RegistryState state() {
        return new RegistryState(images.current().table(FeatureTable.SCHEMAS));
    }

    /** Reads immutable data from the local state. If the read fails, catches up and tries again. */
    public <T> T readLocalFirst(Function<RegistryState, T> read) {
        try {
            return read.apply(state());
        } catch (RegistryError perhapsStale) {
            return read.apply(awaitLatestState());
        }
    }

    /** Catches up first. Without a controller, it still answers with what it finds. */
    public <T> T readAfterCatchUp(Function<RegistryState, T> read) {
        return catchUp() ? read.apply(state()) : readLocalFirst(read);
    }

    /** A state with all changes that were committed before the call. Waits for an election, and then gives 503. */
    public RegistryState awaitLatestState() {
        long began = clock.nanos();
        while (!catchUp()) {
            if (hasLostController()
                    || Thread.currentThread().isInterrupted()
                    || clock.nanos() - began > ELECTION_NANOS) {
                throw RegistryError.unavailable(
                        "This node cannot reach the active controller, so its schemas may be out of date. Try again.");
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return state();
    }

    private boolean hasLostController() {
        return images.contact() == MetadataImages.ControllerContact.LOST;
    }

    private boolean catchUp() {
        return !hasLostController() && images.catchUp(CATCH_UP_TIMEOUT_MS);
    }
}
