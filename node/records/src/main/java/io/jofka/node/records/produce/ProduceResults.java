package io.jofka.node.records.produce;

import io.helidon.http.Status;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceOutcome.Appended;
import io.jofka.node.broker.ProduceOutcome.RecordError;
import io.jofka.node.broker.ProduceOutcome.Rejected;
import io.jofka.node.broker.ProduceOutcome.Unknown;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Responds with the result of each record, in the order of the request. Thread-safe. */
public record ProduceResults(ResponseSender responses) {
    private static final int RESULT_BYTES = 64;
    private static final int MAX_POINTERS = 50;

    /** Responds with 200, or 202 for {@code acks=0}. If a record has failed, the response is a problem. */
    void send(ProduceCall call, BatchCollector records, List<ProduceOutcome> outcomes) {
        send(call, records, outcomes, "");
    }

    /** @param cursor for the next request of the transaction; empty if there is none */
    void send(ProduceCall call, BatchCollector records, List<ProduceOutcome> outcomes, String cursor) {
        int failed = countFailed(records, outcomes);
        if (failed > 0 && failed == records.size()) {
            throw new ProblemException(requestProblem(records, outcomes));
        } else if (failed == 0 && records.size() > 0) {
            call.encoding().original().ifPresent(OriginalRecord::markAsSent);
        }
        JsonOut out = new JsonOut(RESULT_BYTES * Math.min(records.size(), 1_000) + RESULT_BYTES);
        boolean isAcknowledged = call.options().acks() != Acks.NONE;
        results(out, call, records, outcomes, failed);
        if (!cursor.isEmpty()) {
            out.ascii(",\"cursor\":").string(cursor);
        }
        out.raw('}');
        if (failed > 0) {
            responses.reject(call.request(), call.response(), partlyStored(records, outcomes, failed), out);
        } else {
            responses.json(call.response(), isAcknowledged ? Status.OK_200 : Status.ACCEPTED_202, out);
        }
    }

    /** Any other fault would promise that nothing was stored. */
    private static Problem partlyStored(BatchCollector records, List<ProduceOutcome> outcomes, int failed) {
        List<Problem.Pointer> pointers = IntStream.range(0, records.size())
                .filter(slot -> !(outcomes.get(records.batchOf(slot)) instanceof Appended))
                .limit(MAX_POINTERS)
                .mapToObj(slot -> {
                    Problem cause = recordProblem(outcomes.get(records.batchOf(slot)), records.indexOf(slot));
                    return new Problem.Pointer("/records/" + slot, cause.fault().name(), cause.detail());
                })
                .toList();
        return Problem.of(
                        Fault.OUTCOME_UNKNOWN,
                        "Only " + (records.size() - failed) + " of " + records.size()
                                + " records are known to be stored; the results say which. A retry stores them again unless both"
                                + " requests have the same Idempotency-Key. "
                                + pointers.getFirst().detail())
                .errors(pointers);
    }

    /** Throws a problem if no record is stored. */
    static void requireAnyStored(BatchCollector records, List<ProduceOutcome> outcomes) {
        if (countFailed(records, outcomes) == records.size()) {
            throw new ProblemException(requestProblem(records, outcomes));
        }
    }

    /** Throws a problem unless all records are stored. */
    static void requireStored(BatchCollector records, List<ProduceOutcome> outcomes) {
        int failed = countFailed(records, outcomes);
        if (failed == 0) {
            return;
        }
        if (failed == records.size()) {
            throw new ProblemException(requestProblem(records, outcomes).errors(List.of()));
        }
        ProduceOutcome first = outcomes.stream()
                .filter(outcome -> !(outcome instanceof Appended))
                .findFirst()
                .orElseThrow();
        throw new ProblemException(
                Fault.OUTCOME_UNKNOWN,
                "Only some of the records were stored; a retry with the same Idempotency-Key stores the others. "
                        + recordProblem(first, -1).detail());
    }

    private static int countFailed(BatchCollector records, List<ProduceOutcome> outcomes) {
        int failed = 0;
        for (int i = 0; i < outcomes.size(); i++) {
            if (!(outcomes.get(i) instanceof Appended)) {
                failed += records.batches().get(i).count();
            }
        }
        return failed;
    }

    private void results(
            JsonOut out, ProduceCall call, BatchCollector records, List<ProduceOutcome> outcomes, int failed) {
        boolean isAcknowledged = call.options().acks() != Acks.NONE;
        boolean duplicate = failed == 0 && isAcknowledged;
        out.ascii("{\"results\":[");
        for (int slot = 0; slot < records.size(); slot++) {
            if (slot > 0) {
                out.raw(',');
            }
            int batch = records.batchOf(slot);
            int partition = records.batches().get(batch).partition();
            ProduceOutcome outcome = outcomes.get(batch);
            if (outcome instanceof Appended && !isAcknowledged) {
                out.ascii("{\"partition\":").number(partition).raw('}');
            } else if (outcome instanceof Appended appended) {
                duplicate &= appended.duplicate();
                out.raw('{');
                writeStoredMembers(out, partition, appended, records.indexOf(slot), records.timeOf(slot));
                out.raw('}');
            } else {
                out.ascii("{\"partition\":").number(partition).ascii(",\"problem\":");
                responses.writeItemProblem(call.request(), out, recordProblem(outcome, records.indexOf(slot)));
                out.raw('}');
            }
        }
        out.ascii("],\"failed\":").number(failed);
        if (duplicate) {
            out.ascii(",\"duplicate\":true");
        }
    }

    /** Writes the members that describe where a record was stored. */
    public static void writeStoredMembers(JsonOut out, int partition, Appended appended, int index, long timeMs) {
        writeStoredMembers(out, partition, appended.baseOffset() + index, storedTimeMs(appended, timeMs));
    }

    static void writeStoredMembers(JsonOut out, int partition, long offset, long timestampMs) {
        out.ascii("\"partition\":").number(partition);
        out.ascii(",\"offset\":").number(offset);
        out.ascii(",\"timestampMs\":").number(timestampMs);
    }

    static long storedTimeMs(Appended appended, long timeMs) {
        return appended.logAppendTimeMs() >= 0 ? appended.logAppendTimeMs() : timeMs;
    }

    /**
     * The problem of one record in a partition that failed; {@code index} is its index in the partition. An unknown
     * outcome is always reported as such, because every other problem promises that nothing was stored.
     */
    public static Problem recordProblem(ProduceOutcome outcome, int index) {
        return switch (outcome) {
            case Appended appended -> throw new IllegalStateException("stored at " + appended.baseOffset());
            case Unknown unknown -> unknown(unknown);
            case Rejected rejected -> {
                for (RecordError error : rejected.recordErrors()) {
                    if (error.batchIndex() == index) {
                        yield Problem.of(rejected.fault(), error.detail());
                    }
                }
                yield Problem.of(rejected.fault(), rejected.detail());
            }
        };
    }

    static Problem unknown(Unknown unknown) {
        return Problem.of(Fault.OUTCOME_UNKNOWN, unknown.detail());
    }

    /**
     * If one outcome is unknown, the whole request is, because any other problem would promise that nothing was stored.
     */
    private static Problem requestProblem(BatchCollector records, List<ProduceOutcome> outcomes) {
        ProduceOutcome worst =
                outcomes.stream().filter(Unknown.class::isInstance).findFirst().orElse(outcomes.getFirst());
        Problem problem = recordProblem(worst, -1);
        List<Problem.Pointer> pointers = new ArrayList<>();
        for (int slot = 0; slot < records.size(); slot++) {
            if (outcomes.get(records.batchOf(slot)) instanceof Rejected rejected) {
                for (RecordError error : rejected.recordErrors()) {
                    if (error.batchIndex() == records.indexOf(slot)) {
                        pointers.add(new Problem.Pointer(
                                "/records/" + slot, rejected.fault().name(), error.detail()));
                    }
                }
            }
        }
        return pointers.isEmpty() ? problem : problem.errors(pointers);
    }
}
