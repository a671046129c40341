package io.jofka.node.broker.replica;

import com.google.common.hash.Hashing;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ProducerIdBlocks;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Hands out producer ids from the newest block and requests the next block when it is used up. Ids left in a block at
 * shutdown are never used. Thread-safe; never blocks.
 */
public final class BlockProducerIds implements ProducerIds {
    /** Maximum number of callers that wait for a block. */
    private static final int MAX_WAITING = 10_000;

    private final ProducerIdBlocks blocks;
    private final LongSupplier minId;
    private final LongSupplier base;
    private final ArrayDeque<CompletableFuture<Outcome<Long>>> waiting = new ArrayDeque<>();
    private long next;
    private long end;
    private boolean asking;

    /**
     * @param minId below which a restore has reserved the numbers of blocks
     * @param base is added to these numbers
     */
    public BlockProducerIds(ProducerIdBlocks blocks, LongSupplier minId, LongSupplier base) {
        this.base = base;
        this.minId = minId;
        this.blocks = blocks;
    }

    /**
     * Where the ids of a cluster begin. A producer can outlive a failover, so two clusters must not give out the same ids. They are far
     * above those of Kafka, and below 2^53, which is the limit of exact integers in JavaScript.
     */
    static long base(String clusterId) {
        return (1L << 40)
                + (Hashing.sha256()
                                .hashString(clusterId, StandardCharsets.UTF_8)
                                .asLong()
                        >>> 12);
    }

    @Override
    public CompletableFuture<Outcome<Long>> next() {
        CompletableFuture<Outcome<Long>> future = new CompletableFuture<>();
        synchronized (this) {
            if (next < end && next >= minId.getAsLong()) {
                return CompletableFuture.completedFuture(new Outcome.Ok<>(base.getAsLong() + next++));
            }
            if (waiting.size() >= MAX_WAITING) {
                return CompletableFuture.completedFuture(
                        new Outcome.Rejected<>(Fault.OVERLOADED, "Too many requests are waiting for a producer id."));
            }
            waiting.add(future);
            if (asking) {
                return future;
            }
            asking = true;
        }
        var _ = blocks.nextBlock().whenComplete(this::arrived);
        return future;
    }

    private void arrived(ProducerIdBlocks.@Nullable Block block, @Nullable Throwable failure) {
        List<Runnable> responses = new ArrayList<>();
        boolean more;
        synchronized (this) {
            if (block != null) {
                next = block.firstId();
                end = block.firstId() + block.size();
                while (next < end && !waiting.isEmpty()) {
                    Outcome<Long> id = new Outcome.Ok<>(base.getAsLong() + next++);
                    CompletableFuture<Outcome<Long>> future = waiting.remove();
                    responses.add(() -> future.complete(id));
                }
            } else {
                String detail = "No controller can currently assign producer ids"
                        + (failure == null ? "." : ": " + failure.getMessage());
                for (CompletableFuture<Outcome<Long>> future : waiting) {
                    responses.add(() -> future.complete(new Outcome.Rejected<>(Fault.NOT_CONTROLLER, detail)));
                }
                waiting.clear();
            }
            more = !waiting.isEmpty();
            asking = more;
        }
        responses.forEach(Runnable::run);
        if (more) {
            var _ = blocks.nextBlock().whenComplete(this::arrived);
        }
    }
}
