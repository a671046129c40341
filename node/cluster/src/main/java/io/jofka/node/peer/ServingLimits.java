package io.jofka.node.peer;

import io.jofka.node.common.MemoryBudget;
import io.jofka.node.common.Network;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits what one port serves at the same time: calls for each calling node and type, so that one node cannot crowd out
 * another, and request bytes in total. Thread-safe; has entries only for callers being served.
 */
final class ServingLimits {
    /** Votes, heartbeats and fetches are smaller. The cluster must not depend on free memory for them. */
    private static final int UNBUDGETED_BYTES = 64 << 10;

    /** The parsed message, and the body that its handler gets. */
    private static final long COPIES = 2;

    private final MemoryBudget.Account memory;
    private final int maxCalls;
    private final long maxBytes;
    private final Map<Caller, Integer> calls = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    private record Caller(int node, Network.Call call) {}

    ServingLimits(int maxCalls, long maxBytes, MemoryBudget.Account memory) {
        this.memory = memory;
        this.maxCalls = maxCalls;
        this.maxBytes = maxBytes;
    }

    /** Takes a slot for a call, which {@link #leave} releases. Returns the reason if there is none. */
    Optional<String> enter(int node, Network.Call call, int sizeBytes) {
        if (bytes.addAndGet(sizeBytes) > maxBytes
                || (sizeBytes > UNBUDGETED_BYTES && !memory.tryReserve(COPIES * sizeBytes))) {
            bytes.addAndGet(-sizeBytes);
            return Optional.of("overloaded: too many bytes of requests are in progress");
        }
        boolean[] entered = new boolean[1];
        calls.compute(new Caller(node, call), (_, count) -> {
            int now = count == null ? 0 : count;
            entered[0] = now < maxCalls;
            return entered[0] ? now + 1 : count;
        });
        if (!entered[0]) {
            release(sizeBytes);
            return Optional.of("overloaded: too many calls of type " + call + " in progress from node " + node);
        }
        return Optional.empty();
    }

    private void release(int sizeBytes) {
        bytes.addAndGet(-sizeBytes);
        if (sizeBytes > UNBUDGETED_BYTES) {
            memory.release(COPIES * sizeBytes);
        }
    }

    void leave(int node, Network.Call call, int sizeBytes) {
        release(sizeBytes);
        calls.computeIfPresent(new Caller(node, call), (_, count) -> count == 1 ? null : count - 1);
    }

    /** Bytes of the requests being served. */
    long servingBytes() {
        return bytes.get();
    }
}
