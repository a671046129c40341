package io.jofka.node.backup.save;

import com.google.common.primitives.Longs;
import io.jofka.node.tier.store.VerifiedReads;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Deletes the backups of one store, and then the objects that no backup names. Backups and compaction go on meanwhile. Thread-safe; blocks.
 *
 * <p>A backup names only objects that it writes, and those of a backup that exists at its start. So an object is unused for good if it was
 * listed before a time at which no backup was running, and no backup of that time names it.
 */
record BackupCleanup(BackupContext cluster, BackupStore store, UsedObjects used, BooleanSupplier isStopping) {
    /** Also deletes what a failed backup or cleanup has left. Returns why objects may be left. */
    Optional<String> delete(List<BackupStore.Listed> backups) {
        forEach(backups, store::delete);
        UsedObjects.Usage usage = used.read(store, () -> without(backups, store.list()));
        if (usage.unreadable().isEmpty()) {
            long[] chunks = unusedChunks(usage::isUsed);
            DamageMarkers markers = DamageMarkers.of(store);
            Set<Long> marked = markers.list();
            marked.removeIf(usage::isUsed);
            if (!backups.isEmpty() || chunks.length > 0 || !marked.isEmpty()) {
                usage = used.read(
                        store, () -> without(backups, StorePin.betweenBackups(cluster, isStopping, store::list)));
                LongPredicate isUsed = usage::isUsed;
                forEach(
                        Longs.asList(
                                LongStream.of(chunks).filter(isUsed.negate()).toArray()),
                        random -> store.store().delete(store.key(random)).join());
                forEach(marked.stream().filter(isUsed.negate()::test).toList(), markers::remove);
            }
        }
        return usage.unreadable()
                .map(listed -> "No chunk is deleted, because the manifest of the backup of " + listed.time()
                        + " cannot be read. Put " + store.unreadableKey(listed)
                        + " back, or delete that backup.");
    }

    /** A listing may lag. */
    private static List<BackupStore.Listed> without(List<BackupStore.Listed> deleted, List<BackupStore.Listed> all) {
        Set<String> keys = deleted.stream().map(BackupStore.Listed::key).collect(Collectors.toSet());
        return all.stream().filter(one -> !keys.contains(one.key())).toList();
    }

    /** Among them are those of a running backup. Format 2 kept the markers of damage in this directory, from where they are moved. */
    private long[] unusedChunks(LongPredicate isUsed) {
        LongStream.Builder unused = LongStream.builder();
        List<String> markers = new ArrayList<>();
        new VerifiedReads(store.store())
                .list(store.chunkDirectory(), "", entry -> {
                    if (entry.key().endsWith(BackupStore.DAMAGED)) {
                        markers.add(entry.key());
                    }
                    DamageMarkers.randomPart(entry.key()).stream()
                            .filter(isUsed.negate())
                            .forEach(unused);
                })
                .join();
        forEach(markers, key -> {
            DamageMarkers.randomPart(key.replace(BackupStore.DAMAGED, "")).ifPresent(DamageMarkers.of(store)::add);
            store.store().delete(key).join();
        });
        return unused.build().toArray();
    }

    private <T> void forEach(Collection<T> items, Consumer<T> call) {
        var _ = cluster.inParallel(BackupContext.STORE_THREADS, items, item -> {
            if (isStopping.getAsBoolean()) {
                throw BackupContext.rejection("The node is shutting down.");
            }
            call.accept(item);
            return true;
        });
    }
}
