package io.jofka.node.backup.folder;

import io.jofka.node.tier.store.ForwardingStore;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.ObjectStore.Content;
import io.jofka.node.tier.store.ObjectStore.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;

/** Has what is put into it in memory, in a directory of its own, and reads everything else from another store. Thread-safe. */
final class OverlayStore extends ForwardingStore {
    private final Map<String, byte[]> added = new ConcurrentSkipListMap<>();

    OverlayStore(ObjectStore store) {
        super(store);
    }

    @Override
    public CompletableFuture<Void> put(String key, Content content) {
        try (InputStream in = content.source().open()) {
            added.put(key, in.readAllBytes());
            return CompletableFuture.allOf();
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<byte[]> get(String key, long from, int length) {
        byte[] bytes = added.get(key);
        return bytes == null
                ? super.get(key, from, length)
                : CompletableFuture.completedFuture(
                        Arrays.copyOfRange(bytes, (int) from, (int) Math.min(bytes.length, from + length)));
    }

    @Override
    public CompletableFuture<List<Entry>> list(String directory, String after) {
        List<Entry> own = added.entrySet().stream()
                .filter(one ->
                        one.getKey().startsWith(directory) && one.getKey().compareTo(after) > 0)
                .map(one -> new Entry(one.getKey(), one.getValue().length))
                .toList();
        return own.isEmpty() ? super.list(directory, after) : CompletableFuture.completedFuture(own);
    }

    @Override
    public CompletableFuture<List<String>> directories(String directory) {
        return directory.isEmpty()
                ? CompletableFuture.completedFuture(added.keySet().stream()
                        .map(key -> key.split("/", 2)[0])
                        .distinct()
                        .toList())
                : super.directories(directory);
    }
}
