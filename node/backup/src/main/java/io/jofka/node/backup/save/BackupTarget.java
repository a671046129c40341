package io.jofka.node.backup.save;

import io.jofka.api.batch.BatchReader;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.tier.proto.Manifest;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Where a backup goes, and how.
 *
 * @param tiered reads the manifests of tiered partitions; empty if their objects are in another store, so that their records are copied
 * @param lingerMs how long objects may go on holding deleted records: how often the chunks of a compacted partition are compared with its
 *     log, and the age from which a partly used pack is replaced
 * @param damaged the random parts of the objects that are known to be missing or damaged
 * @param observer gets each batch that is copied, on any thread
 */
record BackupTarget(
        BackupStore store,
        StorePin pin,
        Optional<Function<RemoteLog, CompletableFuture<Manifest>>> tiered,
        long lingerMs,
        Set<Long> damaged,
        Consumer<BatchReader> observer) {
    /** How long a backup waits for a partition, a coordinator or the store. It then goes on without the first two. */
    static final int PATIENCE_MS = 15_000;
}
