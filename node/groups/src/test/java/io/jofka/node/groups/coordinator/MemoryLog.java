package io.jofka.node.groups.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.coordinator.ShardLog;
import io.jofka.node.groups.message.GroupRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The log of a shard in memory; a test says when an append is committed, or lets all be so at once. */
public final class MemoryLog implements ShardLog<GroupRecord> {
    /** An append under way. */
    public record Append(List<GroupRecord> records, CompletableFuture<ProduceOutcome> outcome) {
        public void commit() {
            outcome.complete(new ProduceOutcome.Appended(0, 0, -1, 0, false));
        }

        public void fail() {
            outcome.complete(
                    new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "The write was not acknowledged in time."));
        }
    }

    public final List<GroupRecord> stored = new ArrayList<>();
    public final BlockingQueue<Append> appends = new LinkedBlockingQueue<>();
    public volatile boolean commitsAtOnce;
    volatile boolean over;
    /** Open when nothing is in the log that is not committed. */
    public volatile CountDownLatch settled = new CountDownLatch(0);

    @Override
    public boolean isOver() {
        return over;
    }

    @Override
    public int epoch() {
        return 1;
    }

    @Override
    public boolean replay(Consumer<GroupRecord> into, Runnable lost, Runnable waiting) {
        synchronized (this) {
            stored.forEach(into);
        }
        try {
            while (!settled.await(1, TimeUnit.MILLISECONDS)) {
                waiting.run();
            }
            return true;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public synchronized CompletableFuture<ProduceOutcome> append(List<List<GroupRecord>> decisions, long nowMs) {
        List<GroupRecord> records = decisions.stream().flatMap(List::stream).toList();
        stored.addAll(records);
        Append append = new Append(records, new CompletableFuture<>());
        if (commitsAtOnce) {
            append.commit();
        } else {
            appends.add(append);
        }
        return append.outcome();
    }
}
