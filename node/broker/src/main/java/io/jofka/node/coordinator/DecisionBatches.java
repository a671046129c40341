package io.jofka.node.coordinator;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Record batches of decisions, to be appended one by one. A crash can leave some of them, so a decision is never split
 * over two, unless it alone exceeds the largest batch that the topic accepts.
 */
final class DecisionBatches {
    /** A batch ends with the decision that reaches this size. */
    static final int TARGET_BYTES = 1 << 20;
    /** The topic's {@code max.message.bytes}. */
    static final int MAX_BYTES = 6 << 20;

    private record Encoded(ByteBuffer key, @Nullable ByteBuffer value) {
        static <R> Encoded of(ShardCodec<R> codec, R decided) {
            byte @Nullable [] value = codec.value(decided);
            return new Encoded(ByteBuffer.wrap(codec.key(decided)), value == null ? null : ByteBuffer.wrap(value));
        }

        long sizeBytes() {
            return BatchBuilder.upperBound(key, value, List.of());
        }
    }

    private final long nowMs;
    private final BatchBuilder batch = new BatchBuilder(Compression.NONE, -1);
    private final List<ByteBuffer> full = new ArrayList<>(1);
    private boolean empty = true;

    private DecisionBatches(long nowMs) {
        this.nowMs = nowMs;
    }

    /** @param decisions the records of each decision; at least one record */
    static <R> List<ByteBuffer> of(ShardCodec<R> codec, List<List<R>> decisions, long nowMs) {
        DecisionBatches batches = new DecisionBatches(nowMs);
        for (List<R> decision : decisions) {
            batches.add(decision.stream().map(one -> Encoded.of(codec, one)).toList());
        }
        batches.cut();
        return batches.full;
    }

    private void add(List<Encoded> decision) {
        long size = decision.stream().mapToLong(Encoded::sizeBytes).sum();
        if (batch.sizeBytes() + size > TARGET_BYTES) {
            cut();
        }
        for (Encoded one : decision) {
            if (batch.sizeBytes() + one.sizeBytes() > MAX_BYTES) {
                cut();
            }
            batch.append(nowMs, one.key(), one.value(), List.of());
            empty = false;
        }
    }

    private void cut() {
        if (!empty) {
            full.add(batch.build(0, -1));
            batch.reset();
            empty = true;
        }
    }
}
