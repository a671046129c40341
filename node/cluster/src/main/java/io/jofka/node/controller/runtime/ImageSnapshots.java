package io.jofka.node.controller.runtime;

import io.jofka.node.metadata.MetadataImage;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;

/**
 * Port for snapshots of the metadata image. The engine's thread calls {@link #load}, the controller's loop everything
 * else.
 */
interface ImageSnapshots {
    /** Returns the image of an engine checkpoint; index -1 for an empty log. */
    MetadataImage load(long index, int term, Iterator<byte[]> records);

    /** Counts the bytes applied since the last snapshot. */
    void applied(long bytes);

    void takeIfDue(MetadataImage image);

    /** Takes a snapshot; {@code done} completes with its index when it is on disk. */
    void take(MetadataImage image, CompletableFuture<Long> done);
}
