package io.jofka.node.controller.runtime;

import io.jofka.node.consensus.MetadataLog;
import io.jofka.node.metadata.MetadataImage;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;

/** Checkpoints of the engine without images beside them, written at once. One thread. */
final class SimulatedSnapshots implements ImageSnapshots {
    private final MetadataLog log;
    private final int everyBytes;
    private long bytes;

    SimulatedSnapshots(MetadataLog log, int everyBytes) {
        this.log = log;
        this.everyBytes = everyBytes;
    }

    @Override
    public MetadataImage load(long index, int term, Iterator<byte[]> records) {
        return index < 0 ? MetadataImage.empty() : SnapshotStore.decode(index, term, records);
    }

    @Override
    public void applied(long more) {
        bytes += more;
    }

    @Override
    public void takeIfDue(MetadataImage image) {
        if (bytes >= everyBytes) {
            take(image, new CompletableFuture<>());
        }
    }

    @Override
    public void take(MetadataImage image, CompletableFuture<Long> done) {
        bytes = 0;
        try {
            log.snapshot(image.index(), image.term(), SnapshotStore.encode(image));
            done.complete(image.index());
        } catch (RuntimeException e) {
            // an engine that has just begun anew does not know yet that so much is committed
            done.completeExceptionally(e);
        }
    }
}
