package io.jofka.node.broker;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** Runs lookups in parallel, because a lookup by time may take three object store requests per partition. */
public final class ParallelLookups {
    private static final int MAX_THREADS = 32;

    private ParallelLookups() {}

    /** Keeps the order, and throws what a lookup throws. */
    public static <T, R> List<R> map(boolean mayNeedStore, List<T> partitions, Function<T, R> lookup) {
        return mayNeedStore && partitions.size() > 1
                ? partitions.stream()
                        .gather(Gatherers.mapConcurrent(MAX_THREADS, lookup))
                        .toList()
                : partitions.stream().map(lookup).toList();
    }
}
