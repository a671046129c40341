package io.jofka.node.tier.restore;

import io.jofka.node.tier.backup.BackupContext;
import io.jofka.node.tier.store.ObjectStore;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The stores from which this node may restore. Thread-safe; throws problems.
 *
 * @param stores by URL; the first is the default
 */
public record RestoreSources(SequencedMap<String, ObjectStore> stores) {
    BackupSource at(@Nullable String given) {
        return stores.entrySet().stream()
                .filter(store -> given == null || normalized(given).equals(normalized(store.getKey())))
                .map(store -> new BackupSource(store.getKey(), store.getValue(), _ -> false))
                .findFirst()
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
