package io.jofka.node.records.produce;

import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceOutcome.Appended;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.List;

/** Writes the response lines of a stream, in large pieces while the client is sending. Single-threaded. */
final class LineResults {
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int INITIAL_BUFFER_BYTES = 4 << 10;

    private final StreamFormat format;
    private final ResponseQueue to;
    private final JsonOut out = new JsonOut(INITIAL_BUFFER_BYTES);

    LineResults(StreamFormat format, ResponseQueue to) {
        this.format = format;
        this.to = to;
    }

    /** @param outcomes in the order of {@link BatchCollector#batches} */
    void add(LineBatch batch, List<ProduceOutcome> outcomes) {
        BatchCollector records = batch.records();
        for (int i = 0; i < batch.size(); i++) {
            long line = batch.number(i);
            int slot = batch.slot(i);
            if (slot < 0) {
                format.writeFailure(out, line, batch.problem(i));
            } else {
                int of = records.batchOf(slot);
                if (outcomes.get(of) instanceof Appended appended) {
                    format.writeStored(
                            out,
                            line,
                            records.batches().get(of).partition(),
                            appended.baseOffset() + records.indexOf(slot),
                            ProduceResults.storedTimeMs(appended, records.timeOf(slot)));
                } else {
                    format.writeFailure(
                            out, line, ProduceResults.recordProblem(outcomes.get(of), records.indexOf(slot)));
                }
            }
            if (out.length() >= CHUNK_BYTES) {
                flush();
            }
        }
    }

    /** Reports a fault of the stream itself rather than of a line. */
    void problem(Problem problem) {
        format.writeProblem(out, problem);
        flush();
    }

    void summary(long lines) {
        format.writeSummary(out, lines);
        flush();
    }

    void flush() {
        to.put(out);
    }
}
