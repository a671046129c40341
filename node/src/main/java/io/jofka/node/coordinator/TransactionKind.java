package io.jofka.node.coordinator;

import io.jofka.node.broker.OffsetService.Result;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.common.Clock;
import io.jofka.node.shard.Order;
import io.jofka.node.shard.ShardMachine;
import io.jofka.node.transaction.TransactionMachine;
import io.jofka.node.transaction.TransactionOrder.ObtainProducerIds;
import io.jofka.node.transaction.TransactionOrder.WriteMarkers;
import io.jofka.node.transaction.TransactionRecord;
import io.jofka.node.transaction.TransactionRecordCodec;
import io.jofka.node.transaction.TransactionRequest;
import io.jofka.node.transaction.TransactionRequest.MarkersWritten;
import io.jofka.node.transaction.TransactionRequest.Verify;
import io.jofka.node.transaction.TransactionSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Transactions of Kafka's protocol. */
record TransactionKind(
        TransactionSettings settings, int maxWaiting, MarkerWriter markers, ProducerIds producerIds, Clock clock)
        implements ShardKind<TransactionRequest<?>, TransactionRecord> {
    static final String TOPIC = TransactionMarkers.COORDINATOR_TOPIC;

    private static final int PAUSE_MS = 500;

    static final ShardCodec<TransactionRecord> CODEC = new ShardCodec<>() {
        @Override
        public byte[] key(TransactionRecord stored) {
            return TransactionRecordCodec.key(stored);
        }

        @Override
        public byte @Nullable [] value(TransactionRecord stored) {
            return TransactionRecordCodec.value(stored);
        }

        @Override
        public TransactionRecord record(byte[] key, byte @Nullable [] value) {
            return TransactionRecordCodec.record(key, value);
        }
    };

    @Override
    public String topic() {
        return TOPIC;
    }

    @Override
    public String subject() {
        return "transaction";
    }

    @Override
    public ShardCodec<TransactionRecord> codec() {
        return CODEC;
    }

    @Override
    public ShardMachine<
                    PendingRequest<TransactionRequest<?>>,
                    TransactionRequest<?>,
                    TransactionRecord,
                    ? super ClusterTopics>
            machine() {
        return new TransactionMachine<>(settings, clock.nanos());
    }

    /** Even a verification waits until this coordinator knows all decisions. */
    @Override
    public boolean isRead(TransactionRequest<?> request) {
        return false;
    }

    @Override
    public boolean mustBeCurrent(TransactionRequest<?> request) {
        return request instanceof Verify || request instanceof TransactionRequest.FindOpen;
    }

    @Override
    public void carryOut(Order order, ShardLog<TransactionRecord> log, Consumer<TransactionRequest<?>> result) {
        switch (order) {
            case WriteMarkers write ->
                markers.write(
                        write, log, () -> result.accept(new MarkersWritten(write.transactionalId(), write.number())));
            case ObtainProducerIds(int count) -> obtain(count, log, result);
            case Order other -> throw new IllegalStateException("unexpected order " + other);
        }
    }

    /** Repeats the request while no controller assigns producer ids. */
    private void obtain(int count, ShardLog<TransactionRecord> log, Consumer<TransactionRequest<?>> result) {
        List<CompletableFuture<Result<Long>>> asked = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            asked.add(producerIds.next());
        }
        var _ = CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenRun(() -> {
            List<Long> ids = asked.stream()
                    .map(CompletableFuture::resultNow)
                    .filter(Result.Ok.class::isInstance)
                    .map(id -> ((Result.Ok<Long>) id).value())
                    .toList();
            if (!ids.isEmpty()) {
                result.accept(new TransactionRequest.ProducerIds(ids));
            } else if (!log.isOver()) {
                CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS)
                        .execute(() -> obtain(count, log, result));
            }
        });
    }
}
