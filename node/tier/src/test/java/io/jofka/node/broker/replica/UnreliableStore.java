package io.jofka.node.broker.replica;

import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.SimulatedStore;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A broker's connection to the store. Sending a call, its effect and its response are separate steps. */
record UnreliableStore(TierWorld tier, ReplicaBroker broker) implements ObjectStore {
    private static final long MS = ReplicaWorld.MS;
    /** Several delete delays. */
    private static final long MAX_LATE = 300 * MS;

    @Override
    public CompletableFuture<Void> put(String key, Content content) {
        CompletableFuture<byte[]> sent = new CompletableFuture<>();
        broker.schedule(latency(), () -> {
            try {
                sent.complete(SimulatedStore.receive(content));
            } catch (IOException | RuntimeException e) {
                sent.completeExceptionally(e);
            }
        });
        return sent.thenCompose(bytes -> change(() -> tier.objects.put(key, bytes)));
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return change(() -> tier.objects.delete(key));
    }

    @Override
    public CompletableFuture<byte[]> get(String key, long from, int length) {
        tier.trace(() -> "node " + broker.node().id + " gets " + key + " at " + from);
        return call(() -> tier.objects.store.get(key, from, length).thenApply(this::damage));
    }

    /** A listing that lags lacks some objects. */
    @Override
    public CompletableFuture<List<Entry>> list(String directory, String after) {
        return call(() -> tier.objects
                .store
                .list(directory, after)
                .thenApply(entries -> tier.callFails()
                        ? entries.stream()
                                .filter(entry -> tier.objects.ageNanos(entry.key()) > MAX_LATE)
                                .toList()
                        : entries));
    }

    @Override
    public CompletableFuture<List<String>> directories(String directory) {
        return call(() -> tier.objects.store.directories(directory));
    }

    private byte[] damage(byte[] bytes) {
        if (bytes.length > 0 && tier.callFails()) {
            int at = tier.world.random.nextInt(bytes.length);
            if (tier.world.random.nextBoolean()) {
                return Arrays.copyOf(bytes, at);
            }
            bytes[at] ^= 1;
        }
        return bytes;
    }

    private CompletableFuture<Void> change(Runnable effect) {
        if (tier.callFails()) {
            tier.late(tier.world.random.nextLong(MAX_LATE), () -> {
                tier.reachedIf(true, TierPath.STORE_CALL_LANDED_LATE);
                effect.run();
            });
            return call(UnreliableStore::failure);
        }
        return call(() -> {
            effect.run();
            return CompletableFuture.allOf();
        });
    }

    /** The call takes effect even if the broker has crashed meanwhile. */
    private <T> CompletableFuture<T> call(Supplier<CompletableFuture<T>> effect) {
        CompletableFuture<CompletableFuture<T>> response = new CompletableFuture<>();
        tier.world.after(latency(), () -> {
            CompletableFuture<T> result = tier.isStoreDown() || tier.callFails() ? failure() : effect.get();
            broker.schedule(latency(), () -> response.complete(tier.callFails() ? failure() : result));
        });
        return response.thenCompose(result -> result);
    }

    private long latency() {
        return tier.world.random.nextLong((tier.callFails() ? 100 : 3) * MS);
    }

    private static <T> CompletableFuture<T> failure() {
        return CompletableFuture.failedFuture(new IOException("The store failed"));
    }
}
