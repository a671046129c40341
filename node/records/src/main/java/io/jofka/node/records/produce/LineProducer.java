package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.common.Clock;
import io.jofka.node.records.produce.BodyChunks.Chunk;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Processes one stream: splits it into lines, batches them, keeps a few batches in flight and returns the
 * results in order. A batch is sent when it is full or the client pauses. Single-threaded.
 */
final class LineProducer {
    private static final int BATCH_BYTES = 256 << 10;
    private static final int BATCH_LINES = 5_000;
    private static final int MAX_IN_FLIGHT = 4;
    /** How long a partial batch waits for more lines. */
    private static final int LINGER_MS = 1;
    /** Time without data after which the client is considered gone. */
    private static final int IDLE_TIMEOUT_MS = 60_000;

    private static final int STOP_CHECK_MS = 500;
    private static final long DISCARD_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final DataLimits limits;
    private final Clock clock;
    private final TopicTargets topics;
    private final StickyPartitions sticky;
    private final BatchAppends appends;
    private final LineResults results;
    private final StreamFormat format;
    private final RecordFields fields = new RecordFields();
    private final RecordErrors errors = new RecordErrors();
    private final Deque<LineBatch> inFlight = new ArrayDeque<>();
    private ProduceCall call;
    private LineBatch open;
    private long line;

    LineProducer(ProduceCall call, StreamProduce shared, StreamFormat format, LineResults results) {
        this.call = call;
        this.limits = shared.context().limits();
        this.clock = shared.context().clock();
        this.topics = shared.topics();
        this.sticky = shared.sticky();
        this.appends = shared.appends();
        this.results = results;
        this.format = format;
        this.open = newBatch();
    }

    /** A stream may stay open while its topic gets more partitions, and a key must go where other producers send it. */
    private LineBatch newBatch() {
        call = call.withTarget(topics.refresh(call.target()));
        PartitionChooser placement = PartitionChooser.byKey(
                call.target().partitions(), sticky.of(call.target().topic()));
        return new LineBatch(
                call.collector(placement, false, clock.wallMs(), call.encoding().ofNextBatch(call.target())));
    }

    void run(BodyChunks chunks, BooleanSupplier isStopping) {
        LineSplitter lines = new LineSplitter(format, limits.maxLineBytes(), this::processLine, this::rejectLongLine);
        int idleMs = 0;
        try {
            while (!isStopping.getAsBoolean()) {
                boolean idle = open.size() == 0 && inFlight.isEmpty();
                Chunk chunk = chunks.next(idle ? STOP_CHECK_MS : LINGER_MS);
                idleMs = chunk == null && idle ? idleMs + STOP_CHECK_MS : 0;
                if (idleMs >= IDLE_TIMEOUT_MS) {
                    results.problem(Problem.of(Fault.MALFORMED_REQUEST, "No line was received for a minute."));
                    return;
                }
                if (chunk != null && processChunk(chunk, lines)) {
                    return;
                }
                if ((chunk == null && !idle) || format.isBroken()) {
                    send();
                    awaitInFlight(0);
                    results.flush();
                }
                if (format.isBroken()) {
                    discard(chunks);
                    return;
                }
            }
            endForShutdown(chunks);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** Writes no summary, which would say that the whole body was processed. */
    private void endForShutdown(BodyChunks chunks) throws InterruptedException {
        send();
        awaitInFlight(0);
        results.problem(Problem.of(
                Fault.SHUTTING_DOWN,
                "The node is shutting down. Nothing after line " + line + " was stored; send the rest again."));
        discard(chunks);
    }

    /** Closing a connection with unread data resets it, and the client might lose the last responses. */
    private void discard(BodyChunks chunks) throws InterruptedException {
        long deadlineNanos = clock.nanos() + DISCARD_NANOS;
        Chunk discarded;
        do {
            discarded = chunks.next(STOP_CHECK_MS);
        } while (discarded instanceof Chunk.Bytes && deadlineNanos - clock.nanos() > 0);
    }

    /** Processes a chunk. Returns whether it was the last one. */
    private boolean processChunk(Chunk chunk, LineSplitter lines) {
        switch (chunk) {
            case Chunk.Bytes bytes -> {
                lines.take(bytes.bytes(), bytes.length());
                return false;
            }
            case Chunk.End end -> lines.end();
            case Chunk.Rejected rejected -> {
                send();
                awaitInFlight(0);
                results.problem(rejected.refusal().problem());
            }
            case Chunk.Lost lost -> {
                send();
                throw lost.cause();
            }
        }
        send();
        awaitInFlight(0);
        results.summary(line);
        return true;
    }

    private void processLine(byte[] bytes, int from, int to) {
        line++;
        if (open.size() == 0) {
            // The default timestamp of a batch is the arrival of its first line.
            open = newBatch();
        }
        errors.clear();
        int size = to - from;
        try {
            if (format.isBroken() || !format.read(line, bytes, from, to, fields, errors)) {
                return;
            }
            if (errors.isEmpty()) {
                open.records().add(fields, RecordLocation.DOCUMENT, errors);
            }
            if (errors.isEmpty()) {
                // the defaults of a schema can make a record much larger than its line
                open.addRecord(line, Math.max(size, fields.sizeBytes()));
            } else {
                open.addFailure(line, errors.problem(), size);
            }
        } catch (ProblemException rejection) {
            open.addFailure(line, rejection.problem(), size);
        }
        sendIfFull();
    }

    private void rejectLongLine() {
        line++;
        open.addFailure(
                line,
                Problem.of(
                        Fault.RECORD_TOO_LARGE,
                        "The line is longer than the limit of " + limits.maxLineBytes() + " bytes."),
                0);
        sendIfFull();
    }

    private void sendIfFull() {
        if (open.bytes() >= BATCH_BYTES || open.size() >= BATCH_LINES) {
            send();
            awaitInFlight(MAX_IN_FLIGHT);
        }
    }

    private void send() {
        if (open.size() == 0) {
            return;
        }
        open.start(call.target(), appends, call.options());
        inFlight.add(open);
        open = newBatch();
    }

    /** Waits, oldest batch first, until at most {@code maxInFlight} batches are in flight. */
    private void awaitInFlight(int maxInFlight) {
        while (inFlight.size() > maxInFlight) {
            LineBatch batch = inFlight.remove();
            List<ProduceOutcome> outcomes =
                    new ArrayList<>(batch.pendingAppends().size());
            for (CompletableFuture<ProduceOutcome> outcome : batch.pendingAppends()) {
                outcomes.add(BatchAppends.await(outcome, call.options()));
            }
            results.add(batch, outcomes);
        }
    }
}
