package io.jofka.node.tier.backup;

import io.jofka.node.tier.proto.Chunk;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.store.VerifiedReads;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Deletes backups, and then the chunks that no backup names. Blocks; the caller holds the pin, so no backup is being written. */
record BackupCleanup(BackupStore store, StorePin pin) {
    /** Only reads, and needs no pin. The chunks of a running backup count as unused. */
    static boolean hasUnusedChunks(BackupStore store) {
        Set<String> unused = chunks(store);
        Set<Long> seen = new HashSet<>();
        for (BackupStore.Listed listed : store.list()) {
            store.readStored(listed).ifPresent(found -> keep(store, found, seen, unused));
        }
        return !unused.isEmpty();
    }

    /** Returns why chunks may be left. */
    Optional<String> delete(List<BackupStore.Listed> backups) {
        Set<String> unused = chunks(store);
        for (BackupStore.Listed backup : backups.reversed()) {
            pin.renew();
            store.delete(backup);
        }
        Set<String> deleted = backups.stream().map(BackupStore.Listed::key).collect(Collectors.toSet());
        Set<Long> seen = new HashSet<>();
        for (BackupStore.Listed listed : store.list()) {
            if (deleted.contains(listed.key())) {
                // a listing may lag
                continue;
            }
            pin.renew();
            Optional<BackupStore.Stored> found = store.readStored(listed);
            if (found.isEmpty()) {
                return Optional.of("No chunk is deleted, because the manifest of the backup of " + listed.time()
                        + " cannot be read. Put " + listed.key() + " back, or run 'jofka backup delete --at "
                        + listed.time() + "'.");
            }
            keep(store, found.get(), seen, unused);
        }
        for (String key : unused) {
            pin.renew();
            store.store().delete(key).join();
        }
        return Optional.empty();
    }

    private static Set<String> chunks(BackupStore store) {
        return new HashSet<>(
                new VerifiedReads(store.store()).sizes(store.chunkDirectory()).keySet());
    }

    /** Takes the objects that a backup names out of the unused ones. */
    private static void keep(BackupStore store, BackupStore.Stored backup, Set<Long> seen, Set<String> unused) {
        objectIds(backup).filter(seen::add).forEach(id -> {
            unused.remove(store.key(id));
            unused.remove(store.damageMarker(id));
        });
    }

    private static LongStream objectIds(BackupStore.Stored stored) {
        return LongStream.concat(
                LongStream.of(stored.head().getBase().getRandom()),
                BackupContents.allLogs(stored.backup())
                        .flatMapToLong(log -> LongStream.concat(
                                log.getChunksList().stream().mapToLong(Chunk::getRandom),
                                log.getTiered().getObjectsList().stream().mapToLong(DataObject::getRandom))));
    }
}
