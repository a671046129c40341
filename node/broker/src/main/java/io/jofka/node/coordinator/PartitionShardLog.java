package io.jofka.node.coordinator;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.RecordReplay;
import io.jofka.node.broker.RecordReplay.Read;
import io.jofka.node.broker.replica.Broker;
import io.jofka.node.broker.replica.PartitionLeadership;
import io.jofka.node.common.TopicPartition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** A shard's log, stored by the broker. */
public final class PartitionShardLog<R> implements ShardLog<R> {
    private static final System.Logger LOGGER = System.getLogger(PartitionShardLog.class.getName());
    private static final int WAIT_MS = 200;

    /** After this, the coordinator loads its shard again. */
    private static final int APPEND_MS = 30_000;

    private final TopicPartition partition;
    private final PartitionLeadership leadership;
    private final RecordReplay reader;
    private final ShardCodec<R> codec;

    PartitionShardLog(
            TopicPartition partition, PartitionLeadership leadership, RecordReplay reader, ShardCodec<R> codec) {

        this.partition = partition;
        this.leadership = leadership;
        this.reader = reader;

        this.codec = codec;
    }

    /** The logs of the broker's partitions. */
    public static <R> ShardCoordinators.LogSources<R> of(Broker broker, ShardCodec<R> codec) {
        RecordReplay reader = new RecordReplay(broker.fetch());
        return shard -> {
            try {
                return broker.leadership(shard)
                        .get()
                        .map(leadership -> new PartitionShardLog<>(shard, leadership, reader, codec));
            } catch (ExecutionException bug) {
                throw new IllegalStateException("looking up a leadership must not fail", bug.getCause());
            }
        };
    }

    @Override
    public boolean isOver() {
        return leadership.isOver();
    }

    @Override
    public int epoch() {
        return leadership.offsets().leaderEpoch();
    }

    @Override
    public boolean replay(Consumer<R> into, Runnable lost, Runnable heldUp) {
        leadership.awaitKnownHighWatermark();
        long end = leadership.offsets().logEndOffset();
        long offset = 0;
        while (offset < end && !leadership.isOver() && !Thread.currentThread().isInterrupted()) {
            switch (reader.read(partition, offset, WAIT_MS, stored -> into.accept(parse(stored)), lost)) {
                case Read.All(long next) -> {
                    offset = next;
                    if (offset < end && offset >= leadership.offsets().highWatermark()) {
                        heldUp.run();
                    }
                }
                case Read.Failed(String detail) -> {
                    LOGGER.log(
                            System.Logger.Level.WARNING, "The records of {0} cannot be read: {1}", partition, detail);
                    return false;
                }
            }
        }
        return offset >= end && !leadership.isOver();
    }

    private R parse(LogRecord stored) {
        ByteBuffer key = stored.key();
        ByteBuffer value = stored.value();
        return codec.record(key == null ? new byte[0] : bytes(key), value == null ? null : bytes(value));
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    @Override
    public CompletableFuture<ProduceOutcome> append(List<List<R>> decisions, long nowMs) {
        // one by one: together, the decisions of many waiting requests can exceed a segment
        List<CompletableFuture<ProduceOutcome>> outcomes = DecisionBatches.of(codec, decisions, nowMs).stream()
                .map(batch -> leadership.append(batch, APPEND_MS))
                .toList();
        return outcomes.size() == 1
                ? outcomes.getFirst()
                : CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new))
                        .thenApply(_ -> outcomes.stream()
                                .map(CompletableFuture::resultNow)
                                .filter(outcome -> !(outcome instanceof ProduceOutcome.Appended))
                                .findFirst()
                                .orElseGet(() -> outcomes.getLast().resultNow()));
    }
}
