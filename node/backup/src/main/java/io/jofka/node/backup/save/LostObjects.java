package io.jofka.node.backup.save;

import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.tier.store.VerifiedReads;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the objects of backups that the store has lost, such as by a lifecycle rule. Blocks. */
record LostObjects(BackupContext cluster, BackupStore store, UsedObjects used) {
    /** Marks them, so that the next backup saves their records anew, and the backups that need them. Returns a message about new losses. */
    Optional<String> mark() {
        DamageMarkers markers = DamageMarkers.of(store);
        Set<Long> known = markers.list();
        List<NamedObjects.Named> suspects = Stream.concat(unlistedChunks(), suspectsOfNewest())
                .filter(object -> !known.contains(object.random()))
                .toList();
        List<NamedObjects.Named> lost = cluster
                .inParallel(
                        BackupContext.STORE_THREADS,
                        suspects,
                        one -> Optional.of(one).filter(this::isLost))
                .stream()
                .flatMap(Optional::stream)
                .toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        var _ = cluster.inParallel(BackupContext.STORE_THREADS, lost, object -> {
            markers.add(object.random());
            return object;
        });
        List<BackupStore.Listed> damaged = markBackups(lost);
        return damaged.isEmpty()
                ? Optional.empty()
                : Optional.of("The store has lost objects, such as "
                        + lost.getFirst().key() + ". That damages "
                        + damaged.size() + " of the backups from "
                        + damaged.getLast().time() + " to "
                        + damaged.getFirst().time() + ". Check the lifecycle rules of the store.");
    }

    /** Of all backups. Their sizes are unknown, and given as 0. */
    private Stream<NamedObjects.Named> unlistedChunks() {
        long[] named = used.read(store, store::list).named().chunks();
        BitSet listed = new BitSet();
        new VerifiedReads(store.store())
                .list(
                        store.chunkDirectory(),
                        "",
                        entry -> DamageMarkers.randomPart(entry.key()).stream()
                                .mapToInt(random -> Arrays.binarySearch(named, random))
                                .filter(index -> index >= 0)
                                .forEach(listed::set))
                .join();
        return IntStream.range(0, named.length)
                .filter(index -> !listed.get(index))
                .mapToObj(index -> new NamedObjects.Named(store.key(named[index]), named[index], 0));
    }

    /** These include tiered objects, and objects of the wrong size. */
    private Stream<NamedObjects.Named> suspectsOfNewest() {
        Backup newest = store.list().stream().findFirst().flatMap(store::read).orElse(Backup.getDefaultInstance());
        // a partition with several directories may still have objects in the source of its restore
        List<SavedLog> logs = BackupContents.allLogs(newest)
                .map(log -> log.getTiered().getFoldersCount() > 1
                        ? log.toBuilder().clearTiered().build()
                        : log)
                .toList();
        return NamedObjects.unlisted(cluster, store, newest, logs).stream();
    }

    /** A listing may lag, so this reads from the last byte on. */
    private boolean isLost(NamedObjects.Named object) {
        return new VerifiedReads(store.store())
                .read(object.key(), Math.max(0, object.bytes() - 1), 2, bytes -> bytes.length, _ -> {})
                .join()
                .filter(length -> length == 1 || object.bytes() == 0)
                .isEmpty();
    }

    /** Newest first. None needs an object that was deleted meanwhile with its backups. */
    private List<BackupStore.Listed> markBackups(List<NamedObjects.Named> lost) {
        List<BackupStore.Listed> damaged = new ArrayList<>();
        for (BackupStore.Read read : store.readAll(store.list())) {
            if (read.stored()
                    .map(ObjectIds::of)
                    .filter(named -> lost.stream().noneMatch(object -> named.contains(object.random())))
                    .isEmpty()) {
                damaged.add(read.listed());
            }
        }
        return cluster.inParallel(BackupContext.STORE_THREADS, damaged, backup -> {
            store.mark(backup, false, Instant.ofEpochMilli(cluster.wallMs()));
            return backup;
        });
    }
}
