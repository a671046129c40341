package io.jofka.node.records.produce;

import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceOutcome.Appended;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.List;

/** Writes the response lines of a stream, in large pieces while the client is sending. Single-threaded. */
final class LineResults {
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int INITIAL_BUFFER_BYTES = 4 << 10;

    private final ProduceCall call;
    private final ResponseSender responses;
    private final ResponseQueue to;
    private final JsonOut out = new JsonOut(INITIAL_BUFFER_BYTES);
    private long stored;
    private long failed;

    LineResults(ProduceCall call, ResponseSender responses, ResponseQueue to) {
        this.call = call;
        this.responses = responses;
        this.to = to;
    }

    /** @param outcomes in the order of {@link BatchCollector#batches} */
    void add(LineBatch batch, List<ProduceOutcome> outcomes) {
        BatchCollector records = batch.records();
        for (int i = 0; i < batch.size(); i++) {
            out.ascii("{\"line\":").number(batch.number(i)).raw(',');
            int slot = batch.slot(i);
            if (slot < 0) {
                problemMember(batch.problem(i));
            } else {
                int of = records.batchOf(slot);
                int partition = records.batches().get(of).partition();
                if (outcomes.get(of) instanceof Appended appended) {
                    stored++;
                    writeStored(partition, appended, records.indexOf(slot), records.timeOf(slot));
                } else {
                    problemMember(ProduceResults.recordProblem(outcomes.get(of), records.indexOf(slot)));
                }
            }
            out.ascii("}\n");
            if (out.length() >= CHUNK_BYTES) {
                flush();
            }
        }
    }

    private void writeStored(int partition, Appended appended, int index, long timeMs) {
        if (call.options().acks() == Acks.NONE) {
            out.ascii("\"partition\":").number(partition);
        } else {
            ProduceResults.writeStoredMembers(out, partition, appended, index, timeMs);
        }
    }

    private void problemMember(Problem problem) {
        failed++;
        out.ascii("\"problem\":");
        responses.writeItemProblem(call.request(), out, problem);
    }

    /** Reports a fault of the stream itself rather than of a line. */
    void problem(Problem problem) {
        out.ascii("{\"problem\":");
        responses.writeItemProblem(call.request(), out, problem);
        out.ascii("}\n");
        flush();
    }

    void summary(long lines) {
        out.ascii("{\"summary\":{\"lines\":").number(lines);
        out.ascii(",\"stored\":").number(stored);
        out.ascii(",\"failed\":").number(failed).ascii("}}\n");
        flush();
    }

    void flush() {
        to.put(out);
    }
}
