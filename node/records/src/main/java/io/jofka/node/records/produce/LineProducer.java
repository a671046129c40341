package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.records.produce.BodyChunks.Chunk;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataLimits;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Processes one stream: splits it into lines, batches them, and returns the results in order. A batch is sent when it is full or the client
 * pauses. Only one is in flight while the next is filled, because appends that are forwarded or retried may overtake each other.
 * Single-threaded.
 */
final class LineProducer {
    private static final int BATCH_BYTES = 1 << 20;
    private static final int BATCH_LINES = 20_000;
    /** How long a partial batch waits for more lines. */
    private static final int LINGER_MS = 1;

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
    private final StreamMemory memory;
    private @Nullable LineBatch inFlight;
    private ProduceCall call;
    private LineBatch open;
    private long line;
    private long metadataIndex = -1;

    LineProducer(
            ProduceCall call, StreamProduce shared, StreamFormat format, LineResults results, StreamMemory memory) {
        this.memory = memory;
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
        long index = topics.metadataIndex();
        if (index != metadataIndex) {
            metadataIndex = index;
            call = call.withTarget(topics.refresh(call.target()));
        }
        PartitionChooser placement = PartitionChooser.byKey(
                call.target().partitions(), sticky.of(call.target().topic()));
        return new LineBatch(
                call.collector(placement, false, clock.wallMs(), call.encoding().ofNextBatch(call.target())));
    }

    void run(BodyChunks chunks, BooleanSupplier isStopping) {
        LineSplitter lines = new LineSplitter(format, limits.maxLineBytes(), this::processLine, this::rejectLongLine);
        try {
            while (!isStopping.getAsBoolean()) {
                boolean idle = open.size() == 0 && inFlight == null;
                if (idle) {
                    memory.shrinkTo(lines.trim());
                }
                Chunk chunk = chunks.next(idle ? STOP_CHECK_MS : LINGER_MS);
                if (chunk instanceof Chunk.Bytes bytes && !reserve(lines, bytes.length())) {
                    endEarly(chunks, Fault.OVERLOADED, "The node has no memory for more records now.");
                    return;
                }
                if (chunk != null && processChunk(chunk, lines)) {
                    return;
                }
                if ((chunk == null && !idle) || format.isBroken()) {
                    drain();
                    results.flush();
                }
                if (format.isBroken()) {
                    discard(chunks);
                    return;
                }
            }
            endEarly(chunks, Fault.SHUTTING_DOWN, "The node is shutting down.");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** If the node is short of memory, it first stores the lines that it holds. */
    private boolean reserve(LineSplitter lines, int moreBytes) {
        if (memory.tryGrowTo(
                (long) lines.bufferBytes() + moreBytes + open.bytes() + (inFlight == null ? 0 : inFlight.bytes()))) {
            return true;
        }
        drain();
        return memory.tryGrowTo((long) lines.bufferBytes() + moreBytes);
    }

    /** Writes no summary, which would say that the whole body was processed. */
    private void endEarly(BodyChunks chunks, Fault fault, String reason) throws InterruptedException {
        drain();
        results.problem(
                Problem.of(fault, reason + " Nothing after line " + line + " was stored; send the rest again."));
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
                drain();
                results.problem(rejected.refusal().problem());
            }
            case Chunk.Lost lost -> {
                send();
                throw lost.cause();
            }
        }
        drain();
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
        if (format.isBroken()) {
            return;
        }
        line++;
        format.onLongLine();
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
        }
    }

    private void send() {
        if (open.size() == 0) {
            return;
        }
        awaitInFlight();
        open.start(call.target(), appends, call.options());
        inFlight = open;
        open = newBatch();
    }

    private void drain() {
        send();
        awaitInFlight();
    }

    private void awaitInFlight() {
        LineBatch batch = inFlight;
        if (batch != null) {
            inFlight = null;
            results.add(
                    batch,
                    batch.pendingAppends().stream()
                            .map(outcome -> BatchAppends.await(outcome, call.options()))
                            .toList());
        }
    }
}
