package io.jofka.node.backup.save;

import com.google.common.collect.Maps;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.Chunk;
import io.jofka.node.backup.proto.Pack;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.store.VerifiedReads;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Compares the objects that a backup names with the listings of its store. Blocks. */
public final class NamedObjects {
    /** @param random 0 for the file of a converted folder */
    public record Named(String key, long random, long bytes) {}

    private NamedObjects() {}

    /** Those of these logs that the listings lack, or show with another size. A listing may lag, so only a read proves damage. */
    public static Collection<Named> unlisted(
            BackupContext cluster, BackupStore store, Backup backup, List<SavedLog> logs) {
        Map<Long, Pack> packs = Maps.uniqueIndex(backup.getPacksList(), Pack::getRandom);
        Map<String, Named> unlisted = new ConcurrentHashMap<>();
        Set<String> directories = new TreeSet<>();
        for (SavedLog log : logs) {
            if (!log.getFile().isEmpty()) {
                unlisted.put(log.getFile(), new Named(log.getFile(), 0, log.getFileSize()));
                directories.add("");
            }
            for (Chunk chunk : log.getChunksList()) {
                Pack pack = packs.get(chunk.getRandom());
                unlisted.computeIfAbsent(
                        store.key(chunk),
                        key -> new Named(key, chunk.getRandom(), pack == null ? chunk.getBytes() : pack.getBytes()));
                directories.add(store.chunkDirectory());
            }
            for (DataObject object : log.getTiered().getObjectsList()) {
                String key = ObjectKey.of(log.getTiered(), object);
                unlisted.put(key, new Named(key, object.getRandom(), VerifiedObjects.size(object)));
                // that of the topic
                directories.add(key.substring(0, key.lastIndexOf('/', key.lastIndexOf('/') - 1) + 1));
            }
        }
        var _ = cluster.inParallel(BackupContext.STORE_THREADS, directories, directory -> {
            new VerifiedReads(store.store())
                    .list(
                            directory,
                            "",
                            entry -> unlisted.computeIfPresent(
                                    entry.key(), (_, named) -> named.bytes() == entry.bytes() ? null : named))
                    .join();
            return directory;
        });
        return unlisted.values();
    }
}
