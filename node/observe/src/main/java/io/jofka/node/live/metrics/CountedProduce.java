package io.jofka.node.live.metrics;

import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** Counts what clients of this node produce, whichever node leads, and measures their latency. Thread-safe. */
public record CountedProduce(ProduceService inner, TrafficMeter meter, Clock clock) implements ProduceService {

    @Override
    public CompletableFuture<ProduceOutcome> produce(
            TopicPartition partition, ByteBuffer batches, ProduceOptions options) {
        long sinceNanos = clock.nanos();
        int bytes = batches.remaining();
        CompletableFuture<ProduceOutcome> outcome = inner.produce(partition, batches, options);
        if (outcome.isDone()) {
            count(partition, bytes, sinceNanos, outcome.resultNow());
        } else {
            var _ = outcome.thenAccept(done -> count(partition, bytes, sinceNanos, done));
        }
        return outcome;
    }

    @Override
    public boolean isQuick(TopicPartition partition, ByteBuffer batches) {
        return inner.isQuick(partition, batches);
    }

    @Override
    public CompletableFuture<?> whenQueueDrained(TopicPartition partition) {
        return inner.whenQueueDrained(partition);
    }

    private void count(TopicPartition partition, int bytes, long sinceNanos, ProduceOutcome outcome) {
        if (outcome instanceof ProduceOutcome.Appended appended) {
            meter.latencies.add(clock.nanos() - sinceNanos);
            if (!appended.duplicate()) {
                meter.produced(partition, appended.lastOffset() - appended.baseOffset() + 1, bytes);
            }
        } else {
            meter.failedProduces.increment();
        }
    }
}
