package io.jofka.node.backup.restore;

import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.tier.store.ObjectStore;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The stores from which this node may restore. Thread-safe; throws problems.
 *
 * @param stores by URL; the first is the default
 */
public record RestoreSources(SequencedMap<String, ObjectStore> stores) {
    private Optional<BackupSource> find(@Nullable String given) {
        return stores.entrySet().stream()
                .filter(store -> given == null || normalized(given).equals(normalized(store.getKey())))
                .map(store -> new BackupSource(store.getKey(), store.getValue(), _ -> false))
                .findFirst();
    }

    /**
     * The stores that may be the one which another node has under this URL, since nodes can mount a folder at different paths. Keys
     * begin with a unique generation, so any store that has a key has the right object.
     */
    List<ObjectStore> candidates(String url) {
        return find(url).map(source -> List.of(source.store())).orElseGet(() -> List.copyOf(stores.values()));
    }

    BackupSource at(@Nullable String given) {
        return find(given)
                .orElseThrow(() -> BackupContext.rejection(
                        stores.isEmpty()
                                ? "This node has no store. Start it with jofka.backup.url or jofka.restore.url, or name the folder of a backup."
                                : "This node reads only " + String.join(" and ", stores.keySet())
                                        + ". For another store, start all nodes with jofka.restore.url."));
    }

    private static String normalized(String url) {
        return (url + "/").replaceAll("/+", "/");
    }
}
