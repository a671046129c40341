package io.jofka.node.tier.store;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Passes on the calls that a subclass does not change. */
public abstract class ForwardingStore implements ObjectStore {
    private final ObjectStore store;

    protected ForwardingStore(ObjectStore store) {
        this.store = store;
    }

    @Override
    public CompletableFuture<Void> put(String key, Content content) {
        return store.put(key, content);
    }

    @Override
    public CompletableFuture<byte[]> get(String key, long from, int length) {
        return store.get(key, from, length);
    }

    @Override
    public CompletableFuture<List<Entry>> list(String directory, String after) {
        return store.list(directory, after);
    }

    @Override
    public CompletableFuture<List<String>> directories(String directory) {
        return store.directories(directory);
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return store.delete(key);
    }
}
