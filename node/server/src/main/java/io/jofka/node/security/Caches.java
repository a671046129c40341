package io.jofka.node.security;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.jofka.node.common.Clock;
import java.time.Duration;

/** Creates caches that follow the node's clock. Callers bound the size of keys and values. */
final class Caches {
    private Caches() {}

    static <K, V> Cache<K, V> expiring(Clock clock, Duration kept, int maxEntries) {
        return CacheBuilder.newBuilder()
                // with several segments, entries would be evicted before the cache is full
                .concurrencyLevel(1)
                .maximumSize(maxEntries)
                .expireAfterWrite(kept)
                .ticker(new Ticker() {
                    @Override
                    public long read() {
                        return clock.nanos();
                    }
                })
                .build();
    }
}
