package io.jofka.node.backup.save;

import io.jofka.node.metadata.BackupPins;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.store.ForwardingStore;
import io.jofka.node.tier.store.ObjectStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongPredicate;

/** Wraps the store for tiering, and ignores deletions of objects that a backup references. Later sweeps retry them. */
public final class RetainingStore extends ForwardingStore {
    private static final long LISTING_MS = 60_000;

    private final ObjectStore store;
    private final BackupContext cluster;
    private final Executor threads;
    private final UsedObjects used = new UsedObjects();
    private long revision = -1;
    private long listedMs;
    private LongPredicate isUsed = _ -> true;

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
            BackupStore backups =
                    new BackupStore(store, TierTables.generation(image).orElseThrow());
            isUsed = used.read(backups, backups::list)::isUsed;
            revision = image.table(BackupPins.TABLE).revision();
            listedMs = cluster.wallMs();
        }
        return isUsed.test(key.random());
    }
}
