package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.ControlRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.BatchOrder;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.ProduceService.Transaction;
import io.jofka.node.common.Invariant;
import io.jofka.node.common.Outcome;
import io.jofka.node.partition.FirstSequence;
import io.jofka.node.partition.LeaderEvent;
import io.jofka.node.partition.LeaderMachine;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A command for the owner of a partition. Single use. */
abstract sealed class LeaderCommand extends FlatCombiner.Node<LeaderCommand> {
    @Override
    long sizeBytes() {
        return 0;
    }

    /**
     * The marker of a control batch.
     *
     * @param number of its transaction, or -1
     * @param lastOffset see {@link LeaderEvent.MarkerProposed}
     */
    record Marker(ControlRecord content, long number, long lastOffset) {}

    /** Batches to append; {@code marker} is set if they end a transaction. */
    static final class Append extends LeaderCommand {
        private static final int MAX_DEFERRED_BYTES = 8 << 10;

        final ByteBuffer batches;
        final List<BatchHeader> headers;
        final LeaderEvent.Ack ack;
        final long deadlineNanos;
        final @Nullable Marker marker;
        final @Nullable Transaction transaction;
        final BatchOrder.@Nullable Check order;
        final boolean duplicateOnly;

        /** The markers among copied batches, by offset; null for all other appends. */
        private @Nullable Map<Long, ControlRecord> copiedMarkers;

        private final FirstSequence firstSequence;
        final CompletableFuture<ProduceOutcome> future = new CompletableFuture<>();

        Append(
                ByteBuffer batches,
                List<BatchHeader> headers,
                LeaderEvent.Ack ack,
                long deadlineNanos,
                @Nullable Marker marker,
                @Nullable ProduceOptions options) {
            this.batches = batches;
            this.headers = headers;
            this.ack = ack;
            this.deadlineNanos = deadlineNanos;
            this.marker = marker;
            this.duplicateOnly = options != null && options.duplicateOnly();
            this.transaction = options == null ? null : options.transaction().orElse(null);
            this.order = options == null ? null : options.order().orElse(null);
            this.firstSequence = options == null ? FirstSequence.ANY_IF_FORGOTTEN : options.first();
        }

        /** Batches of another cluster's partition. */
        static Append copied(ByteBuffer batches, List<BatchHeader> headers, Map<Long, ControlRecord> markers) {
            Append append = new Append(batches, headers, LeaderEvent.Ack.LEADER, 0, null, null);
            append.copiedMarkers = markers;
            return append;
        }

        /** Empty if this would be the first batch of its producer here, although an earlier one may still come. */
        Optional<FirstSequence> firstSequence(LeaderReplica leader, LeaderMachine<?> machine) {
            BatchHeader first = headers.getFirst();
            if (order == null
                    || !first.hasProducerId()
                    || first.baseSequence() <= 0
                    || machine.checksSequenceOf(first)) {
                return Optional.of(firstSequence);
            }
            return order.admits(leader.partition(), first) ? Optional.of(FirstSequence.ANY) : Optional.empty();
        }

        /**
         * Whether it may stay queued until the running flush ends, which then writes all such appends at once. Their own flush could
         * not start sooner. Large ones are written by their own threads meanwhile.
         */
        boolean canAwaitFlush(PartitionSettings settings) {
            return ack == LeaderEvent.Ack.ALL && settings.rules().forced() && queuedBytes() <= MAX_DEFERRED_BYTES;
        }

        /**
         * Writes the assigned offsets, epoch and append time into the batches. Offset and epoch are not covered by the CRC,
         * the append time is. It is therefore written into a copy: the caller may send its bytes again, and leaders reject
         * batches of producers that have an append time.
         */
        ByteBuffer withHeaders(List<BatchHeader> decided) {
            BatchHeader first = decided.getFirst();
            boolean stamps = copiedMarkers == null && first.isLogAppendTime() && !first.isControl();
            ByteBuffer bytes = stamps ? copy(batches) : batches;
            int position = bytes.position();
            for (int i = 0; i < decided.size(); i++) {
                BatchHeader header = decided.get(i);
                BatchFields.setBaseOffset(bytes, position, header.baseOffset());
                BatchFields.setLeaderEpoch(bytes, position, header.leaderEpoch());
                if (stamps) {
                    BatchFields.setLogAppendTime(bytes, position, header.maxTimestampMs());
                }
                position += header.sizeBytes();
            }
            Invariant.check(position == bytes.limit(), "batches end at %s, the buffer at %s", position, bytes.limit());
            return bytes;
        }

        private static ByteBuffer copy(ByteBuffer bytes) {
            return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
        }

        LeaderEvent<LeaderCommand> proposal(long nowMs, FirstSequence first) {
            if (copiedMarkers != null) {
                return new LeaderEvent.Copied<>(this, headers, copiedMarkers, nowMs);
            }
            return marker == null
                    ? new LeaderEvent.Proposed<>(this, headers, ack, deadlineNanos, nowMs, first)
                    : new LeaderEvent.MarkerProposed<>(
                            this,
                            headers.getFirst(),
                            marker.content(),
                            marker.number(),
                            marker.lastOffset(),
                            deadlineNanos,
                            nowMs);
        }

        @Override
        long sizeBytes() {
            return batches.remaining();
        }
    }

    static final class DeleteRecords extends LeaderCommand {
        final long beforeOffset;
        final long deadlineNanos;
        final CompletableFuture<Outcome<Long>> future = new CompletableFuture<>();

        DeleteRecords(long beforeOffset, long deadlineNanos) {
            this.beforeOffset = beforeOffset;
            this.deadlineNanos = deadlineNanos;
        }
    }

    /** An event for the leader machine that needs no answer. */
    static final class Step extends LeaderCommand {
        final LeaderEvent<LeaderCommand> event;

        Step(LeaderEvent<LeaderCommand> event) {
            this.event = event;
        }
    }

    /**
     * Stops serving with the given reason; {@code delete} deletes the files. Completes when the log is closed or
     * deleted.
     */
    static final class Finish extends LeaderCommand {
        final boolean delete;
        final Fault fault;
        final String detail;
        final CompletableFuture<@Nullable Void> future = new CompletableFuture<>();

        Finish(boolean delete, Fault fault, String detail) {
            this.delete = delete;
            this.fault = fault;
            this.detail = detail;
        }
    }

    /** A call of the owner that needs no answer. */
    static final class Run extends LeaderCommand {
        final Consumer<LeaderExecutor> action;

        Run(Consumer<LeaderExecutor> action) {
            this.action = action;
        }
    }

    /** Reads the owner's state. */
    static final class Query<R> extends LeaderCommand {
        final Function<LeaderExecutor, R> question;
        final CompletableFuture<R> future = new CompletableFuture<>();

        Query(Function<LeaderExecutor, R> question) {
            this.question = question;
        }

        void respond(LeaderExecutor owner) {
            future.complete(question.apply(owner));
        }
    }
}
