package io.jofka.node.records.idempotency;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.common.Outcome;
import io.jofka.node.records.idempotency.KeyShard.Unavailable;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Producer ids for requests with keys. That of a finished request is used again with the next epoch, which fences
 * late repeats: partitions and coordinators then need to remember a few producers instead of one for each key.
 * Thread-safe.
 */
public final class ProducerPool {
    private static final int MAX_IDLE = 1_024;
    /** Leaves a transactional id enough epochs for its aborts. */
    private static final int MAX_USES = 5_000;

    private final ProducerIds ids;
    private final int timeoutMs;
    private final BlockingQueue<Lease> idle = new ArrayBlockingQueue<>(MAX_IDLE);

    /** A producer id and epoch that one request uses exclusively. */
    public record Lease(long producerId, short epoch) {}

    ProducerPool(ProducerIds ids, int timeoutMs) {
        this.ids = ids;
        this.timeoutMs = timeoutMs;
    }

    Lease acquire() throws Unavailable, InterruptedException {
        Lease used = idle.poll();
        if (used != null) {
            return used;
        }
        try {
            return switch (ids.next().get(timeoutMs, TimeUnit.MILLISECONDS)) {
                case Outcome.Ok<Long>(Long id) -> new Lease(id, (short) 0);
                case Outcome.Rejected<Long>(Fault fault, String detail, String _) ->
                    throw new Unavailable(fault, detail);
            };
        } catch (TimeoutException late) {
            throw new Unavailable(Fault.NOT_CONTROLLER, "The controller did not assign a producer id in time.");
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a producer id request ended without an outcome", bug.getCause());
        }
    }

    /** Called when the end of the request is durable. */
    void release(Lease lease) {
        if (lease.epoch() < MAX_USES) {
            boolean _ = idle.offer(new Lease(lease.producerId(), (short) (lease.epoch() + 1)));
        }
    }
}
