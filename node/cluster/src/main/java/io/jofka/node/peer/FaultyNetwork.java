package io.jofka.node.peer;

import io.jofka.node.common.Network;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Loses and delays messages that this node sends or receives, requests and responses alike, of every type except {@link
 * #LAB}, so that faults can always be ended. A lost message is never reported as refused: the call ends at
 * its timeout or, like a call on a broken connection, when the fault ends. Thread-safe.
 */
public final class FaultyNetwork implements Network, AutoCloseable {
    /** Fault injection, where it is allowed. */
    public static final Network.Call LAB = new Network.Call("LAB", Network.Lane.CONTROL);

    /** Maximum calls of one type that wait; further calls fail with {@link Network.Unreachable}. */
    private static final int MAX_WAITING = 16_384;

    private final int self;
    private final Network inner;
    private final MessageFaults faults;
    private final Map<Long, CompletableFuture<byte[]>> waiting = new ConcurrentHashMap<>();
    private final Map<Call, Semaphore> permits = new ConcurrentHashMap<>();
    private final AtomicLong lastCall = new AtomicLong();
    private final Map<Long, Lost> lost = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("jofka-lab-", 0).factory());
    private final ScheduledThreadPoolExecutor timers = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("jofka-lab-timer").daemon().factory());
    private volatile boolean closed;

    /** A caller that waits for a message lost in this direction. */
    private record Lost(int from, int to, CompletableFuture<?> caller) {}

    public FaultyNetwork(int self, Network inner, MessageFaults faults) {
        this.self = self;
        this.inner = inner;
        this.faults = faults;
        timers.setRemoveOnCancelPolicy(true);
    }

    @Override
    public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
        if (call.equals(LAB)) {
            return inner.call(node, call, request, timeoutMs);
        }
        Semaphore permit = permits.computeIfAbsent(call, _ -> new Semaphore(MAX_WAITING));
        if (closed || !permit.tryAcquire()) {
            return CompletableFuture.failedFuture(new Unreachable(
                    closed ? "this node is shutting down" : "too many calls are waiting for other nodes"));
        }
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        long id = lastCall.incrementAndGet();
        waiting.put(id, response);
        ScheduledFuture<?> timeout;
        try {
            timeout = timers.schedule(
                    () -> threads.execute(() ->
                            response.completeExceptionally(new NoResponse("node " + node + " did not answer in time"))),
                    timeoutMs,
                    TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            waiting.remove(id);
            permit.release();
            return CompletableFuture.failedFuture(new Unreachable("this node is shutting down"));
        }
        var _ = response.whenComplete((_, _) -> {
            timeout.cancel(false);
            waiting.remove(id);
            permit.release();
        });
        deliver(self, node, response, () -> {
            var _ = inner.call(node, call, request, timeoutMs)
                    .whenComplete((bytes, failure) ->
                            deliver(node, self, response, () -> complete(response, bytes, failure)));
        });
        if (closed) {
            end(response);
        }
        return response;
    }

    /** Delivers a message now, later or never. Returns false for never; the caller then fails when the fault ends. */
    private boolean deliver(int from, int to, CompletableFuture<?> caller, Runnable delivery) {
        int delayMs = faults.delayOrLoss(from, to);
        if (delayMs == 0) {
            delivery.run();
        } else if (delayMs > 0) {
            try {
                var _ = timers.schedule(() -> threads.execute(delivery), delayMs, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                // this node is shutting down, which ends all waiting calls
                return false;
            }
        } else {
            long id = lastCall.incrementAndGet();
            lost.put(id, new Lost(from, to, caller));
            var _ = caller.whenComplete((_, _) -> lost.remove(id));
        }
        return delayMs >= 0;
    }

    /** Called when a fault ends. Fails the calls whose messages were lost and would now pass. */
    public void onFaultEnded() {
        lost.values().stream()
                .filter(one -> faults.delayOrLoss(one.from(), one.to()) != MessageFaults.LOST)
                .forEach(one -> one.caller().completeExceptionally(new NoResponse("the connection broke")));
    }

    private static void complete(CompletableFuture<byte[]> to, byte @Nullable [] bytes, @Nullable Throwable failure) {
        if (failure != null) {
            to.completeExceptionally(failure);
        } else {
            to.complete(bytes);
        }
    }

    @Override
    public void serve(Call call, Handler handler) {
        inner.serve(call, call.equals(LAB) ? handler : (from, request) -> handle(handler, from, request));
    }

    private CompletableFuture<byte[]> handle(Handler handler, int from, byte[] request) {
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        NoResponseException silence = new NoResponseException();
        boolean delivered = deliver(from, self, silence.end(), () -> {
            try {
                var _ = handler.handle(from, request).whenComplete((bytes, failure) -> {
                    if (!deliver(self, from, silence.end(), () -> complete(answer, bytes, failure))) {
                        answer.completeExceptionally(silence);
                    }
                });
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        if (!delivered) {
            answer.completeExceptionally(silence);
        }
        return answer;
    }

    private static void end(CompletableFuture<byte[]> response) {
        response.completeExceptionally(new NoResponse("this node is shutting down"));
    }

    /** Ends all waiting calls; the owner of the underlying network closes it. */
    @Override
    public void close() {
        closed = true;
        waiting.values().forEach(FaultyNetwork::end);
        timers.shutdownNow();
        threads.shutdown();
    }
}
