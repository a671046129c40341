package io.jofka.node.tier.backup;

import io.jofka.node.metadata.BackupPins;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.Backup;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.store.ForwardingStore;
import io.jofka.node.tier.store.ObjectStore;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Wraps the store for tiering, and ignores deletions of objects that a backup references. Later sweeps retry them. */
public final class RetainingStore extends ForwardingStore {
    private static final long LISTING_MS = 60_000;

    private final ObjectStore store;
    private final BackupContext cluster;
    private final Executor threads;
    private List<String> backupKeys = List.of();
    private long revision = -1;
    private long listedMs;
    /** The sorted random parts of the keys; null if a backup cannot be read. */
    private long @Nullable [] referencedIds = new long[0];

    /** @param threads may block */
    public RetainingStore(ObjectStore store, BackupContext cluster, Executor threads) {
        super(store);
        this.store = store;
        this.cluster = cluster;
        this.threads = threads;
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return CompletableFuture.supplyAsync(() -> ObjectKey.parse(key).filter(this::isNeeded), threads)
                .thenCompose(needed -> needed.isPresent() ? CompletableFuture.allOf() : store.delete(key));
    }

    /** A backup that pins later cannot name the object, since no pointer leads to it any more. */
    private synchronized boolean isNeeded(ObjectKey key) {
        ClusterImage image = cluster.currentImage();
        if (BackupPins.live(image, cluster.wallMs()).containsKey(BackupPins.STORE)) {
            return true;
        } else if (key.manifest()) {
            return false;
        }
        if (image.table(BackupPins.TABLE).revision() != revision || cluster.wallMs() - listedMs > LISTING_MS) {
            readBackups();
            revision = image.table(BackupPins.TABLE).revision();
            listedMs = cluster.wallMs();
        }
        return referencedIds == null || Arrays.binarySearch(referencedIds, key.random()) >= 0;
    }

    private void readBackups() {
        BackupStore backups = new BackupStore(
                store, TierTables.generation(cluster.currentImage()).orElseThrow());
        List<BackupStore.Listed> all = backups.list();
        List<String> keys = all.stream().map(BackupStore.Listed::key).toList();
        // only after a deletion must all be read again
        long[] known = Set.copyOf(keys).containsAll(backupKeys) ? referencedIds : null;
        Set<String> read = known == null ? Set.of() : Set.copyOf(backupKeys);
        long[] found = known == null ? new long[0] : known;
        for (BackupStore.Listed listed :
                all.stream().filter(one -> !read.contains(one.key())).toList()) {
            Optional<Backup> backup = backups.read(listed);
            if (backup.isEmpty()) {
                referencedIds = null;
                return;
            }
            long[] before = found;
            found = LongStream.concat(
                            LongStream.of(before),
                            backup.get().getLogsList().stream()
                                    .flatMap(log -> log.getTiered().getObjectsList().stream())
                                    .mapToLong(DataObject::getRandom)
                                    .filter(random -> Arrays.binarySearch(before, random) < 0))
                    .sorted()
                    .toArray();
        }
        referencedIds = found;
        backupKeys = keys;
    }
}
