package io.jofka.node.storage.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.MemoryBudget;
import java.util.ArrayDeque;

/**
 * Limits the heap used by the indexes of closed segments. The ones loaded longest ago are evicted first, and loaded
 * again when needed. The index of an active segment does not count, since every append needs it. Thread-safe; lock
 * order: segment, then cache.
 */
final class IndexCache {
    private record Entry(Segment segment, SparseIndex index) {}

    private final long limitBytes;
    private final MemoryBudget.Account memory;

    @GuardedBy("this")
    private final ArrayDeque<Entry> loaded = new ArrayDeque<>();

    @GuardedBy("this")
    private long bytes;

    IndexCache(long limitBytes, MemoryBudget.Account memory) {
        this.limitBytes = limitBytes;
        this.memory = memory;
        memory.onPressure(this::evict);
    }

    /** Counts an index that the segment has loaded, and evicts older ones. */
    synchronized void admit(Segment segment, SparseIndex index) {
        loaded.addLast(new Entry(segment, index));
        bytes += index.memoryBytes();
        memory.add(index.memoryBytes());
        evict();
    }

    private synchronized void evict() {
        while ((bytes > limitBytes || memory.available() < 0) && loaded.size() > 1) {
            Entry oldest = loaded.removeFirst();
            bytes -= oldest.index.memoryBytes();
            memory.release(oldest.index.memoryBytes());
            oldest.segment.dropIndex(oldest.index);
        }
    }
}
