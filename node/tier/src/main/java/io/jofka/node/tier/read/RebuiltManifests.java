package io.jofka.node.tier.read;

import com.google.common.base.Throwables;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.VerifiedReads;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Stands in for lost manifests until their leaders have written new ones. Thread-safe; never blocks. */
public final class RebuiltManifests {
    private static final int MAX_BYTES = Manifests.MAX_BYTES;

    private final ObjectStore store;
    private final Executor threads;
    private final Map<String, CompletableFuture<Optional<Manifest>>> running = new ConcurrentHashMap<>();
    /** Also remembers failures, so that readers do not make it read all trailers again and again. */
    private final Cache<String, Optional<Manifest>> results = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(MAX_BYTES)
            .<String, Optional<Manifest>>weigher((key, found) ->
                    key.length() + found.map(Manifest::getSerializedSize).orElse(0))
            .expireAfterWrite(Duration.ofMinutes(1))
            .build();

    /** @param threads may block */
    public RebuiltManifests(ObjectStore store, Executor threads) {
        this.store = store;
        this.threads = threads;
    }

    /** Fails like the load of the manifest if it cannot be rebuilt. */
    public CompletableFuture<Manifest> rebuildAfterFailure(RemoteLog log, Throwable failure) {
        String key = log.manifest().key();
        Throwable cause = Throwables.getRootCause(failure);
        if (!(cause instanceof NoSuchFileException || cause instanceof Frame.Damaged)) {
            return CompletableFuture.failedFuture(failure);
        }
        Optional<Manifest> known = results.getIfPresent(key);
        CompletableFuture<Optional<Manifest>> rebuilt = known != null
                ? CompletableFuture.completedFuture(known)
                : running.computeIfAbsent(key, _ -> CompletableFuture.supplyAsync(() -> rebuild(log), threads))
                        .whenComplete((_, _) -> running.keySet().remove(key));
        return rebuilt.thenCompose(found ->
                found.map(CompletableFuture::completedFuture).orElseGet(() -> CompletableFuture.failedFuture(failure)));
    }

    private Optional<Manifest> rebuild(RemoteLog log) {
        RemoteLog.ManifestRef ref = log.manifest();
        Optional<Manifest> found = new VerifiedReads(store)
                .read(
                        ref.key(),
                        0,
                        Manifests.MAX_BYTES,
                        bytes -> Frame.MANIFEST.decode(ref.key(), bytes, ref.crc()),
                        _ -> {})
                .join()
                .or(() -> new ManifestRebuild(store, log).run());
        results.put(ref.key(), found);
        return found;
    }
}
