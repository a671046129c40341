package io.jofka.node.transactions.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.RetryRule;
import io.jofka.node.common.ShardRetries;
import io.jofka.node.coordinator.ClusterTopics;
import io.jofka.node.coordinator.PendingRequest;
import io.jofka.node.coordinator.ShardCodec;
import io.jofka.node.coordinator.ShardKind;
import io.jofka.node.coordinator.ShardLog;
import io.jofka.node.shard.ShardAction;
import io.jofka.node.shard.ShardMachine;
import io.jofka.node.transactions.machine.TransactionAction.ObtainProducerIds;
import io.jofka.node.transactions.machine.TransactionAction.WriteMarkers;
import io.jofka.node.transactions.machine.TransactionMachine;
import io.jofka.node.transactions.machine.TransactionRecord;
import io.jofka.node.transactions.machine.TransactionRecordCodec;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionRequest.MarkersWritten;
import io.jofka.node.transactions.machine.TransactionRequest.Verify;
import io.jofka.node.transactions.machine.TransactionSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Defines the shards of the transaction coordinator: topic, codec, state machine and actions. */
record TransactionKind(
        TransactionSettings settings,
        int maxWaiting,
        TransactionKind.Markers markers,
        ProducerIds producerIds,
        Clock clock)
        implements ShardKind<TransactionRequest<?>, TransactionRecord> {
    static final String TOPIC = TransactionMarkers.COORDINATOR_TOPIC;

    private static final int PAUSE_MS = 500;
    private static final int ATTEMPT_MS = 6_000;

    /** Tells the partitions and groups of a transaction its outcome. */
    @FunctionalInterface
    interface Markers {
        void write(WriteMarkers decided, ShardLog<?> log, Runnable done);
    }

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
    public void execute(ShardAction action, ShardLog<TransactionRecord> log, Consumer<TransactionRequest<?>> result) {
        switch (action) {
            case WriteMarkers write ->
                markers.write(
                        write, log, () -> result.accept(new MarkersWritten(write.transactionalId(), write.number())));
            case ObtainProducerIds(int count) -> obtain(count, log, result);
            case ShardAction other -> throw new IllegalStateException("unexpected action " + other);
        }
    }

    /** Repeats the request while no controller assigns producer ids. */
    private void obtain(int count, ShardLog<TransactionRecord> log, Consumer<TransactionRequest<?>> result) {
        List<CompletableFuture<Outcome<Long>>> asked = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            asked.add(producerIds.next());
        }
        var _ = CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).thenRun(() -> {
            List<Long> ids = asked.stream()
                    .map(CompletableFuture::resultNow)
                    .filter(Outcome.Ok.class::isInstance)
                    .map(id -> ((Outcome.Ok<Long>) id).value())
                    .toList();
            if (!ids.isEmpty()) {
                result.accept(new TransactionRequest.ProducerIds(ids));
            } else if (!log.isOver()) {
                CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS)
                        .execute(() -> obtain(count, log, result));
            }
        });
    }

    @Override
    public String metrics() {
        return "jofka.transactions";
    }

    @Override
    public String shardKey(TransactionRequest<?> request) {
        return request.transactionalId();
    }

    @Override
    public boolean createsEntry(TransactionRequest<?> request) {
        return request instanceof TransactionRequest.Init;
    }

    @Override
    public Optional<Outcome<?>> withoutTopic(TransactionRequest<?> request) {
        return Optional.of(Outcome.rejected(
                Fault.TRANSACTIONAL_ID_NOT_FOUND,
                "The transactional id \"" + request.transactionalId() + "\" does not exist."));
    }

    /** All requests are safe to retry, even after an unknown outcome. */
    @Override
    public RetryRule<Outcome<?>> retries(TransactionRequest<?> request) {
        return new ShardRetries(Set.of(Fault.CONCURRENT_TRANSACTIONS, Fault.OUTCOME_UNKNOWN));
    }

    /** A coordinator may be cut off while another one takes over. */
    @Override
    public int attemptMs() {
        return ATTEMPT_MS;
    }
}
